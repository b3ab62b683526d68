package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.EngineFeature;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the instances in a full partition can end, although they need further messages. */
final class AcceptedWorkTest {

  private static final String SHOP =
      """
      rule order { when kind == "order"  run order { id: id } }
      rule paid { when kind == "paid"  run ship { id: id } }
      rule noted { when kind == "noted"  emit "noted" }
      rule asked { when kind == "asked"  run asking { id: id } }
      rule question { when kind == "question"  run answering { id: id } }
      rule answer { when kind == "answer"  signal asking.answer with { key: id } }
      workflow order {
        task charge: core.echo {}
        task note: message.send { message: { kind: "noted", id: input.id } } after charge
        task tell: message.send { message: { kind: "paid", id: input.id } } after note
      }
      workflow ship { wait delivery: 1d }
      workflow asking {
        key input.id // intended: R490
        task ask: message.send { message: { kind: "question", id: input.id } }
        wait reply: signal("answer") after ask
      }
      workflow answering {
        task think: core.echo {}
        task tell: message.send { message: { kind: "answer", id: input.id } } after think
      }
      """;

  private static final String WINDOW =
      """
      window seen { key id  over 1h }
      rule count { when kind == "count" and seen.count > 0  reply { count: seen.count } }
      """;

  private static final String LIMIT = "coordinate.openInstancesMax";

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "false, coordinate.openInstancesMax, 3",
    "true, coordinate.openInstancesMax, 3",
    "false, coordinate.openBytesMax, 4Ki"
  })
  void shouldEndOrdersThatStartTheirShipping(boolean windows, String limit, String value)
      throws Exception {
    try (LocalNode node = paused(windows ? SHOP + WINDOW : SHOP, limit, value)) {
      // given: a batch is accepted as a whole, so these exceed the limit by far
      send(node, "order", 0, 24);
      await("a full partition", () -> node.send(json("noted", 99)).statusCode() == 429);

      // when
      echo(node, "resume");

      // then
      await("the orders", () -> node.count("completed") == 24);
      assertEquals(24, node.count("running"));
      if (windows) {
        assertEquals(
            4,
            LocalNode.object(node.send(json("count", 23)))
                .getJsonObject("reply")
                .getInteger("count"));
      }
    }
  }

  @Test
  void shouldWaitBeyondTheReserveAndSayWhy() throws Exception {
    try (LocalNode node = paused(SHOP, LIMIT, "10")) {
      // when
      send(node, "asked", 0, 10);

      // then
      await(
          "the finding", () -> doctor(node).contains("4 tasks of type message.send wait for room"));
      assertFalse(doctor(node).contains("no worker offers"));
      await("the reserve", () -> node.count("running") == 16);
      assertTrue(node.get("/api/v1/instances").body().contains("accepts its message"));
      echo(node, "resume");
      await("all ends", () -> node.count("completed") == 20);
      assertFalse(doctor(node).contains("wait for room"));
    }
  }

  @Test
  @Tag("all")
  void shouldSendAnswersWhileMoreTasksWaitThanTheCoordinatorHasSlots() throws Exception {
    try (LocalNode node = paused(SHOP, LIMIT, "2200")) {
      // given
      node.post("/api/v1/task-types/message.send/pause", "application/json", "{}".getBytes(UTF_8));
      for (int from = 0; from < 2200; from += 200) {
        send(node, "asked", from, from + 200);
      }
      node.post("/api/v1/task-types/message.send/resume", "application/json", "{}".getBytes(UTF_8));
      await("the reserve", () -> running(node) == 3301);

      // when
      echo(node, "resume");

      // then
      await("all ends", () -> running(node) == 0);
      assertEquals(0, node.count("failed"));
    }
  }

  @Test
  void shouldTakeSignalsWhileTheLargeStartsOfAnotherConnectionAreRefused() throws Exception {
    String large =
        "rule large { when kind == \"large\"  run ship { text: \"%s\" } }"
            .formatted("x".repeat(60_000));
    try (LocalNode node =
            paused(
                SHOP + large,
                LIMIT,
                "1",
                "ports.tcp",
                "0",
                "evaluate.instances",
                "1",
                "ingest.inflightBytesMax",
                "16Mi");
        FrameClient starts = FrameClient.open(node.node());
        FrameClient signals = FrameClient.open(node.node())) {
      // given
      send(node, "paid", 0, 1);
      String batch =
          IntStream.range(0, 200)
              .mapToObj(id -> json("large", id))
              .collect(Collectors.joining(",", "[", "]"));

      for (int id = 0; id < 5; id++) {
        // when
        starts.write(FrameClient.frame(id, FrameClient.MESSAGES, "", batch));
        signals.write(FrameClient.frame(id, FrameClient.MESSAGES, "", json("answer", id)));

        // then
        assertEquals(202, signals.read().status());
        assertEquals(429, starts.read().status());
      }
    }
  }

  private LocalNode paused(String rules, String... settings) throws Exception {
    Files.writeString(
        Files.createDirectories(dir.resolve("catalog")).resolve("shop.distric"), rules);
    LocalNode node = LocalNode.start(EngineFeature.LEVEL_MAX, dir, "rules: []", settings);
    echo(node, "pause");
    return node;
  }

  private static void echo(LocalNode node, String action) throws Exception {
    var response =
        node.post(
            "/api/v1/task-types/core.echo/" + action, "application/json", "{}".getBytes(UTF_8));
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private static void send(LocalNode node, String kind, int from, int to) throws Exception {
    String body =
        IntStream.range(from, to).mapToObj(id -> json(kind, id)).collect(Collectors.joining("\n"));
    var response = node.post("/api/v1/messages", "application/x-ndjson", body.getBytes(UTF_8));
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private static int running(LocalNode node) {
    return node.json("/api/v1/instance-counts").getJsonObject("total").getInteger("running");
  }

  private static String json(String kind, int id) {
    return "{\"kind\": \"%s\", \"id\": \"%d\"}".formatted(kind, id);
  }

  private static String doctor(LocalNode node) {
    Console console = new Console();
    var _ = console.run("doctor --url " + node.node().url());
    return console.out();
  }
}
