package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Coordinators whose settings or data do not fit their cluster. */
@Tag("all")
final class ReplicaComparisonTest {

  private static final String CATALOG =
      """
      rules: [{id: all, actions: [{workflow: pay}]}]
      workflows: [{id: pay, tasks: [{id: book, task: core.noop}]}]
      """;

  private static final int MESSAGES = 20;

  @TempDir private Path dir;

  @Test
  void shouldKeepAcknowledgedMessagesWhenAMemberStartsWithAnOldCopy() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG)) {
      // given: only n0 and n1 have the messages
      cluster.stop(1);
      copy(cluster.data(1), dir.resolve("copy"));
      cluster.start(1);
      cluster.stop(2);
      for (int i = 0; i < MESSAGES; i++) {
        assertEquals("completed", cluster.node(0).result("{}").getString("status"));
      }
      cluster.stop(1);
      putBack(cluster, 1, "copy");

      // when
      var _ = cluster.startLater(1);
      awaitFinding(cluster.node(0), "it was started with an old copy of its data");
      cluster.start(2);

      // then
      awaitMessages(cluster, MESSAGES);
      assertFalse(doctor(cluster.node(0)).contains("differ"));
    }
  }

  @Test
  void shouldLetAnOldCopyJoinAgainIfTheOthersHaveAMajority() throws Exception {
    try (LocalCluster cluster = quickCluster()) {
      // given: the witnesses have restarted
      keepCopy(cluster, 1, "copy");
      complete(cluster.node(1));
      stop(cluster, 1, 0, 2);
      putBack(cluster, 1, "copy");
      cluster.start(0, 2);

      // when
      cluster.start(1);

      // then
      awaitMessages(cluster, MESSAGES);
      awaitFinding(cluster.node(1), "coordinator n1 was started with an old copy of its data");
    }
  }

  @Test
  void shouldStartFromCopiesOfAllFoldersThatDifferInAge() throws Exception {
    try (LocalCluster cluster = quickCluster()) {
      // given
      for (int n = 0; n < 2; n++) {
        keepCopy(cluster, n, "copy" + n);
        complete(cluster.node(n));
      }
      stop(cluster, 0, 1, 2);
      putBack(cluster, 0, "copy0");
      putBack(cluster, 1, "copy1");

      // when
      var _ = cluster.startLater(2);
      LocalCluster.await("n2 runs", () -> doctor(cluster.urls().get(2)).contains("leader"));
      cluster.start(0, 1);

      // then
      awaitMessages(cluster, 2 * MESSAGES);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheOnlyCopyOfMessagesUntilAHistoryIsChosen(boolean choosesIt) throws Exception {
    try (LocalCluster cluster = quickCluster()) {
      // given: nobody but n0 has seen n1 after its copy
      cluster.stop(2);
      keepCopy(cluster, 1, "copy");
      complete(cluster.node(0));
      stop(cluster, 1, 0);
      putBack(cluster, 1, "copy");
      cluster.start(1, 2);
      assertEquals("completed", cluster.node(1).result("{}").getString("status"));

      // when
      var _ = cluster.startLater(0);

      // then
      for (String url : cluster.urls()) {
        LocalCluster.await(url, () -> doctor(url).contains("n0 has stopped its logs, because two"));
      }
      assertTrue(doctor(cluster.node(1)).contains("committed in '" + cluster.data(0) + "'"));
      cluster.abortStart(0);

      // when
      if (choosesIt) {
        stop(cluster, 1, 2);
        cluster.deleteData(1);
        cluster.deleteData(2);
        assertEquals(
            0, new Console().run("cluster recover --accept-loss --data " + cluster.data(0)));
        cluster.start(0);
        cluster.start(1, 2);
      } else {
        cluster.deleteData(0);
        cluster.start(0);
      }

      // then
      awaitMessages(cluster, choosesIt ? MESSAGES : 1);
      assertFalse(doctor(cluster.node(1)).contains("two histories"));
    }
  }

  @Test
  void shouldRefuseOtherPartitionsAndReportOtherSettingsAndReplicas() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "coordinate.partitions", "2")) {
      // given
      LocalNode first = cluster.node(0);
      // A replica that leaves out the entry with its engine level never becomes ready.
      long withLevel = appliedIndex(first, "tasks-1");
      for (int i = 0; i < MESSAGES; i++) {
        assertEquals("completed", first.result("{}").getString("status"));
      }
      cluster.stop(2);
      cluster.deleteData(2);

      // when, then
      for (String partitions : new String[] {"1", "3"}) {
        var _ = cluster.startLater(2, "coordinate.partitions", partitions);
        String refusal = assertThrows(ExecutionException.class, () -> cluster.node(2)).getMessage();
        assertTrue(
            refusal.contains(
                "coordinate.partitions is " + partitions + " on this node, but 2 in the cluster"),
            refusal);
        assertFalse(Files.exists(cluster.data(2).resolve("journal")));
      }

      // when: the member has smaller limits, and leaves out entries
      String skipped =
          LongStream.range(withLevel + 1, withLevel + 200)
              .mapToObj(i -> "tasks-1:" + i)
              .collect(Collectors.joining(","));
      var _ =
          cluster.startLater(
              2,
              "replica.skipEntries",
              skipped,
              "replica.entryBytesMax",
              "512Ki",
              "ingest.messageBytesMax",
              "64Ki",
              "execute.resultBytesMax",
              "64Ki");

      // then
      awaitFinding(first, "replica.entryBytesMax is '4194304' on n0 and '524288' on n2");
      awaitFinding(first, "the replicas of log 'tasks-1' on n0 and n2 differ");
      cluster.awaitMembers(0, 3);
      assertFalse(doctor(first).contains("log 'tasks-0'"));
      HttpResponse<String> large = first.send("{\"text\": \"" + "x".repeat(600_000) + "\"}");
      assertTrue(large.body().contains("of coordinator 'n2' (replica.entryBytesMax)"), large::body);
      cluster.node(2);
    }
  }

  private LocalCluster quickCluster() throws Exception {
    return LocalCluster.start(
        dir, CATALOG, "replica.electionTimeoutMin", "2s", "replica.electionTimeoutMax", "4s");
  }

  private void keepCopy(LocalCluster cluster, int n, String name) throws Exception {
    cluster.stop(n);
    copy(cluster.data(n), dir.resolve(name));
    cluster.start(n);
  }

  private void putBack(LocalCluster cluster, int n, String name) throws IOException {
    cluster.deleteData(n);
    copy(dir.resolve(name), cluster.data(n));
  }

  private static void stop(LocalCluster cluster, int... nodes) throws Exception {
    for (int n : nodes) {
      cluster.stop(n);
    }
  }

  private static void complete(LocalNode node) throws Exception {
    LocalCluster.await("a leader", () -> node.get("/health/ready").statusCode() == 200);
    for (int i = 0; i < MESSAGES; i++) {
      assertEquals("completed", node.result("{}").getString("status"));
    }
  }

  private static void awaitMessages(LocalCluster cluster, int count) throws Exception {
    for (int n = 0; n < 3; n++) {
      LocalNode node = cluster.node(n);
      LocalCluster.await("all messages on n" + n, () -> node.count("completed") == count);
    }
  }

  private static long appliedIndex(LocalNode node, String log) {
    return node.json("/api/v1/cluster/status").getJsonArray("groups").stream()
        .map(JsonObject.class::cast)
        .filter(it -> it.getString("id").equals(log))
        .findFirst()
        .orElseThrow()
        .getLong("applied");
  }

  private static void awaitFinding(LocalNode node, String finding) {
    LocalCluster.await(finding, () -> doctor(node).contains(finding));
  }

  private static String doctor(LocalNode node) {
    return doctor(node.node().url());
  }

  private static String doctor(String url) {
    Console console = new Console();
    console.run("doctor --url " + url);
    return console.out();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
