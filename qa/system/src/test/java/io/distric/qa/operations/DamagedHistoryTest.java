package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class DamagedHistoryTest {

  private static final int ORDERS = 6;
  private static final String LIST = "/api/v1/instances?status=completed";
  private static final String RULES =
      """
      rule order { when kind == "order"  run ship { name: name } }
      workflow ship { task pack: core.echo { name: input.name } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldNameTheGapAndEraseUnreadableBytesOnASingleNode() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // given
      order(node);
      damageThirdOrder(dir.resolve("data/journal/tasks-0"));

      // when
      JsonObject page = node.json(LIST);

      // then
      assertEquals(ORDERS - 1, page.getJsonArray("instances").size());
      assertTrue(page.getString("missing").contains("log entries"), page::encode);
      String doctor = run(1, "doctor", node);
      assertTrue(doctor.contains("0.journal' was damaged"), doctor);
      assertTrue(count(node, "problem", "events") > 0);
      assertTrue(run(0, "erase --message m3 --dry-run", node).contains("gap of the journal"));
      eraseThirdOrder(node);
      assertEquals(List.of(), FileSearch.filesWith("buyer-3", dir));
    }
  }

  @Test
  void shouldFindAndHealAJournalAndASnapshotThatNobodyReads() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, "rules: []")) {
      // given: the erasure writes snapshots
      cluster.awaitNewestLevel();
      eraseThirdOrder(cluster.node(1));
      order(cluster.node(1));
      cluster.stop(1);
      cluster.start(1);
      LocalNode node = cluster.node(1);

      // when
      damageThirdOrder(cluster.data(1).resolve("journal/tasks-0"));
      Path snapshot;
      try (Stream<Path> files = Files.walk(cluster.data(1))) {
        snapshot =
            files
                .filter(it -> it.toString().matches(".*snapshot\\.[\\d_]+"))
                .findAny()
                .orElseThrow();
      }
      Files.write(snapshot, new byte[1], StandardOpenOption.APPEND);

      // then: the hint can also appear during the repair, before the gap is known
      await("the scan finds the damage", () -> count(node, "hint", "events") == 1);
      await(
          "the snapshot is replaced",
          () -> count(node, "hint", "snapshot") == 1 && Files.notExists(snapshot));
      await(
          "the journal has healed",
          () -> node.count("completed") == ORDERS && count(node, "problem", "events") == 0);
      assertEquals(1, count(node, "hint", "events"));
      String doctor = run(0, "doctor", cluster.node(0));
      assertTrue(doctor.contains("was damaged, but has left no gap"), doctor);
    }
  }

  @Test
  void shouldReplaceADamagedLogFileBeforeAStartNeedsIt() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // given
      order(node);
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // when: before the first scan
      damageThirdOrder(dir.resolve("data/raft"));

      // then
      await("the file is replaced", () -> count(node, "hint", "log") == 1);
      assertEquals(List.of(), FileSearch.filesWith("#buyer-3", dir));
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      assertEquals(ORDERS, node.count("completed"));
    }
  }

  private static void order(LocalNode node) throws Exception {
    node.post("/api/v1/catalog", "text/x-distric", RULES.getBytes(StandardCharsets.UTF_8));
    for (int n = 1; n <= ORDERS; n++) {
      int sent = n;
      node.send(
          JsonObject.of("message_id", "m" + n, "kind", "order", "name", "buyer-" + n).encode());
      await("the order ends", () -> node.count("completed") == sent);
    }
  }

  /** Damages each record with the name of the buyer, but leaves the name. */
  private static void damageThirdOrder(Path folder) throws IOException {
    Path file = FileSearch.filesWith("buyer-3", folder).getFirst();
    String content =
        Files.readString(file, StandardCharsets.ISO_8859_1).replace("\"buyer-3", "#buyer-3");
    Files.writeString(file, content, StandardCharsets.ISO_8859_1, StandardOpenOption.WRITE);
  }

  private static void eraseThirdOrder(LocalNode node) {
    String printed = run(0, "erase --message m3", node);
    run(
        0,
        "bulk watch "
            + Pattern.compile("[0-9a-f]{16}")
                .matcher(printed)
                .results()
                .findFirst()
                .orElseThrow()
                .group(),
        node);
  }

  private static double count(LocalNode node, String finding, String kind) throws Exception {
    String series = "distric_damage{finding=\"%s\",kind=\"%s\"} ".formatted(finding, kind);
    return node.get("/metrics")
        .body()
        .lines()
        .filter(it -> it.startsWith(series))
        .mapToDouble(it -> Double.parseDouble(it.substring(series.length())))
        .findAny()
        .orElseThrow();
  }

  private static String run(int code, String command, LocalNode node) {
    Console console = new Console();
    assertEquals(
        code,
        console.run(command + " --url " + node.node().url()),
        () -> console.out() + console.err());
    return console.out().replaceAll("\\s+", " ");
  }
}
