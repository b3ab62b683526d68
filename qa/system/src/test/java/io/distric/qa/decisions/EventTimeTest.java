package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests windows with {@code time} on a node. */
final class EventTimeTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" { type: string, card: string, at?: timestamp }
      // intended: R361
      window recent { on Payment  key card  over 1h  time at  late 1d  min first: at }
      rule answer {
        on Payment
        reply { earlier: recent.count_before, own: recent.now == at, first: recent.first }
      }
      """;

  @Test
  void shouldCountADelayedBatchAtItsOwnTimesAndReplayIt(@TempDir Path dir) throws Exception {
    // given
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Path rules = Files.writeString(folder.resolve("rules.distric"), RULES);
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofHours(10));
    Instant second = start.plus(Duration.ofHours(2));
    String lines =
        String.join(
            "\n",
            pay("a", start),
            pay("b", second),
            pay("c", second.plusSeconds(60)),
            pay("b", second),
            pay("d", start.minus(Duration.ofDays(2))));
    try (LocalNode node = LocalNode.start(dir, "", "catalog.dir", folder.toString())) {

      // when
      byte[] body = lines.getBytes(StandardCharsets.UTF_8);
      List<JsonObject> replies =
          LocalNode.lines(node.post("/api/v1/messages", "application/x-ndjson", body)).stream()
              .map(receipt -> receipt.getJsonObject("reply"))
              .toList();

      // then
      assertEquals(
          List.of("0 true", "0 true", "1 true", "0 true", "0 false"),
          replies.stream().map(it -> it.getValue("earlier") + " " + it.getValue("own")).toList());
      assertEquals(second.toString(), replies.get(2).getString("first"));
      assertTrue(node.get("/metrics").body().contains("distric_window_untimed_total 1"));
      assertTrue(run(node, "explain --message-id d").contains("answer"));
      assertEquals("count: 1", run(node, "window show recent 4111").lines().findFirst().orElse(""));
      String unchanged = run(node, "replay -f " + rules + " --since 1h");
      assertTrue(unchanged.contains("0 of 4 results change"), unchanged);
      // A replay counts only changed windows again.
      Path changed =
          Files.writeString(dir.resolve("new.distric"), RULES.replace("over 1h", "over 90m"));
      String replay = run(node, "replay -f " + changed + " --since 1h");
      assertTrue(replay.contains("counted at their receipt in window 'recent'"), replay);
    }
  }

  @Test
  void shouldCountAtTheTimeOfTheEventOverTcpAndGrpc(@TempDir Path dir) throws Exception {
    // given
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), RULES);
    Instant first = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofHours(10));
    Instant second = first.plus(Duration.ofHours(2));
    String[] settings = {"catalog.dir", folder.toString(), "ports.tcp", "0", "ports.grpc", "0"};
    try (LocalNode node = LocalNode.start(dir, "", settings);
        FrameClient tcp = FrameClient.open(node.node());
        GrpcClient grpc = new GrpcClient(node.node())) {

      // when
      List<JsonObject> replies =
          List.of(
              reply(tcp, pay("a", first)),
              reply(grpc, pay("b", first.plusSeconds(60))),
              reply(grpc, pay("c", second)),
              reply(tcp, pay("d", second.plusSeconds(60))));

      // then
      assertEquals(
          List.of("0 true", "1 true", "0 true", "1 true"),
          replies.stream().map(it -> it.getValue("earlier") + " " + it.getValue("own")).toList());
    }
  }

  private static JsonObject reply(FrameClient tcp, String message) throws Exception {
    return new JsonObject(tcp.message(message).body()).getJsonObject("reply");
  }

  private static JsonObject reply(GrpcClient grpc, String message) throws Exception {
    SendRequest request =
        SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(message)).build();
    MessageReceipt type = MessageReceipt.getDefaultInstance();
    return new JsonObject(
        grpc.call("distric.v1.Ingest", "Send", "", type, List.of(request)).next().getReply());
  }

  private static String pay(String id, Instant at) {
    return JsonObject.of("message_id", id, "type", "payment", "card", "4111", "at", at.toString())
        .encode();
  }

  private static String run(LocalNode node, String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + node.node().url()), console::err);
    return console.out() + console.err();
  }
}
