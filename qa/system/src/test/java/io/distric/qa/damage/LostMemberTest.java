package io.distric.qa.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.random.Seed;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class LostMemberTest {

  private final Console console = new Console();

  @Test
  void shouldKeepTheDataOfALostMemberAndLetItsMachineJoinWithAnEmptyFolder(@TempDir Path dir)
      throws Exception {
    // given: the only complete copy of the catalog is on n2, which is named as lost
    Sample sample = Sample.create(dir, 3, Seed.random());
    try (Coordinators nodes = sample.nodes()) {
      acceptLoss(nodes);
      sample.home().assertWorks(nodes.node(0));
      String target = " --data %s --url %s".formatted(nodes.data(0), nodes.url(0));
      assertEquals(0, console.run("cluster remove n2" + target), console::err);
      assertNotEquals(0, console.run("cluster remove n7" + target), console::out);
      console.run("doctor" + target);
      assertTrue(console.out().contains("the cluster has 2 coordinators"), console::out);
      assertFalse(console.out().matches("(?s).*start (it|them).*"), console::out);
      nodes.stop(0);
      nodes.stop(1);
      nodes.start(0);
      nodes.start(1);
      sample.home().assertWorks(nodes.node(1));
      List<Map<Path, Long>> before = logs(nodes.data(2));

      // when
      nodes.start(2);

      // then
      String why = assertThrows(IOException.class, () -> nodes.node(2)).getMessage();
      assertTrue(why.contains("named this coordinator as lost"), why);
      nodes.stop(2);
      assertEquals(before, logs(nodes.data(2)));
      Files.move(nodes.data(2), dir.resolve("kept"));
      nodes.start(2);
      sample.home().assertWorks(nodes.node(2));
      // The command has revoked all keys.
      Eventually.assertNone(
          () ->
              sample.team().wrongState(nodes.node(2)).stream()
                  .filter(it -> !it.startsWith("key "))
                  .toList());
      LocalCluster.await(
          "the end of the entry", () -> Files.notExists(nodes.data(0).resolve("lost-members")));
      nodes.stop(2);
      nodes.start(2);
      sample.home().assertWorks(nodes.node(2));
    }
  }

  private void acceptLoss(Coordinators nodes) throws Exception {
    for (int n = 0; n < 2; n++) {
      Files.delete(Folders.openSegment(nodes.data(n), "catalog"));
      nodes.start(n);
    }
    String command =
        "data accept-loss --confirm --data %s --url %s".formatted(nodes.data(0), nodes.url(0));
    Eventually.assertNone(
        () ->
            console.run(command) == 5 && console.err().contains("--lost n2")
                ? List.of()
                : List.of(console.out() + console.err()));
    assertEquals(0, console.run(command + " --lost n2 --keep-keys none"), console::err);
  }

  private static List<Map<Path, Long>> logs(Path data) throws IOException {
    return List.of(
        Folders.content(data.resolve("raft")),
        Folders.content(data.resolve("marks")),
        Folders.content(data.resolve("namespaces")));
  }
}
