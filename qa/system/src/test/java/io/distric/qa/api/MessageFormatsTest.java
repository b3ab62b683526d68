package io.distric.qa.api;

import static io.distric.qa.fixtures.LocalNode.array;
import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests messages in other formats than plain JSON. */
final class MessageFormatsTest {

  private static final String CATALOG =
      """
      rules:
        - id: large
          when: {expr: "amount > 1000"}
          actions: [{emit: large}]
        - id: text
          when: {expr: "message_content_type == 'text/plain' and message_bytes == 'aGk='"}
          actions: [{emit: text}]
        - id: list
          when: {expr: "message_data[1] == 7"}
          actions: [{emit: list}]
        - id: dated
          when: {expr: "at == @2026-01-15T12:00:00.5Z and at < @2026-01-16"}
          actions: [{emit: dated}]
        - id: from_shop
          when: {expr: "message_source == '/shop' and message_headers.subject == 'café 100%'"}
          actions: [{workflow: show, params: {subject: {ref: message_headers.subject}}}]
      workflows:
        - id: show
          tasks: [{id: look, task: core.echo, params: {at: {ref: message.message_time}}}]
          output: {subject: {ref: input.subject}, at: {ref: look.result.at}}
      """;
  private static final String PATH = "/api/v1/messages";
  private static final String EVENTS = "application/cloudevents+json";
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final String EVENT =
      """
      {"specversion": "1.0", "id": "%s", "source": "%s", "type": "order", "subject": "café 100%%",
       "time": "2026-01-15T12:00:00Z", "data": {"amount": %d}}\
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldAcceptJsonInUtf16() throws Exception {
    for (Charset charset : List.of(UTF_16LE, UTF_16BE, UTF_8)) {
      for (String mark : List.of("", "\uFEFF")) {
        // when
        byte[] body = (mark + "{\"amount\": 1500, \"name\": \"é\"}").getBytes(charset);
        String type = "application/json" + (mark.isEmpty() ? "; charset=" + charset : "");
        HttpResponse<String> response = node.post(PATH, type, body);

        // then
        assertEquals(202, response.statusCode(), charset + response.body());
        assertEquals(new JsonArray().add("large"), object(response).getJsonArray("matched"));
      }
    }
  }

  @Test
  void shouldRefuseUtf16WithoutAMarkOrACharset() throws Exception {
    // when
    HttpResponse<String> response =
        node.post(PATH, "application/json", "{\"amount\": 1}".getBytes(UTF_16LE));

    // then
    assertEquals("DC-1002", object(response).getString("code"), response.body());
  }

  @Test
  void shouldReadTheAttributesOfAnEventInBinaryMode() throws Exception {
    // given
    String[] attributes = {
      "ce-specversion", "1.0",
      "ce-id", "b1",
      "ce-source", "/shop",
      "ce-type", "order",
      "ce-subject", "caf%C3%A9%20100%25",
      "ce-time", "2026-01-15T12:00:00Z"
    };

    // when
    HttpResponse<String> response =
        node.post(
            PATH + "?wait=result&timeout=20s",
            "application/json",
            "{\"amount\": 5}".getBytes(UTF_8),
            attributes);
    HttpResponse<String> repeated =
        node.post(PATH, "application/json", "{\"amount\": 5}".getBytes(UTF_8), attributes);

    // then
    JsonObject result = object(response).getJsonArray("results").getJsonObject(0);
    assertEquals(
        new JsonObject().put("subject", "café 100%").put("at", "2026-01-15T12:00:00Z"),
        result.getJsonObject("output"),
        response.body());
    assertTrue(object(repeated).getBoolean("duplicate"), repeated.body());
  }

  @Test
  void shouldTakeTheIdOfAnEventTogetherWithItsSource() throws Exception {
    // when
    JsonObject first = object(event(EVENT.formatted("s1", "/shop", 1)));
    JsonObject again = object(event(EVENT.formatted("s1", "/shop", 1)));
    JsonObject other = object(event(EVENT.formatted("s1", "/other", 2000)));

    // then
    assertEquals("s1|/shop", first.getString("message_id"), first::encode);
    assertEquals(new JsonArray().add("from_shop"), first.getJsonArray("matched"));
    assertTrue(again.getBoolean("duplicate"), again::encode);
    assertEquals(new JsonArray().add("large"), other.getJsonArray("matched"), other::encode);
  }

  @Test
  void shouldIdentifyEventsOnlyByIdAndSource() throws Exception {
    for (String field : List.of("\"m-77\"", "77", "\"\"")) {
      // given
      String data = "{\"amount\": 2000, \"message_id\": " + field + "}";
      String id = "own" + field.hashCode();
      String event = EVENT.formatted(id + "-%s", "/mail", 0).replace("{\"amount\": 0}", data);
      String batch = "[" + event.replace("%s", "c") + "," + event.replace("%s", "d") + "]";

      // when
      JsonArray items = array(node.post(PATH, BATCH, batch.getBytes(UTF_8)));
      List<JsonObject> receipts =
          List.of(
              object(binary(id + "-a", "application/json", data)),
              object(event(event.replace("%s", "b"))),
              items.getJsonObject(0),
              items.getJsonObject(1));

      // then
      for (int i = 0; i < receipts.size(); i++) {
        JsonObject receipt = receipts.get(i);
        assertEquals(
            id + "-" + "abcd".charAt(i) + "|/mail",
            receipt.getString("message_id"),
            receipt::encode);
        assertFalse(receipt.getBoolean("duplicate"));
      }
      assertTrue(node.json(PATH + "/" + id + "-a%7C%2Fmail/explain").getBoolean("agrees"));
    }
  }

  @Test
  void shouldAcceptAnyDataInBinaryMode() throws Exception {
    // when
    JsonObject none = object(binary("none", "application/json", ""));
    JsonObject text = object(binary("text", "text/plain", "hi"));
    JsonObject list = object(binary("list", "application/json", "[{}, 7]"));
    HttpResponse<String> broken = binary("broken", "application/json", "7, \"amount\": 2000");

    // then
    assertEquals("none|/mail", none.getString("message_id"), none::encode);
    assertEquals(new JsonArray().add("text"), text.getJsonArray("matched"), text::encode);
    assertEquals(new JsonArray().add("list"), list.getJsonArray("matched"), list::encode);
    assertEquals(400, broken.statusCode(), broken.body());
  }

  @Test
  void shouldMatchAnObjectInPlainTextByItsFields() throws Exception {
    // when
    JsonObject plain = object(binary("plain", "text/plain", "{\"amount\": 2000}"));
    JsonObject typed = object(binary("typed", "application/json", "{\"amount\": 2000}"));

    // then
    assertFalse(typed.getJsonArray("matched").isEmpty());
    assertEquals(typed.getJsonArray("matched"), plain.getJsonArray("matched"));
  }

  @Test
  void shouldAcceptABatchWithoutEvents() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      HttpResponse<String> plain = node.post(PATH, BATCH, "[]".getBytes(UTF_8));
      HttpResponse<String> waiting = node.post(PATH + "?wait=result", BATCH, "[]".getBytes(UTF_8));
      FrameClient.Answer frame = client.message("content-type: " + BATCH, "[]");

      // then
      assertEquals("202 []", plain.statusCode() + " " + plain.body());
      assertEquals("200 []", waiting.statusCode() + " " + waiting.body());
      assertEquals("[]", frame.body());
    }
  }

  @Test
  void shouldAcceptEventsOverTcp() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      FrameClient.Answer one =
          client.message("content-type: " + EVENTS, EVENT.formatted("t1", "/shop", 1));
      FrameClient.Answer batch =
          client.message(
              "content-type: application/cloudevents-batch+json",
              "[" + EVENT.formatted("t2", "/other", 2000) + "]");

      // then
      assertEquals(new JsonArray().add("from_shop"), one.json().getJsonArray("matched"));
      JsonObject item = new JsonArray(batch.body()).getJsonObject(0);
      assertEquals("t2|/other", item.getString("message_id"), item::encode);
    }
  }

  @Test
  void shouldExplainAnEventWithItsAttributes() throws Exception {
    // given
    event(EVENT.formatted("x1", "/shop", 1));

    // when
    JsonObject then = node.json(PATH + "/x1%7C%2Fshop/explain?rule=from_shop");
    HttpResponse<String> now =
        node.post(
            PATH + "?explain=true", EVENTS, EVENT.formatted("x2", "/shop", 1).getBytes(UTF_8));

    // then
    assertTrue(then.encode().contains("café 100%"), then::encode);
    assertTrue(now.body().contains("café 100%"), now.body());
  }

  @Test
  void shouldRefuseOnlyTheInvalidEventsOfABatch() throws Exception {
    // given
    String batch =
        "[%s, {\"specversion\": \"0.3\", \"id\": \"1\", \"source\": \"a\", \"type\": \"t\"}, {\"id\": 7}]"
            .formatted(EVENT.formatted("m1", "/shop", 1));

    // when
    HttpResponse<String> response =
        node.post(PATH, "application/cloudevents-batch+json", batch.getBytes(UTF_8));

    // then
    JsonArray items = array(response);
    assertEquals("accepted", items.getJsonObject(0).getString("status"), response.body());
    assertEquals("/specversion", pointer(items, 1), response.body());
    assertEquals("/specversion", pointer(items, 2), response.body());
  }

  @Test
  void shouldMatchMessagePackLikeJson() throws Exception {
    // given
    String large = "81 a6 616d6f756e74 cd 05dc";
    String same = "82 aa 6d6573736167655f6964 a2 7031 a6 616d6f756e74 cb 4097700000000000";
    String notFinite = "81 a6 616d6f756e74 ca 7fc00000";

    // when
    JsonObject one = object(packed(same));
    JsonObject json = object(node.send("{\"amount\": 1500, \"message_id\": \"p1\"}"));
    JsonArray list = array(packed("92" + large + notFinite));
    JsonArray sequence = array(packed(large + "80"));
    HttpResponse<String> broken = packed("81 a6 616d");

    // then
    assertEquals(new JsonArray().add("large"), one.getJsonArray("matched"), one::encode);
    assertTrue(json.getBoolean("duplicate"), json::encode);
    assertEquals("accepted", list.getJsonObject(0).getString("status"), list::encode);
    assertEquals("/amount", pointer(list, 1), list::encode);
    assertEquals("accepted", sequence.getJsonObject(0).getString("status"), sequence::encode);
    assertEquals("unmatched", sequence.getJsonObject(1).getString("status"), sequence::encode);
    assertEquals("DC-1020", object(broken).getString("code"), broken.body());
  }

  @Test
  void shouldCompareTimesInMessagePackLikeThoseInJson() throws Exception {
    // when
    JsonObject packed = object(packed("81 a2 6174 d7ff 77359400 6968d6c0"));
    JsonObject json = object(node.send("{\"at\": \"2026-01-15T12:00:00.500Z\"}"));

    // then
    assertEquals(new JsonArray().add("dated"), packed.getJsonArray("matched"), packed::encode);
    assertEquals(new JsonArray().add("dated"), json.getJsonArray("matched"), json::encode);
  }

  @Test
  void shouldPreferAFieldOfTheMessageToItsContext() throws Exception {
    // when
    HttpResponse<String> response =
        node.post(
            PATH + "?explain=true",
            "application/json",
            "{\"message_source\": \"own\", \"amount\": 2000}".getBytes(UTF_8),
            "Message-Source",
            "/shop");

    // then
    assertEquals(202, response.statusCode(), response.body());
    assertEquals(new JsonArray().add("large"), object(response).getJsonArray("matched"));
    assertNull(object(response).getString("error"));
  }

  @Test
  void shouldAddTheContextBesideAFieldThatItDoesNotHave() throws Exception {
    // given
    String event =
        """
        {"specversion": "1.0", "id": "own-time", "source": "/shop", "type": "payment",
         "subject": "café 100%", "data": {"message_time": "x", "amount": 1}}
        """;

    // when
    JsonObject receipt = object(event(event));

    // then
    assertEquals(
        new JsonArray().add("from_shop"), receipt.getJsonArray("matched"), receipt::encode);
  }

  private static HttpResponse<String> event(String json) throws Exception {
    return node.post(PATH, EVENTS, json.getBytes(UTF_8));
  }

  private static HttpResponse<String> binary(String id, String type, String data) throws Exception {
    String[] attributes = {
      "ce-specversion", "1.0", "ce-id", id, "ce-source", "/mail", "ce-type", "t"
    };
    return node.post(PATH, type, data.getBytes(UTF_8), attributes);
  }

  private static HttpResponse<String> packed(String hexadecimal) throws Exception {
    byte[] body = HexFormat.of().parseHex(hexadecimal.replace(" ", ""));
    return node.post(PATH, "application/vnd.msgpack", body);
  }

  private static String pointer(JsonArray items, int index) {
    return items.getJsonObject(index).getJsonObject("error").getString("pointer");
  }
}
