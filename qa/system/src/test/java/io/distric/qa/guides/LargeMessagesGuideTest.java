package io.distric.qa.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends large messages to a node with the settings that the manual gives for them. */
final class LargeMessagesGuideTest {

  private static final Pattern EXAMPLE =
      Pattern.compile("(?ms)^## Large messages$.*?^```yaml\n(.*?)^```$");
  private static final Pattern SETTING = Pattern.compile("(?m)^(\\w+):\n  (\\w+): (\\w+)");

  /** With the JSON around it, this text fills 8 MiB. */
  private static final int TEXT_LENGTH = (8 << 20) - "{\"text\":\"\"}".length();

  private static final String MESSAGE = "{\"text\":\"" + "a".repeat(TEXT_LENGTH) + "\"}";
  private static final String CATALOG =
      """
      rules: [{id: large, actions: [{workflow: measure, params: {text: {ref: text}}}]}]
      workflows:
        - id: measure
          tasks: [{id: take, task: core.noop, params: {text: {ref: input.text}}}]
          output: {length: {expr: length(input.text)}}
      """;

  @TempDir private Path dir;

  @Test
  void shouldRunAWorkflowForTheLargestMessageOverEachTransport() throws Exception {
    // given
    try (LocalNode node = start(settingsOfThePage())) {
      // when
      JsonObject result = node.result(MESSAGE);
      List<String> statuses = List.of(overTcp(node), overWebSocket(node), overGrpc(node));

      // then
      assertEquals(new JsonObject().put("length", TEXT_LENGTH), result.getJsonObject("output"));
      assertEquals(List.of("accepted", "accepted", "accepted"), statuses);
      LocalCluster.await("all instances have completed", () -> node.count("completed") == 4);
    }
  }

  @ParameterizedTest
  @CsvSource({"ingest.messageBytesMax, DC-1007", "http.bodyBytesMax, DC-1012"})
  void shouldNameAllThreeSettingsIfOneIsMissing(String missing, String code) throws Exception {
    // given
    Map<String, String> settings = settingsOfThePage();
    List<String> names = List.copyOf(settings.keySet());
    settings.remove(missing);
    try (LocalNode node = start(settings);
        FrameClient client = FrameClient.open(node.node())) {
      // when
      List<JsonObject> errors =
          List.of(
              LocalNode.object(node.send(MESSAGE)),
              announced(node),
              client.message(MESSAGE).json());

      // then
      for (JsonObject error : errors) {
        assertEquals(code, error.getString("code"), error::encode);
        assertTrue(names.stream().allMatch(error.getString("detail")::contains), error::encode);
      }
    }
  }

  private static Map<String, String> settingsOfThePage() throws IOException {
    Matcher example =
        EXAMPLE.matcher(Files.readString(Path.of("../../docs/reference/messages.md")));
    assertTrue(example.find());
    Map<String, String> settings = new LinkedHashMap<>();
    SETTING
        .matcher(example.group(1))
        .results()
        .forEach(it -> settings.put(it.group(1) + "." + it.group(2), it.group(3)));
    assertEquals(3, settings.size());
    return settings;
  }

  private LocalNode start(Map<String, String> settings) throws Exception {
    Stream<String> keys =
        settings.entrySet().stream().flatMap(it -> Stream.of(it.getKey(), it.getValue()));
    return LocalNode.start(
        dir, CATALOG, Stream.concat(keys, Stream.of("ports.tcp", "0")).toArray(String[]::new));
  }

  /** Asks before it sends the body, as curl does for large ones. */
  private static JsonObject announced(LocalNode node) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/messages"))
            .version(HttpClient.Version.HTTP_1_1)
            .expectContinue(true)
            .timeout(Duration.ofMinutes(1))
            .POST(BodyPublishers.ofString(MESSAGE))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return LocalNode.object(client.send(request, BodyHandlers.ofString()));
    }
  }

  private static String overTcp(LocalNode node) throws IOException {
    try (FrameClient client = FrameClient.open(node.node())) {
      return status(client.message(MESSAGE).body());
    }
  }

  private static String overWebSocket(LocalNode node) throws InterruptedException {
    URI uri = URI.create(node.node().url().replace("http", "ws") + "/api/v1/messages");
    SocketAnswers answers = new SocketAnswers();
    try (HttpClient client = HttpClient.newHttpClient()) {
      WebSocket socket = client.newWebSocketBuilder().buildAsync(uri, answers).join();
      try {
        socket.sendText(MESSAGE, true).join();
        return status(answers.next());
      } finally {
        socket.abort();
        client.shutdownNow();
      }
    }
  }

  private static String overGrpc(LocalNode node) throws Exception {
    List<SendRequest> requests =
        List.of(SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(MESSAGE)).build());
    try (GrpcClient client = new GrpcClient(node.node())) {
      SendResponse answer =
          client
              .call(
                  "distric.v1.Ingest",
                  "SendStream",
                  "",
                  SendResponse.getDefaultInstance(),
                  requests)
              .next();
      return answer.hasError() ? answer.toString() : "accepted";
    }
  }

  /** Returns the status of a receipt, or the whole error. */
  private static String status(String answer) {
    return new JsonObject(answer).getValue("status") instanceof String status ? status : answer;
  }
}
