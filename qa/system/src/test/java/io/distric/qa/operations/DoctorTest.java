package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.diagnosis.Metrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code distric doctor} with a node. */
final class DoctorTest {

  private static final String CATALOG =
      """
      rules: [{id: greet, actions: [{workflow: greet}]}]
      workflows: [{id: greet, tasks: [{id: look, task: core.noop}]}]
      """;

  @TempDir private Path dir;

  @Test
  void shouldFindTasksWithoutAWorker() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.capacity", "0")) {
      // given
      Console healthy = new Console();
      int before = healthy.run("doctor --url " + node.node().url());

      // when
      node.send("{}");

      // then
      HeldCalls.await(() -> findsTasksWithoutAWorker(node));
      assertEquals("No problems found.", healthy.out().strip());
      assertEquals(0, before);
      String findings = node.get("/api/v1/cluster/findings").body();
      assertTrue(findings.contains("1 tasks of type core.noop wait"), findings);
    }
  }

  @Test
  void shouldMeasureTheWaitOfATaskAcrossARestart() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.capacity", "0")) {
      node.send("{}");
      HeldCalls.await(() -> longestWait(node) >= 2);
    }

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.capacity", "0")) {
      HeldCalls.await(() -> longestWait(node) >= 0);

      // then
      assertTrue(longestWait(node) >= 2);
    }
  }

  @Test
  void shouldCheckTheListForProduction() throws Exception {
    String plugins = Files.createDirectory(dir.resolve("plugins")).toString();
    String[] settings = {
      "catalog.mvel", "true", "execute.pluginsDir", plugins, "execute.commandsDir", plugins
    };
    try (LocalNode node = LocalNode.start(dir, CATALOG, settings)) {
      // given
      String url = " --url " + node.node().url();
      assertEquals(0, new Console().run("token create root --role admin" + url));
      assertEquals(0, new Console().run("token create boss --role admin --days 9" + url));
      assertEquals(0, new Console().run("token create both --role worker --role viewer" + url));
      Console console = new Console();

      // when
      int code = console.run("doctor --production" + url);

      // then
      String out = console.out();
      assertEquals(1, code, out);
      assertTrue(out.matches("(?s)problem .* accepts requests without a key.*"), out);
      assertTrue(out.contains("runs MVEL code of authors"), out);
      assertTrue(out.contains("writes no scheduled backups"), out);
      assertTrue(out.matches("(?s).*admin never expire: \\w+ \\(root\\)\\R.*"), out);
      assertTrue(out.matches("(?s).*read these keys: \\w+ \\(both\\)\\R.*"), out);
      assertTrue(out.matches("(?s).*keys have no scope: \\w+ \\(both\\)\\R.*"), out);
      assertTrue(out.contains("run 'distric approval on'"), out);
    }
  }

  private static boolean findsTasksWithoutAWorker(LocalNode node) {
    Console console = new Console();
    return console.run("doctor --url " + node.node().url()) == 1
        && console.out().contains("1 tasks of type core.noop wait, but no worker offers this type");
  }

  /** Returns the seconds of the oldest task; -1: the metric has no row. */
  private static double longestWait(LocalNode node) {
    Map<String, String> labels = Map.of("type", "core.noop", "limited", "false");
    return Metrics.parse(assertDoesNotThrow(() -> node.get("/metrics")).body()).samples().stream()
        .filter(
            it -> it.name().equals("distric_tasks_waiting_seconds") && it.labels().equals(labels))
        .mapToDouble(Metrics.Sample::value)
        .max()
        .orElse(-1);
  }
}
