package io.distric.qa.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has more keys of windows, and more counted ids, than their memory holds. */
final class WindowsOnDiskNodeTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" subject card { type: string, card: string, note: string }
      window per_card { on Payment  key card  over 1h  previous last: note }
      rule decide { on Payment  reply { seen: per_card.count } }
      rule tip { when per_card[card].count > 1 and tip > 5  reply { tipped: true } }
      """;
  private static final int WINDOW_BYTES = 20 << 10;

  /** Their ids take more than the least memory that can be set. */
  private static final int OTHERS = 4000;

  @TempDir private Path dir;

  @Test
  void shouldKeepCountsAndIdsOverARestartUntilTheyAreErased() throws Exception {
    // given
    try (LocalNode node = start(13)) {
      pay(node, "m1", "stolen", "MARK-1");
      pay(node, "m2", "stolen", "MARK-2");
      flood(node, "a");
    }

    try (LocalNode node = start(13)) {
      // when
      List<Integer> counts =
          List.of(pay(node, "m1", "stolen", "MARK-1"), pay(node, "m3", "stolen", "MARK-3"));
      flood(node, "b");
      String erased = run(node, 0, "erase --subject stolen");
      run(node, 0, "bulk watch " + erased.replaceFirst("(?s).*?erasure (\\p{XDigit}{16}).*", "$1"));

      // then
      assertEquals(List.of(1, 3), counts);
      assertTrue(erased.contains("window keys in per_card: 1"), erased);
      assertEquals(List.of(), FileSearch.filesWith("MARK-", dir.resolve("data")));
      assertEquals(1, pay(node, "m4", "stolen", ""));
      assertEquals(2, pay(node, "m5", "a0", ""));
      assertFalse(node.get("/api/v1/cluster/findings").body().contains("facts."));
    }
  }

  @Test
  void shouldNotCountARefusedMessageWhoseKeyIsOnDisk() throws Exception {
    try (LocalNode node = start(13)) {
      // given
      pay(node, "m1", "cold", "");
      flood(node, "a");

      // when
      String wrong = new JsonObject(payment("m2", "cold", "")).put("tip", "9").encode();
      int status = node.send(wrong).statusCode();

      // then
      assertEquals(422, status);
      assertEquals(2, pay(node, "m3", "cold", ""));
    }
  }

  @Test
  void shouldReportDroppedKeysUntilTheUpgradeIsFinished() throws Exception {
    try (LocalNode node = start(12)) {
      // when
      flood(node, "a");

      // then
      assertEquals(1, pay(node, "m1", "a0", ""));
      LocalCluster.await(
          "the node reports it", () -> node.get("/health/ready").body().contains("dropped keys"));
      assertTrue(run(node, 1, "doctor").contains("after which keys move to disk"));
    }
  }

  private LocalNode start(int level) throws Exception {
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), RULES);
    String[] settings = {
      "catalog.dir",
      "" + folder,
      "facts.windowBytesMax",
      "" + WINDOW_BYTES,
      "facts.idBytesMax",
      "1Mi"
    };
    LocalNode node = LocalNode.start(level, dir, "", settings);
    LocalCluster.await(
        "the limit is set",
        () -> node.get("/metrics").body().contains("distric_window_limit_bytes " + WINDOW_BYTES));
    return node;
  }

  private static void flood(LocalNode node, String prefix) throws Exception {
    String lines =
        IntStream.range(0, OTHERS)
            .mapToObj(i -> payment(prefix + "%0100d".formatted(i), prefix + i, ""))
            .collect(Collectors.joining("\n"));
    String receipts =
        node.post("/api/v1/messages", "application/x-ndjson", lines.getBytes(UTF_8)).body();
    assertEquals(OTHERS, receipts.lines().filter(it -> it.contains("\"replied\"")).count());
  }

  /** Returns the count that the rule has seen. */
  private static int pay(LocalNode node, String id, String card, String note) throws Exception {
    JsonObject receipt = LocalNode.object(node.send(payment(id, card, note)));
    return receipt.getJsonObject("reply").getInteger("seen");
  }

  private static String payment(String id, String card, String note) {
    return JsonObject.of("message_id", id, "type", "payment", "card", card, "note", note).encode();
  }

  private static String run(LocalNode at, int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + at.node().url()), console::err);
    return console.out() + console.err();
  }
}
