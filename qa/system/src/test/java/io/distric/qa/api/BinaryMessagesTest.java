package io.distric.qa.api;

import static io.distric.qa.fixtures.LocalNode.array;
import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests messages in Protobuf, and messages of any bytes. The Protobuf types are our own. */
final class BinaryMessagesTest {

  private static final String CATALOG =
      """
      schemas:
        - name: MessageReceipt
          fields: {accepted: boolean, catalog_version: int}
      rules:
        - {id: denied, on: MessageReceipt, when: {expr: accepted == false and catalog_version == 0},
           actions: [{emit: denied}]}
        - {id: large, when: {expr: catalog_version > 18446744073709551614}, actions: [{emit: large}]}
        - id: image
          when: {expr: message_content_type == 'image/png' and message_size == 256
                       and message_headers.region == 'eu' and message_source == 'camera'
                       and message_time < @2026-02-01}
          actions: [{workflow: keep, params: {image: {ref: message_bytes}}}]
      workflows:
        - id: keep
          tasks: [{id: look, task: core.echo, params: {image: {ref: input.image}}}]
          output: {image: {ref: look.result.image}}
      """;
  private static final String MESSAGES = "/api/v1/messages";
  private static final String DESCRIPTORS = "/api/v1/descriptors/distric";
  private static final String PROTOBUF =
      "application/x-protobuf; messageType=distric.v1.MessageReceipt";
  private static final FileDescriptorProto FILE =
      MessageReceipt.getDescriptor().getFile().toProto();
  private static final MessageReceipt LARGE =
      MessageReceipt.newBuilder().setCatalogVersion(-1).build();
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
    Path set = Files.write(dir.resolve("distric.binpb"), set(FILE));
    Console console = new Console();
    assertEquals(0, console.run("schema push " + set + " --url " + node.node().url()));
    assertTrue(console.out().contains("distric.v1.MessageReceipt"), console.out());
    assertEquals(0, console.run("schema list --url " + node.node().url()));
    assertTrue(console.out().contains("distric.v1.MessageReceipt"), console.out());
    assertEquals(1, console.run("catalog diff --url " + node.node().url()));
    assertEquals("added    descriptor 'distric'\n", console.out());
  }

  @AfterAll
  static void stop() {
    CLIENT.close();
    node.close();
  }

  @Test
  void shouldMatchFalseAndZeroInProtobuf() throws Exception {
    // when
    JsonObject empty = object(node.post(MESSAGES, PROTOBUF, new byte[0]));
    JsonObject explained = object(node.post(MESSAGES + "?explain=true", PROTOBUF, new byte[0]));

    // then
    assertEquals(new JsonArray().add("denied"), empty.getJsonArray("matched"), empty::encode);
    assertTrue(explained.getJsonObject("explain").encode().contains("denied"), explained::encode);
  }

  @Test
  void shouldReadSeveralProtobufMessages() throws Exception {
    // given
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    LARGE.writeDelimitedTo(stream);
    MessageReceipt.getDefaultInstance().writeDelimitedTo(stream);

    // when
    JsonArray items =
        array(node.post(MESSAGES, PROTOBUF + "; encoding=delimited", stream.toByteArray()));

    // then
    assertEquals(new JsonArray().add("large"), items.getJsonObject(0).getJsonArray("matched"));
    assertEquals(new JsonArray().add("denied"), items.getJsonObject(1).getJsonArray("matched"));
  }

  @Test
  void shouldReadProtobufOverEachTransport() throws Exception {
    // given
    SendRequest request =
        SendRequest.newBuilder()
            .setPayload(LARGE.toByteString())
            .setContentType("application/protobuf")
            .setType("MessageReceipt")
            .build();
    String event =
        """
        {"specversion": "1.0", "id": "1", "source": "a", "type": "t", "data_base64": "%s",
         "datacontenttype": "application/protobuf", "dataschema": "x/distric.v1.MessageReceipt"}\
        """
            .formatted(Base64.getEncoder().encodeToString(LARGE.toByteArray()));
    SocketAnswers answers = new SocketAnswers();
    URI uri = URI.create(node.node().url().replace("http", "ws") + MESSAGES);

    // when
    WebSocket socket =
        CLIENT
            .newWebSocketBuilder()
            .header("Content-Type", PROTOBUF)
            .buildAsync(uri, answers)
            .join();
    socket.sendBinary(ByteBuffer.wrap(LARGE.toByteArray()), true).join();

    // then
    assertLarge(new JsonObject(answers.next()));
    socket.abort();
    assertLarge(object(node.post(MESSAGES, "application/cloudevents+json", event.getBytes(UTF_8))));
    try (FrameClient client = FrameClient.open(node.node())) {
      String header = "content-type: " + PROTOBUF;
      client.write(FrameClient.frame(7, FrameClient.MESSAGES, header, LARGE.toByteArray()));
      assertLarge(client.read().json());
    }
    try (GrpcClient client = new GrpcClient(node.node())) {
      MessageReceipt receipt =
          client
              .call(
                  "distric.v1.Ingest",
                  "Send",
                  "",
                  MessageReceipt.getDefaultInstance(),
                  List.of(request))
              .next();
      assertEquals(List.of("large"), receipt.getMatchedList());
    }
  }

  private static void assertLarge(JsonObject receipt) {
    assertEquals(new JsonArray().add("large"), receipt.getJsonArray("matched"), receipt::encode);
  }

  @Test
  void shouldRefuseMessagesThatDoNotFitTheirType() throws Exception {
    // when
    HttpResponse<String> wrong = node.post(MESSAGES, PROTOBUF, new byte[] {0x12, 0x01, 'a'});
    HttpResponse<String> unknown =
        node.post(MESSAGES, "application/protobuf; messageType=a.B", new byte[0]);

    // then
    assertEquals(422, wrong.statusCode(), wrong.body());
    assertEquals("/accepted", object(wrong).getString("pointer"));
    assertEquals("DC-1031", object(unknown).getString("code"), unknown.body());
  }

  @Test
  void shouldDropNoWrongFieldBeforeTheCheckOfAMessage(@TempDir Path own) throws Exception {
    try (LocalNode lenient = LocalNode.start(own, LocalNode.NO_MATCH, "ingest.validation", "off")) {
      // given
      String push = "schema push " + dir.resolve("distric.binpb");
      assertEquals(0, new Console().run(push + " --url " + lenient.node().url()));
      byte[] wrong = {0x12, 0x01, 'a'};
      assertEquals(202, lenient.post(MESSAGES, PROTOBUF, wrong).statusCode());
      byte[] declaration = "message MessageReceipt { accepted?: boolean }".getBytes(UTF_8);

      // when
      lenient.post("/api/v1/catalog", "text/x-distric", declaration);
      HttpResponse<String> refused = lenient.post(MESSAGES, PROTOBUF, wrong);

      // then
      assertEquals("/accepted", object(refused).getString("pointer"), refused::body);
    }
  }

  @Test
  void shouldRefuseADescriptorSetWithoutItsImports() throws Exception {
    // when
    HttpResponse<String> refused = put(FILE.toBuilder().addDependency("shop/money.proto").build());

    // then
    assertEquals(422, refused.statusCode(), refused.body());
    assertTrue(refused.body().contains("shop/money.proto"), refused.body());
    assertTrue(refused.body().contains("--include_imports"), refused.body());
  }

  @Test
  void shouldPassBytesToTasks() throws Exception {
    // given
    byte[] bytes = new byte[256];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (i + 0xef);
    }
    String[] headers = {
      "Message-Source", "camera",
      "Message-Time", "2026-01-15T12:00:00Z",
      "Message-Header-Region", "eu"
    };

    // when
    HttpResponse<String> answer =
        node.post(MESSAGES + "?wait=result&timeout=60s", "image/png", bytes, headers);
    SendRequest request =
        SendRequest.newBuilder()
            .setPayload(ByteString.copyFrom(bytes))
            .setContentType("image/png")
            .setSource("camera")
            .setTime("2026-01-15T12:00:00Z")
            .putHeaders("region", "eu")
            .build();

    // then
    JsonObject result = object(answer).getJsonArray("results").getJsonObject(0);
    String image = result.getJsonObject("output").getString("image");
    assertEquals(
        new String(bytes, ISO_8859_1), new String(Base64.getDecoder().decode(image), ISO_8859_1));
    try (FrameClient tcp = FrameClient.open(node.node());
        GrpcClient grpc = new GrpcClient(node.node())) {
      String text =
          "content-type: image/png\nmessage-source: camera\nmessage-header-region: eu\n"
              + "message-time: 2026-01-15T12:00:00Z";
      JsonObject receipt = tcp.message(text, "x".repeat(bytes.length)).json();
      assertEquals(new JsonArray().add("image"), receipt.getJsonArray("matched"), receipt::encode);
      assertEquals(
          List.of("image"),
          grpc.call(
                  "distric.v1.Ingest",
                  "Send",
                  "",
                  MessageReceipt.getDefaultInstance(),
                  List.of(request))
              .next()
              .getMatchedList());
    }
  }

  private static byte[] set(FileDescriptorProto file) {
    return FileDescriptorSet.newBuilder().addFile(file).build().toByteArray();
  }

  private static HttpResponse<String> put(FileDescriptorProto file) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + DESCRIPTORS))
            .PUT(BodyPublishers.ofByteArray(set(file)))
            .build();
    return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
  }
}
