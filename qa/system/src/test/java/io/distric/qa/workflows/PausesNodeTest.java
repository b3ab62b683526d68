package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.Pauses;
import io.distric.client.ProblemException;
import io.distric.client.RunOptions;
import io.distric.client.model.Instance;
import io.distric.client.model.Pause;
import io.distric.client.model.Receipt;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses, limits of connections and runs of schedules, on a node with two partitions. */
final class PausesNodeTest {

  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String CATALOG =
      """
      workflows:
        - {id: greet, tasks: [{id: look, task: core.echo, params: {day: {expr: input.day}}}]}
      schedules:
        - {id: monthly, cron: "0 2 L 2 0", workflow: greet, params: {day: {expr: day}}, zone: America/New_York, days: both, missed: once}
      """;

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAPauseInAllPartitionsAfterARestartOrARestore(boolean restores) throws Exception {
    // given
    List<String> ids = new ArrayList<>();
    try (LocalNode node = start()) {
      assertEquals("paused workflow 'greet'", run(node, "pause workflow greet --reason repair"));
      for (int i = 0; i < 8; i++) {
        ids.add(client(node).run("greet", Map.of("day", "x"), RunOptions.NONE.key("k" + i)).id());
      }
      run(node, "pause instance " + ids.getFirst());
      run(node, "backup create " + dir.resolve("paused.backup"));
    }
    if (restores) {
      String restore = "backup restore " + dir.resolve("paused.backup") + " --data ";
      dir = Files.createDirectories(dir.resolve("new"));
      assertEquals(0, new Console().run(restore + dir.resolve("data")));
    }

    try (LocalNode node = start().release()) {
      Client client = client(node);
      for (String id : ids) {
        assertTrue(client.instance(id).get().paused().orElseThrow().isStopped());
      }
      assertEquals("paused", client.instance(ids.getLast()).get().reason().orElseThrow().kind());
      String doctor = run(node, "doctor");
      assertTrue(doctor.matches("(?s).*workflow 'greet' was paused by .*: repair.*"), doctor);
      assertTrue(doctor.contains("8 workflow instances wait"), doctor);
      assertTrue(node.get("/metrics").body().contains("distric_pauses{partition=\"1\"} 1"));
      assertEquals(
          List.of("greet", ids.getFirst()),
          client.pauses().list().pageSize(1).stream().map(Pause::name).toList());

      // when
      List<String> warnings = client.instance(ids.getFirst()).resume().warnings();
      run(node, "resume workflow greet");

      // then
      assertEquals(
          List.of("the instance still waits for the end of the pause of workflow 'greet'"),
          warnings);
      ids.forEach(id -> assertEquals(Status.COMPLETED, client.instance(id).await(WAIT).status()));
      assertEquals(List.of(), client.pauses().list().toList());
      assertTrue(
          node.get("/api/v1/audit").body().contains("pause workflow greet (reason 'repair')"));
    }
  }

  @Test
  void shouldRunAScheduleForAPastTime() throws Exception {
    try (LocalNode node = start()) {
      // given
      Client client = client(node);
      String command =
          "schedule run monthly --idempotency-key k --planned-at 2020-02-29T09:00:00+01:00";

      // when
      String id = run(node, command).strip();

      // then
      assertTrue(String.valueOf(client.instance(id).await(WAIT).input()).contains("2020-02-29"));
      assertEquals(id, run(node, command).strip());
      String ofDay = run(node, "schedule run monthly --planned-at 2021-02-28").strip();
      assertTrue(String.valueOf(client.instance(ofDay).await(WAIT).input()).contains("2021-02-28"));
      assertTrue(run(node, "instance list --created-from 24h").contains(ofDay));
      assertFalse(run(node, "instance list --created-before 2021-02-28").contains(ofDay));
      assertThrows(
          ProblemException.class,
          () -> client.instances().runSchedule("monthly", "k", Instant.EPOCH));
      assertThrows(
          ProblemException.class,
          () -> client.instances().runSchedule("monthly", null, Instant.now().plus(WAIT)));
      assertEquals(0, client.catalog().schedules().get("monthly").skippedRuns());
    }
  }

  @Test
  void shouldReportMisspeltNamesAndRunAPausedSchedule() throws Exception {
    try (LocalNode node = start()) {
      // given
      Client client = client(node);
      Pauses pauses = client.pauses();
      pauses.pause(Pauses.Kind.SCHEDULE, "monthly", null);

      // when
      Receipt first = client.instances().runSchedule("monthly", "once");
      Receipt again = client.instances().runSchedule("monthly", "once");
      Exception unknown =
          assertThrows(
              ProblemException.class, () -> pauses.pause(Pauses.Kind.WORKFLOW, "gret", null));
      Pause type = pauses.pause(Pauses.Kind.TASK_TYPE, "core.ecko", null);

      // then
      assertEquals(first.instances(), again.instances());
      Instance instance = client.instance(first.instances().getFirst()).await(WAIT);
      assertEquals("schedule:monthly", instance.ruleId());
      assertTrue(
          String.valueOf(instance.input()).matches(".*\\d{4}-\\d\\d-\\d\\d.*"), instance::toString);
      assertTrue(run(node, "schedule list").matches("(?s).*monthly .* greet .* true"));
      assertTrue(String.valueOf(unknown.getMessage()).contains("did you mean 'greet'?"));
      assertTrue(type.warnings().getFirst().endsWith("did you mean 'core.echo'?"));
      assertThrows(ProblemException.class, () -> pauses.resume(Pauses.Kind.WORKFLOW, "greet"));
      assertThrows(
          ProblemException.class,
          () -> pauses.pause(Pauses.Kind.WORKFLOW, "greet", "x".repeat(501)));
    }
  }

  @Test
  void shouldApplyTheRateOfAConnectionUntilTheCatalogDropsIt() throws Exception {
    try (LocalNode node = start()) {
      // given
      Client client = client(node);
      String catalog =
          """
          connection self { url "%s"  %s }
          workflow call { task get: http.get { connection: "self", path: "/health/live" } }
          """;
      apply(node, catalog.formatted(node.node().url(), "rate 2/24h  running 2"));
      RunOptions samePartition = RunOptions.NONE.key("k");
      client.run("call", Map.of(), samePartition).await(WAIT);

      // when
      InstanceHandle second = client.run("call", Map.of(), samePartition);
      String why = run(node, "instance why " + second.id());
      apply(node, catalog.formatted(node.node().url(), ""));

      // then
      assertTrue(why.contains("for tasks of the connection 'self' is reached"), why);
      assertTrue(second.await(WAIT).completedAt().isPresent());
    }
  }

  @Test
  @Tag("all")
  void shouldPauseAndRunASchedulePastAChangeOfTheLeader() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "coordinate.partitions", "2")) {
      // given
      cluster.awaitNewestLevel();
      List<String> ids = new ArrayList<>();
      client(cluster.nodes().getFirst()).pauses().pause(Pauses.Kind.TASK_TYPE, "core.echo", null);
      for (LocalNode node : cluster.nodes()) {
        ids.addAll(client(node).instances().runSchedule("monthly", null).instances());
      }

      // when
      cluster.stop(cluster.leader());
      Client client = client(cluster.nodes().getFirst());
      ids.add(client.run("greet", Map.of("day", "x")).id());
      for (String id : ids) {
        LocalCluster.await("it waits", () -> client.instance(id).get().paused().isPresent());
      }
      client.pauses().resume(Pauses.Kind.TASK_TYPE, "core.echo");

      // then
      ids.forEach(id -> assertEquals(Status.COMPLETED, client.instance(id).await(WAIT).status()));
    }
  }

  private LocalNode start() throws Exception {
    return LocalNode.start(dir, CATALOG, "coordinate.partitions", "2");
  }

  private void apply(LocalNode node, String catalog) throws IOException {
    run(node, "apply -f " + Files.writeString(dir.resolve("calls.distric"), catalog));
  }

  private static Client client(LocalNode node) {
    return Client.builder().url(node.node().url()).build();
  }

  private static String run(LocalNode node, String command) {
    Console console = new Console();
    assertEquals(
        0,
        console.run(command + " --url " + node.node().url()),
        () -> console.out() + console.err());
    return console.out().strip();
  }
}
