package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FrameClient.Answer;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests messages that clients send over TCP. */
final class TcpMessagesTest {

  private static final String CATALOG =
      """
      rules:
        - id: large
          when: {expr: amount > 1000}
          actions: [{workflow: review}]
        - id: typed
          on: Order
          actions: [{workflow: review}]
      schemas:
        - {name: Order, fields: {"amount?": decimal}}
      workflows:
        - id: review
          tasks: [{id: note, task: core.noop}]
      """;

  private static final String OTHER_PROTOCOL = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "ports.tcp", "0");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 3000})
  void shouldAnswerAllFramesOfAClientThatHasClosedItsSide(int count) throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // given: with many frames, the node pauses before it has read all
      ByteArrayOutputStream frames = new ByteArrayOutputStream();
      for (int id = 1; id <= count; id++) {
        String message = id % 1000 == 3 ? "{\"amount\": 2000}" : "{}";
        frames.write(FrameClient.frame(id, FrameClient.MESSAGES, "", message));
      }

      // when
      client.write(frames.toByteArray());
      client.endOutput();

      // then
      assertEquals(
          count,
          client.read(count).values().stream().filter(answer -> answer.status() == 202).count());
      assertThrows(EOFException.class, client::read);
    }
  }

  @Test
  void shouldAnswerMessagesLikeOverHttp() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      Answer first = client.message("{\"message_id\":\"p1\",\"amount\":1500}");
      String repeated = node.send("{\"message_id\":\"p1\", \"amount\":1500}").body();

      // then
      assertEquals(202, first.status(), first::toString);
      assertEquals(first.json().put("duplicate", true).encode(), new JsonObject(repeated).encode());
      assertEquals(List.of("large"), first.json().getJsonArray("matched").getList());
      assertEquals(409, client.message("{\"message_id\":\"p1\",\"amount\":1501}").status());
      assertEquals(node.send("{\"amount\":").body(), client.message("{\"amount\":").body());
      assertEquals("DC-1014", client.message("").json().getString("code"));
      assertEquals(415, client.message("content-type: multipart/form-data", "a,b").status());
    }
  }

  @Test
  void shouldReadHeaders() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      Answer answer = client.message("Idempotency-Key: h1\nMessage-Type: Order", "{}");

      // then
      assertEquals("h1", answer.json().getString("message_id"), answer::toString);
      assertEquals(List.of("typed"), answer.json().getJsonArray("matched").getList());
      assertEquals(422, client.message("order", "{}").status());
      assertEquals(422, client.message("Message-Key: " + "k".repeat(129), "{}").status());
    }
  }

  @Test
  void shouldAnswerBatches() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      Answer array = client.message("[{\"amount\":2000},{\"amount\":1},5]");
      Answer lines = client.message("content-type: application/x-ndjson", "{\"amount\":2}\n{}\n");

      // then
      JsonArray items = new JsonArray(array.body());
      assertEquals("accepted", items.getJsonObject(0).getString("status"));
      assertEquals("unmatched", items.getJsonObject(1).getString("status"));
      assertEquals("refused", items.getJsonObject(2).getString("status"));
      assertEquals(2, lines.body().lines().map(JsonObject::new).count());
      assertEquals(400, client.message("[1, 2]").status());
    }
  }

  @Test
  void shouldAnswerMessagesThatAreSentTogether() throws Exception {
    // given
    int count = 2000;
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    frames.writeBytes(FrameClient.frame(count, FrameClient.HELLO, "", ""));
    for (int i = 0; i < count; i++) {
      String message = i % 100 == 7 ? "[]" : "{\"amount\":" + i + "}";
      frames.writeBytes(FrameClient.frame(i, FrameClient.MESSAGES, "", message));
    }
    try (FrameClient client = FrameClient.connect(node.node())) {
      // when
      CompletableFuture<Void> sent = sendAside(client, frames.toByteArray());
      Map<Integer, Answer> answers = client.read(count + 1);

      // then
      sent.join();
      assertEquals(count + 1, answers.size());
      for (int i = 0; i < count; i++) {
        Answer answer = answers.get(i);
        assertEquals(i % 100 == 7 ? 400 : 202, answer.status(), answer::toString);
        assertEquals(
            i > 1000 && i % 100 != 7, answer.body().contains("accepted"), answer::toString);
      }
    }
  }

  private static CompletableFuture<Void> sendAside(FrameClient client, byte[] frames) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            client.write(frames);
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
        });
  }

  @Test
  void shouldWaitForClientsThatReadSlowly() throws Exception {
    // given: the answers do not fit into the buffers of the connection
    int count = 40_000;
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 1; i <= count; i++) {
      frames.writeBytes(FrameClient.frame(i, FrameClient.MESSAGES, "", "{\"amount\":1}"));
    }
    try (FrameClient client = FrameClient.open(node.node());
        FrameClient other = FrameClient.open(node.node())) {
      // when: the client reads only after others have had their answers
      CompletableFuture<Void> sent = sendAside(client, frames.toByteArray());
      for (int i = 0; i < 100; i++) {
        assertEquals(202, other.message("{\"amount\":1}").status());
      }

      // then
      Map<Integer, Answer> answers = client.read(count);
      sent.join();
      assertEquals(count, answers.size());
      assertTrue(answers.values().stream().allMatch(answer -> answer.status() == 202));
    }
  }

  @Test
  void shouldRepeatReceiptsAfterAReconnection() throws Exception {
    // given: the connection is lost before the answers are read
    int count = 50;
    try (FrameClient lost = FrameClient.open(node.node())) {
      for (int i = 1; i <= count; i++) {
        lost.send(i, FrameClient.MESSAGES, "Idempotency-Key: again-" + i, "{\"amount\":5000}");
      }
      lost.read();
    }

    // when
    List<JsonObject> repeated = sendAgain(count);
    List<JsonObject> last = sendAgain(count);

    // then: at least the first message was accepted on the lost connection
    assertTrue(repeated.stream().anyMatch(receipt -> receipt.getBoolean("duplicate")));
    repeated.forEach(receipt -> receipt.put("duplicate", true));
    assertEquals(repeated, last);
  }

  private static List<JsonObject> sendAgain(int count) throws Exception {
    List<JsonObject> receipts = new ArrayList<>();
    try (FrameClient client = FrameClient.open(node.node())) {
      for (int i = 1; i <= count; i++) {
        Answer answer = client.message("Idempotency-Key: again-" + i, "{\"amount\":5000}");
        assertEquals("accepted", answer.json().getString("status"), answer::toString);
        receipts.add(answer.json());
      }
    }
    return receipts;
  }

  @Test
  void shouldSkipFramesThatAreTooLong() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      Answer tooLong = client.message(" ".repeat(5 << 20) + "{}");
      Answer headers = client.message("a: b\n".repeat(1000), "{}");

      // then
      assertEquals("DC-1012", tooLong.json().getString("code"), tooLong::toString);
      assertEquals(7, tooLong.id());
      assertEquals(431, headers.status(), headers::toString);
      assertEquals("DC-1007", client.message(" ".repeat(2 << 20) + "{}").json().getString("code"));
      assertEquals(202, client.message("{}").status());
    }
  }

  @Test
  void shouldRefuseOtherProtocols() throws Exception {
    try (FrameClient client = FrameClient.connect(node.node())) {
      // when
      client.write(OTHER_PROTOCOL.getBytes(StandardCharsets.UTF_8));

      // then
      Answer answer = client.read();
      assertEquals("DC-5007", answer.json().getString("code"), answer::toString);
      assertEquals(0, answer.id());
      assertThrows(EOFException.class, client::read);
    }
  }

  @Test
  void shouldRefuseUnknownKinds() throws Exception {
    try (FrameClient client = FrameClient.open(node.node())) {
      // when
      client.send(8, 99, "", "{}");

      // then
      assertEquals(400, client.read().status());
      client.send(9, FrameClient.PING, "", "");
      assertEquals(new Answer(9, 200, ""), client.read());
    }
  }
}
