package io.distric.qa.erasure;

import static io.distric.qa.erasure.BackupSite.run;
import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.NodeConfig;
import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.storage.block.DecisionCursor;
import io.distric.storage.journal.DecisionJournal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the decisions on disk through backups, erasures, limits and the loss of a coordinator.
 */
final class StoredDecisionsTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" subject user { user: string }
      window per_user { on Payment  key user  over 1h }
      rule decide { on Payment  reply { count: per_user.count } }
      """;

  private static final String CARDS =
      """
      window uses { key card  over 10s }
      window hourly { key card  over hour }
      rule pay { when type == "payment"  reply { uses: uses.count, hourly: hourly.count }  remove card }
      """;

  @TempDir private Path dir;

  @Test
  void shouldRestoreDecisionsWithoutThoseOfALaterErasure() throws Exception {
    // given
    BackupSite site = BackupSite.create(dir);
    String time;
    try (LocalNode node = site.start("first")) {
      apply(node);
      pay(node, 0, 40);
      time = site.awaitBackup();
      assertTrue(inFiles(site.data("first"), "user-3."));
      erase(node, "user-3.");
      assertFalse(inFiles(site.data("first"), "user-3."));
    }

    // when
    String printed = run(0, site.restore("second") + " --before " + time);

    // then
    assertTrue(printed.contains("Applying 1 later erasure"), printed);
    assertFalse(inFiles(site.data("second"), "user-3."));
    try (LocalNode node =
        LocalNode.start(dir.resolve("second"), "rules: []", "coordinate.partitions", "2")
            .release()) {
      assertEquals(List.of(200, 404), List.of(explain(node, 2), explain(node, 3)));
      pay(node, 40, 80);
      assertEquals(200, explain(node, 41));
    }
  }

  @Test
  void shouldFindNoDecisionByAnErasedKey() throws Exception {
    // given: decisions of past periods on disk, and later ones in memory
    Path rules = Files.writeString(dir.resolve("cards.distric"), CARDS);
    try (LocalNode node = LocalNode.inThePast(Duration.ofHours(5), dir, "rules: []")) {
      run(0, "apply -f %s --url %s".formatted(rules, node.node().url()));
      pay(node, 0, 40);
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      pay(node, 40, 42);
      assertEquals(List.of(21, 21), foundBy(node, "card-0"));

      // when
      erase(node, "card-0");

      // then
      assertEquals(List.of(0, 0), foundBy(node, "card-0"));
      assertEquals(List.of(21, 21), foundBy(node, "card-1"));
      assertEquals(List.of(200, 200), List.of(explain(node, 0), explain(node, 40)));
      pay(node, 42, 43);
      assertEquals(List.of(1, 1), foundBy(node, "card-0"));
    }
    assertEquals(21 * 2, keysInFiles());
  }

  @Test
  void shouldSayThatABackupWithoutHistoryLacksDecisions() throws Exception {
    // given
    Path backup = dir.resolve("backup");
    try (LocalNode node = LocalNode.start(dir.resolve("first"), "rules: []")) {
      apply(node);
      pay(node, 0, 40);
      run(0, "backup create %s --without-history --url %s".formatted(backup, node.node().url()));
    }

    // when
    run(0, "backup restore %s --data %s".formatted(backup, dir.resolve("data")));

    // then
    try (LocalNode node = LocalNode.start(dir, "rules: []").release()) {
      pay(node, 40, 80);
      String gone = node.get("/api/v1/messages/m0/explain").body();
      assertTrue(gone.contains("this node lacks messages with a reply"), gone);
      assertEquals(200, explain(node, 40));
    }
  }

  @Test
  @Tag("all")
  void shouldDropTheHashOfAnErasedDecisionWithoutShowingItAgain() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []", "coordinate.purgeWithin", "4s")) {
      // given
      apply(node);
      pay(node, 0, 40);
      String client = node.json("/api/v1/messages/m3/explain").getString("client");
      byte[] bytes =
          ByteBuffer.allocate(Long.BYTES).putLong(DecisionCursor.identity(client, "m3")).array();
      String hash = new String(bytes, StandardCharsets.ISO_8859_1);

      // when
      BackupSite.erase(node, "--subject user-3.");

      // then
      await("a snapshot has the hash", () -> !FileSearch.filesWith(hash, dir).isEmpty());
      await("the hash is dropped", () -> FileSearch.filesWith(hash, dir).isEmpty());
      assertEquals(List.of(), FileSearch.filesWith("user-3.", dir));
      assertEquals(List.of(200, 404), List.of(explain(node, 2), explain(node, 3)));
    }
  }

  @Test
  void shouldReportTheSizesThatEndTheHistory() throws Exception {
    try (LocalNode node =
        LocalNode.start(
            dir,
            "rules: []",
            "journal.decisionBytes",
            "128Ki",
            "facts.keptBytesMax",
            "1Ki",
            "ingest.journal",
            "all",
            "journal.segmentBytes",
            "64Ki",
            "journal.retentionBytes",
            "256Ki")) {
      // given
      apply(node);
      assertFalse(findings(node).contains("ends their history"));

      // when
      pay(node, 0, 60);

      // then
      await(
          "a finding for decisions",
          () -> findings(node).contains("journal.decisionBytes ends their history"));
      await(
          "a finding for events",
          () -> findings(node).contains("journal.retentionBytes ends their history"));
      assertEquals(404, explain(node, 0));
    }
  }

  @Test
  @Tag("all")
  void shouldCopyDecisionsToANewDiskAndEraseThoseThatOnlyOneCoordinatorHas() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            dir, "rules: []", "facts.keptBytesMax", "1Ki", "journal.segmentBytes", "64Ki")) {
      // given: the erasure removes the old entries of the log, so that a snapshot is needed
      cluster.awaitNewestLevel();
      apply(cluster.node(0));
      pay(cluster.node(0), 0, 40);
      erase(cluster.node(0), "user-3.");

      // when
      cluster.stop(2);
      cluster.deleteData(2);
      cluster.start(2);
      cluster.awaitMembers(2, 3);

      // then
      await("the decisions are copied", () -> inFiles(cluster.data(2), "user-39."));
      assertEquals(
          List.of(200, 404), List.of(explain(cluster.node(2), 2), explain(cluster.node(2), 3)));
      for (int n = 0; n < 2; n++) {
        Path data = cluster.data(n);
        cluster.stop(n);
        var _ = cluster.startLater(n, "journal.decisionBytes", "64Ki").get();
        await("the oldest are deleted", () -> !inFiles(data, "user-2."));
      }
      erase(cluster.node(0), "user-2.");
      assertTrue(inFiles(cluster.data(2), "user-1."));
      assertEquals(List.of(), FileSearch.filesWith("user-2.", dir));
      assertEquals(List.of(), FileSearch.filesWith("user-3.", dir));
    }
  }

  private void apply(LocalNode node) throws IOException {
    run(
        0,
        "apply -f %s --url %s"
            .formatted(Files.writeString(dir.resolve("pay.distric"), RULES), node.node().url()));
  }

  /** Sends payments of about 11 KB, and waits until they are kept. */
  private static void pay(LocalNode node, int from, int to) throws Exception {
    for (int n = from; n < to; n++) {
      byte[] noise = new byte[8000];
      new Random(n).nextBytes(noise);
      var answer =
          node.send(
              JsonObject.of(
                      "message_id",
                      "m" + n,
                      "type",
                      "payment",
                      "user",
                      "user-" + n + ".",
                      "card",
                      "card-" + n % 2,
                      "noise",
                      noise)
                  .encode());
      assertEquals(2, answer.statusCode() / 100, answer::body);
    }
    await("the last one is kept", () -> explain(node, to - 1) == 200);
  }

  private static void erase(LocalNode node, String user) {
    String id =
        BackupSite.erase(node, "--subject " + user)
            .replaceFirst("(?s).*?erasure (\\p{XDigit}{16}).*", "$1");
    run(0, "bulk watch %s --url %s".formatted(id, node.node().url()));
  }

  private static int explain(LocalNode node, int n) throws Exception {
    return node.get("/api/v1/messages/m" + n + "/explain").statusCode();
  }

  private static List<Integer> foundBy(LocalNode node, String card) {
    return Stream.of("uses", "hourly")
        .map(it -> node.json("/api/v1/decisions?limit=100&window=%s&key=%s".formatted(it, card)))
        .map(page -> page.getJsonArray("items").size())
        .toList();
  }

  /** Reads the files without the state, which hides erased keys. */
  private int keysInFiles() throws IOException {
    int keys = 0;
    try (var journal = new DecisionJournal(dir.resolve("data/journal"), NodeConfig.defaults())) {
      for (var block : journal.blocks()) {
        for (var each = new DecisionCursor(journal.read(block.number())); each.next(); ) {
          keys += each.keys().length;
        }
      }
    }
    return keys;
  }

  private static String findings(LocalNode node) throws Exception {
    return node.get("/api/v1/cluster/findings").body();
  }

  private static boolean inFiles(Path data, String text) throws IOException {
    return !FileSearch.filesWith(text, data.resolve("journal")).isEmpty();
  }
}
