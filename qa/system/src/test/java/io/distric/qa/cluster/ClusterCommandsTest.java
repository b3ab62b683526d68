package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands of {@code distric cluster} that change the members and leaders. */
@Tag("all")
final class ClusterCommandsTest {

  private static final String CATALOG =
      """
      rules:
        - {id: all, when: amount > 0, actions: [{workflow: pay}]}
      workflows:
        - {id: pay, tasks: [{id: book, task: core.echo}]}
      """;

  private final Console console = new Console();

  @TempDir private Path dir;
  private LocalCluster cluster;

  @BeforeEach
  void create() throws IOException {
    cluster = new LocalCluster(dir, CATALOG, "cluster.balanceDelay", "1h");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldKeepWorkingUntilAnAddedCoordinatorAnswers() throws Exception {
    // given: n0 and n1 do not list n2
    var _ = cluster.startLater(0, "cluster.coordinators", cluster.coordinators(2));
    var _ = cluster.startLater(1, "cluster.coordinators", cluster.coordinators(2));
    assertRunsWorkflows(0, 1);
    assertEquals(ExitCode.NOT_FOUND, run(1, "add n2"), "n2 does not run");
    assertTrue(console.err().contains("no connection to a coordinator 'n2'"), console::err);
    try (HeldPort port = new HeldPort(cluster.raftPort(2))) {
      var _ = cluster.startLater(2, "replica.advertise", HeldPort.HOST);

      // when
      CompletableFuture<Void> added =
          CompletableFuture.runAsync(() -> succeed(1, "add n2"), Thread.ofVirtual()::start);
      LocalCluster.await("the leader connects to n2", port::wasCalled);

      // then: the workers take turns, so n2 runs tasks while its logs know no leader
      assertRunsWorkflows(0, 1, 0, 1, 0, 1);
      assertFalse(added.isDone());
      cluster.awaitMembers(0, 2);

      // when
      port.release();

      // then
      added.join();
      cluster.awaitMembers(0, 3);
      assertRunsWorkflows(2);
    }
  }

  @Test
  void shouldTransferTheLeadershipsAndThenDrainAndRemoveTheLeader() throws Exception {
    // given
    cluster.start(0, 1, 2);
    assertEquals(ExitCode.NOT_FOUND, run(1, "transfer-leader n9"));
    assertTrue(console.err().contains("'n9' is not a member"), console::err);

    // when
    assertEquals(ExitCode.OK, run(1, "transfer-leader n2"), console::err);

    // then
    assertEquals(List.of("n2", "n2"), printedLeaders());
    assertRunsWorkflows(0);

    // when
    assertEquals(ExitCode.OK, run(1, "drain n2"), console::err);

    // then
    assertTrue(List.of("n0", "n1").containsAll(printedLeaders()), console::out);

    // when
    assertEquals(ExitCode.OK, run(1, "remove n2"), console::err);

    // then
    cluster.awaitMembers(0, 2);
    cluster.stop(2);
    assertRunsWorkflows(0, 1);
  }

  /** Runs a command at a node. Returns the exit code. */
  private int run(int n, String command) {
    return console.run(
        "cluster %s --output json --url %s".formatted(command, cluster.urls().get(n)));
  }

  /** Repeats a command until it succeeds. */
  private void succeed(int n, String command) {
    LocalCluster.await(command, () -> run(n, command) == ExitCode.OK);
  }

  private List<String> printedLeaders() {
    return new JsonObject(console.out())
        .getJsonArray("groups").stream()
            .map(group -> ((JsonObject) group).getString("leader"))
            .toList();
  }

  private void assertRunsWorkflows(int... nodes) throws Exception {
    for (int n : nodes) {
      JsonObject result = cluster.node(n).result("{\"amount\": 1}");
      assertEquals("completed", result.getString("status"), result::encode);
    }
  }
}
