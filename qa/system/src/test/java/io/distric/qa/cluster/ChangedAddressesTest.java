package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Coordinators, and copies of their data folders, that start at other addresses. */
final class ChangedAddressesTest {

  private static final String CATALOG =
      """
      rules: [{id: all, actions: [{workflow: pay}]}]
      workflows: [{id: pay, tasks: [{id: book, task: core.noop}]}]
      """;
  private static final String MIN = "replica.electionTimeoutMin";
  private static final String MAX = "replica.electionTimeoutMax";

  @TempDir private Path dir;

  @Test
  void shouldGrowFromANodeThatHadAnotherAddress() throws Exception {
    try (LocalCluster cluster = cluster("own")) {
      // given
      cluster.startAlone(0);
      complete(cluster.node(0));
      cluster.stop(0);

      // when
      move(cluster, 0);
      cluster.start(0, 1, 2);

      // then
      awaitSound(cluster, 1);
      cluster.stop(0);
      cluster.start(0);
      cluster.stop(2);
      complete(cluster.node(0));
    }
  }

  @Test
  @Tag("all")
  void shouldRecognizeAnOldCopyAtAListedAddress() throws Exception {
    try (LocalCluster cluster = cluster("own")) {
      // given
      leaveOldCopy(cluster);

      // when
      move(cluster, 1);
      cluster.start(1, 2);

      // then
      awaitSound(cluster, 3);
      assertTrue(doctor(cluster.node(1)).contains("was started with an old copy of its data"));
    }
  }

  @Test
  @Tag("all")
  void shouldKeepAcknowledgedMessagesWhenAllMoveAndOneHasAnOldCopy() throws Exception {
    try (LocalCluster cluster = cluster("own")) {
      // given: only the marks of n0 have what n1 has confirmed
      leaveOldCopy(cluster);
      cluster.node(0).node().stopWithoutHandOver();
      cluster.stop(0);

      // when: n1 and n2 lack the messages, and have the shorter election time-outs
      move(cluster, 0, 1, 2);
      var _ = cluster.startLater(0, MIN, "10s", MAX, "12s");
      LocalCluster.await(
          "n0 runs", () -> run("doctor", cluster.urls().getFirst()).contains("leader"));
      cluster.start(1, 2);

      // then
      awaitSound(cluster, 3);
    }
  }

  @Test
  @Tag("all")
  void shouldAdoptAnUnlistedAddressOnlyByCommand() throws Exception {
    try (LocalCluster cluster = cluster("own");
        LocalCluster elsewhere = cluster("elsewhere")) {
      // given
      cluster.start(0, 1, 2);
      complete(cluster.node(0));
      cluster.stop(2);
      copy(cluster.data(2), elsewhere.data(2));
      String url = cluster.urls().getFirst();

      // when
      Future<LocalNode> moved = startUnlisted(elsewhere, cluster);

      // then
      String unlisted =
          "n0 calls n2 at 127.0.0.1:%d, but n2 states the address 127.0.0.1:%d"
              .formatted(cluster.raftPort(2), elsewhere.raftPort(2));
      for (String asked : List.of(url, cluster.urls().get(1), elsewhere.urls().get(2))) {
        LocalCluster.await(unlisted, () -> run("doctor", asked).contains(unlisted));
        String findings = run("doctor", asked);
        assertTrue(findings.contains("distric cluster add n2"), findings);
        assertFalse(findings.contains("firewalls"), findings);
      }
      assertFalse(moved.isDone());

      // when
      assertEquals(0, new Console().run("cluster add n2 --url " + url));

      // then: n0 needs n2 for its majority, and calls it at the new address after a restart too
      complete(elsewhere.node(2));
      cluster.stop(1);
      cluster.stop(0);
      cluster.start(0);
      complete(cluster.node(0));
    }
  }

  @Test
  @Tag("all")
  void shouldReportACopyThatRunsBesideItsMember() throws Exception {
    try (LocalCluster cluster = cluster("own");
        LocalCluster elsewhere = cluster("elsewhere")) {
      // given
      cluster.start(0, 1, 2);
      cluster.stop(2);
      copy(cluster.data(2), elsewhere.data(2));
      Future<LocalNode> copy = startUnlisted(elsewhere, cluster);
      String copyUrl = elsewhere.urls().get(2);
      LocalCluster.await("the copy runs", () -> run("doctor", copyUrl).contains("leader"));

      // when
      cluster.start(2);

      // then
      String finding =
          "n0 calls n2 at 127.0.0.1:%d, but a second coordinator with this id states the address 127.0.0.1:%d"
              .formatted(cluster.raftPort(2), elsewhere.raftPort(2));
      LocalCluster.await(finding, () -> doctor(cluster.node(0)).contains(finding));
      String refusal = run("cluster add n2", cluster.urls().getFirst());
      assertTrue(refusal.contains("several coordinators state the id 'n2'"), refusal);
      complete(cluster.node(2));
      assertFalse(copy.isDone());
    }
  }

  @Test
  @Tag("all")
  void shouldCountNoCopyWhileASilentCoordinatorMayReachTheMember() throws Exception {
    try (LocalCluster cluster = cluster("own")) {
      // given: for n0, this looks like a split with n1 and n2 on the other side
      cluster.start(0, 1, 2);
      complete(cluster.node(0));
      cluster.stop(2);
      cluster.stop(1);
      String url = cluster.urls().getFirst();

      // when
      move(cluster, 2);
      Future<LocalNode> copy = cluster.startLater(2);

      // then
      LocalCluster.await("the doubt", () -> run("doctor", url).contains("distric cluster add n2"));
      assertFalse(copy.isDone());
      assertEquals(List.of(""), cluster.leaders(0).stream().distinct().toList());

      // when
      assertEquals(0, new Console().run("cluster add n2 --url " + url));

      // then
      complete(cluster.node(2));
    }
  }

  /** Leaves n0 running with three messages. n2 lacks them, and n1 has a copy from before them. */
  private void leaveOldCopy(LocalCluster cluster) throws Exception {
    cluster.start(0, 1, 2);
    cluster.stop(1);
    copy(cluster.data(1), dir.resolve("copy"));
    cluster.start(1);
    cluster.stop(2);
    for (int i = 0; i < 3; i++) {
      complete(cluster.node(0));
    }
    cluster.stop(1);
    cluster.deleteData(1);
    copy(dir.resolve("copy"), cluster.data(1));
  }

  private LocalCluster cluster(String folder) throws IOException {
    return new LocalCluster(dir.resolve(folder), CATALOG, MIN, "2s", MAX, "4s");
  }

  /** Starts n2 with the ports of one cluster, and lets it call n0 and n1 of another. */
  private static Future<LocalNode> startUnlisted(LocalCluster ports, LocalCluster others) {
    String own = ports.coordinators(3).substring(ports.coordinators(2).length());
    return ports.startLater(2, "cluster.coordinators", others.coordinators(2) + own);
  }

  private static void move(LocalCluster cluster, int... nodes) throws IOException {
    List<Integer> ports = new ArrayList<>(Stream.of(0, 1, 2).map(cluster::raftPort).toList());
    for (int n : nodes) {
      ports.set(n, FreePorts.find(1).getFirst());
    }
    cluster.useRaftPorts(ports);
  }

  private static void complete(LocalNode node) throws IOException, InterruptedException {
    LocalCluster.await("a leader", () -> node.get("/health/ready").statusCode() == 200);
    assertEquals("completed", node.result("{}").getString("status"));
  }

  private static void awaitSound(LocalCluster cluster, int completed) throws Exception {
    for (int n = 0; n < 3; n++) {
      LocalNode node = cluster.node(n);
      LocalCluster.await("the messages on n" + n, () -> node.count("completed") == completed);
      LocalCluster.await(
          "n" + n + " calls the right addresses",
          () ->
              node.json("/api/v1/cluster/status").getInteger("survives_failures") == 1
                  && !doctor(node).contains("states the address"));
    }
  }

  private static String doctor(LocalNode node) {
    return run("doctor", node.node().url());
  }

  private static String run(String command, String url) {
    Console console = new Console();
    console.run(command + " --url " + url);
    return console.out() + console.err();
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
