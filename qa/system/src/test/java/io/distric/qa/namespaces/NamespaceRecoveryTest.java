package io.distric.qa.namespaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers a broken namespace while the others run, and saves the others without it. */
@Tag("all")
final class NamespaceRecoveryTest {

  @TempDir private Path dir;
  private LocalCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = LocalCluster.start(dir, PlacedNamespace.CATALOG);
    cluster.awaitNewestLevel();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldContinueWithTheOtherCopyAfterOneOfTwoDisksIsLost() throws Exception {
    // given
    PlacedNamespace other = new PlacedNamespace(cluster, "other").create(0, "n0");
    PlacedNamespace solo = new PlacedNamespace(cluster, "solo").create(0, "n1", "n2");
    solo.run(1, "m1");
    solo.run(1, "m2");
    succeed("namespace limit solo --memory 7");
    succeed("token create pipeline --namespace solo --role viewer");
    assertSays("it works", refusal("namespace recover solo --from n1 --confirm solo"));
    cluster.stop(2);
    cluster.deleteData(2);
    cluster.start(2);
    awaitOutput("distric namespace recover solo", "doctor --namespace solo");
    awaitOutput("n2 has no usable copy", "namespace recover solo");
    // Until n1 has noticed the loss of its majority, the refusal says that the namespace works.
    awaitOutput("Choose among [n1]", "namespace recover solo --from n2 --confirm solo");

    // when
    String recovered = succeed("namespace recover solo --from n1 --confirm solo");

    // then
    assertTrue(recovered.matches("(?s).*solo +ready +n1 +- +7 .*"), recovered);
    assertFalse(recovered.contains("may be old"), recovered);
    solo.awaitInstances(0, 2);
    other.run(0, "m1");
    assertSays("pipeline", succeed("token list --namespace solo"));
    succeed("namespace place solo --on n0,n1,n2");
    solo.run(2, "m3");
    solo.awaitInstances(2, 3);
    succeed("backup create " + dir.resolve("whole.backup"));
    succeed("audit verify");
    assertSays("recover namespace solo", succeed("audit list"));
  }

  @Test
  void shouldUseTheCopyOfACoordinatorThatWasDownOnlyIfTheOperatorAcceptsIt() throws Exception {
    // given: n0 has missed the second message, and the others have lost the namespace
    PlacedNamespace pay = new PlacedNamespace(cluster, "pay").create(0, "n0", "n1", "n2");
    pay.run(0, "m1");
    cluster.stop(0);
    pay.run(1, "m2");
    cluster.stop(1);
    cluster.stop(2);
    Files.move(pay.folders(1).getFirst(), dir.resolve("lost"));
    cluster.start(0, 1);
    awaitOutput("the copy of n0 may be old", "namespace recover pay");

    // when
    String refused = refusal("namespace recover pay --from n0 --confirm pay");
    succeed("namespace recover pay --from n0 --confirm pay --accept-old");

    // then: the coordinator that returns keeps its data, but does not continue the old logs
    assertSays("--accept-old", refused);
    assertSays("no answer from n2", refused);
    pay.awaitInstances(1, 1);
    Path original = pay.folders(2).getFirst();
    cluster.start(2);
    pay.awaitInstances(2, 1);
    succeed("namespace place pay --on n0,n1,n2");
    pay.run(2, "m3");
    pay.awaitInstances(2, 2);
    assertTrue(Files.exists(original));
  }

  @Test
  void shouldUseTheCopyOfACoordinatorThatTheNamespaceHasLeft() throws Exception {
    // given: n0 was down during the move, and the new coordinators have lost the namespace
    PlacedNamespace pay = new PlacedNamespace(cluster, "pay").create(0, "n0", "n1", "n2");
    pay.run(0, "m1");
    cluster.stop(0);
    LocalCluster.await("the move", () -> pay.place(1, "n1", "n2").statusCode() == 200);
    pay.awaitReadyOn(1, "n1", "n2");
    cluster.stop(1);
    cluster.stop(2);
    Files.move(pay.folders(1).getFirst(), dir.resolve("lost"));
    cluster.start(0, 1);
    awaitOutput("has moved away from n0", "namespace recover pay");

    // when
    succeed("namespace recover pay --from n0 --confirm pay --accept-old");

    // then
    pay.awaitInstances(1, 1);
    pay.run(0, "m2");
  }

  @Test
  void shouldSaveTheOtherNamespacesIfTheOperatorSkipsBrokenOnes() throws Exception {
    // given: one namespace has no leader here, one has none elsewhere, and one runs nowhere
    new PlacedNamespace(cluster, "near").create(0, "n0", "n2");
    new PlacedNamespace(cluster, "far").create(0, "n1", "n2");
    new PlacedNamespace(cluster, "gone").create(0, "n2");
    new PlacedNamespace(cluster, "whole").create(0, "n1").run(1, "m1");
    cluster.stop(2);
    Path backup = dir.resolve("partial.backup");
    awaitOutput("add --skip-broken", "backup create " + backup);
    assertEquals(503, cluster.node(0).get("/api/v1/backup").statusCode());

    // when
    String written = succeed("backup create --skip-broken " + backup);

    // then
    assertSays("namespaces: default, whole\n", written);
    for (String name : List.of("near", "far", "gone")) {
      assertSays("lacks the namespace '" + name + "'", written);
    }
    assertSays("partial", refusal("backup verify " + backup));
    cluster.close();
    Path data = dir.resolve("new/data");
    assertEquals(0, new Console().run("backup restore " + backup + " --node-id n2 --data " + data));
    try (LocalNode node = LocalNode.start(data.getParent(), PlacedNamespace.CATALOG)) {
      LocalCluster.await(
          "the instance of the saved namespace",
          () -> node.get("/api/v1/instances", "Namespace", "whole").body().contains("completed"));
      assertEquals(503, node.get("/api/v1/instances", "Namespace", "gone").statusCode());
    }
  }

  private static void assertSays(String text, String output) {
    assertTrue(output.contains(text), output);
  }

  private void awaitOutput(String text, String command) {
    LocalCluster.await(
        text,
        () -> {
          Console console = new Console();
          var _ = console.run(command + " --url " + cluster.node(0).node().url());
          return (console.out() + console.err()).contains(text);
        });
  }

  private String succeed(String command) throws Exception {
    return run(false, command);
  }

  private String refusal(String command) throws Exception {
    return run(true, command);
  }

  private String run(boolean fails, String command) throws Exception {
    Console console = new Console();
    int exit = console.run(command + " --url " + cluster.node(0).node().url());
    assertEquals(fails, exit != 0, console.out() + console.err());
    return console.out() + console.err();
  }
}
