package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.TaskLimit;
import io.distric.protocol.Assignment;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options that decide where and when a task starts. */
final class SchedulingTest {

  private static final String RULE = "rule r { when true run main { host: host, hosts: hosts } }\n";

  private static FleetRig withOptions(String options) {
    return new FleetRig(RULE + "workflow main { task a: t with { " + options + " } }");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RULE
            + "workflow main { task a: t with { locality: require(env: \"prod\", host: input.host)"
            + " } }",
        RULE
            + "workflow main { defaults { locality: require(env: \"prod\", host: input.host) }"
            + " task a: t }",
        RULE
            + "const E = \"prod\" workflow main { task a: t with { locality: require(env: E, host:"
            + " input.host) } }",
        RULE
            + "workflow main { foreach l: h in input.hosts { task a: t with { locality:"
            + " require(env: \"prod\", host: h.name) } } }",
        "rule r { when true run main with { locality: require(env: \"prod\", host: host) } }"
            + " workflow main { defaults { locality: require(a: \"b\") } task a: t }",
        "rule r { when true run main { host: host } with { locality: prefer(a: \"b\") } } workflow"
            + " main { task a: t with { locality: require(env: \"prod\", host: input.host) } }"
      })
  void shouldComputeLabelsAndFailWithoutAValue(String text) {
    // given
    FleetRig fleet = new FleetRig(text);
    fleet.offer("w/1", 100, "t");

    // when
    fleet.send("{'host':'web3','hosts':[{'name':'web3'}]}");
    fleet.send("{'hosts':[{}]}");
    fleet.send("{'host':'','hosts':[{'name':''}]}");

    // then
    assertEquals(List.of("t require(env: \"prod\",host: \"web3\")"), fleet.demands());
    assertEquals(List.of(), fleet.assigned);
    assertTrue(fleet.error().startsWith("option_invalid: "), fleet::error);
    assertTrue(fleet.error().contains("the label 'host'"), fleet::error);
  }

  @Test
  void shouldLeaveOutAPreferredLabelWithoutAValue() {
    // given
    FleetRig fleet = withOptions("locality: prefer(host: input.host)");
    fleet.offer("w/1", 100, "t");

    // when
    fleet.send("{'host':7}");
    fleet.send("{}");

    // then
    assertEquals(List.of("t prefer(host: \"7\")"), fleet.demands());
    assertEquals(1, fleet.assigned.size());
  }

  @Test
  void shouldWaitForTheStepThatALabelReads() {
    // given
    FleetRig fleet =
        new FleetRig(
            RULE
                + "workflow main { task pick: t  task a: t with { locality: require(host:"
                + " pick.result.host) } }");
    fleet.offer("w/1", 100, "t");
    fleet.send("{}");

    // when
    fleet.complete(fleet.last(), "{'host':'db'}");

    // then
    assertEquals(List.of("t require(host: \"db\")"), fleet.demands());
  }

  @Test
  void shouldFollowTheLabelsOfOpenInstancesAfterAnUpgradeAndThenRenewTheirPlan() {
    // given
    FleetRig fleet =
        new FleetRig(
            RULE + "workflow main { task a: t with { locality: require(host: input.host) } }", 8);
    fleet.offer("w/1", 0);
    fleet.send("{'host':'db'}");
    fleet.apply(new Command.RaiseLevel(9));

    // when
    fleet.offer("w/1", 100, "t");
    List<String> anywhere = fleet.advance(1);
    fleet.offer("w/1", 100, "t require(host: \"db\")");
    List<String> there = fleet.advance(1);
    fleet.complete(fleet.last(), "{}");

    // then
    assertEquals(List.of(), anywhere);
    assertEquals(List.of("a"), there);
    assertEquals(0, fleet.rig.engine.gauges().definitions());
  }

  @Test
  void shouldComputeTheOptionsOfTheNewVersionAfterAMove() {
    // given
    FleetRig fleet = withOptions("locality: require(host: input.host)");
    fleet.offer("w/1", 100, "t");
    UUID id = fleet.send("{'host':'db'}");

    // when
    fleet.apply(
        new Command.MoveInstance(
            id,
            2,
            fleet.starts.world.nextVersion(
                "workflow main { task a: t with { locality: require(zone: input.host) } }")));
    fleet.advance(0);

    // then
    assertEquals(List.of("t require(zone: \"db\")"), fleet.demands());
  }

  @Test
  void shouldFailAnAttemptThatDoesNotStartAndUndoNothing() {
    // given
    FleetRig fleet =
        new FleetRig(
            RULE
                +
"""
workflow main {
  task a: t with { start_timeout: 2m, retry: { attempts: 2, backoff: fixed(0s) } } undo { task u: back }
  on failure { compensate }
}
""");
    fleet.offer("w/1", 100, "back");
    fleet.send("{}");

    // when
    fleet.advance(120_000);
    fleet.advance(119_999);
    int early = fleet.finished.size();
    fleet.advance(1);

    // then
    assertEquals(0, early);
    assertTrue(fleet.error().startsWith("not_started: "), fleet::error);
    assertEquals(List.of(), fleet.assigned);
  }

  @Test
  void shouldNotLimitAPauseOrARunningAttemptByTheStartTimeout() {
    // given
    FleetRig fleet = withOptions("start_timeout: 2s");
    Pause.Target type = new Pause.Target(Pause.Kind.TASK_TYPE, "t");
    fleet.offer("w/1", 0);
    fleet.send("{}");
    fleet.apply(new Command.PauseWork(type, "", "ann"));

    // when
    fleet.advance(60_000);
    fleet.apply(new Command.ResumeWork(type));
    fleet.offer("w/1", 1);
    List<String> started = fleet.advance(1999);
    fleet.advance(60_000);

    // then
    assertEquals(List.of("a"), started);
    assertEquals(List.of(), fleet.finished);
  }

  @Test
  void shouldLimitAKeyAcrossWorkflowsAndTypes() {
    // given
    FleetRig fleet =
        new FleetRig(
"""
rule clean { when job == "clean" run main { host: host } }
rule patch { when job == "patch" run patch with { concurrency: { key: "host/${host}", max: 1 } } }
workflow main { task clean: c with { concurrency: { key: "host/${input.host}", max: 1 } } }
workflow patch { task patch: p }
""");
    fleet.send("{'job':'clean','host':'a'}");
    UUID waiting = fleet.send("{'job':'patch','host':'a'}");
    fleet.send("{'job':'patch','host':'b'}");

    // when
    int running = fleet.assigned.size();
    int ready = fleet.rig.engine.gauges().readyTasks();
    String reason = fleet.waitingFor(waiting, "patch");
    fleet.complete(fleet.assigned.getFirst(), "{}");
    fleet.send("{'job':'patch'}");

    // then
    assertEquals(List.of(2, 0), List.of(running, ready));
    assertEquals(
        "its turn: the limit of 1 running tasks with its concurrency key is reached", reason);
    assertEquals(waiting, fleet.last().instance());
    assertTrue(fleet.last().exclusive());
    assertTrue(fleet.error().startsWith("option_invalid: the option 'concurrency'"), fleet::error);
  }

  @Test
  void shouldNotLetATaskWithoutAWorkerBlockItsKey() {
    // given
    FleetRig fleet =
        withOptions("locality: require(host: input.host), concurrency: { key: \"db\", max: 1 }");
    fleet.offer("w/1", 100, "t require(host: \"up\")");

    // when
    fleet.send("{'host':'down'}");
    UUID up = fleet.send("{'host':'up'}");

    // then
    assertEquals(up, fleet.last().instance());
  }

  @Test
  void shouldShareSlotsBetweenValues() {
    // given
    FleetRig fleet = withOptions("fair: input.host");
    fleet.offer("w/1", 0);
    for (int i = 0; i < 40; i++) {
      fleet.send("{'host':'big'}");
    }
    List<UUID> small =
        IntStream.range(0, 20).mapToObj(i -> fleet.send("{'host':" + i + "}")).toList();

    // when
    fleet.offer("w/1", 21);
    fleet.advance(1);

    // then
    assertTrue(fleet.assigned.stream().map(Assignment::instance).toList().containsAll(small));
  }

  @Test
  void shouldCountOnlyTheTasksThatAFurtherWorkerCouldStart() {
    // given
    FleetRig fleet = withOptions("concurrency: { key: input.host, max: 2 }");
    fleet.offer("w/1", 0);
    for (int i = 0; i < 10; i++) {
      fleet.send("{'host':" + i % 2 + "}");
    }

    // when
    Map<TaskDemand, Integer> byKeys = fleet.rig.engine.gauges().demands().startable();
    fleet.apply(new Command.LimitTasks("t", new TaskLimit(0, 1, 3), 1));

    // then
    assertEquals(Map.of(new TaskDemand("t", null), 4), byKeys);
    assertEquals(
        Map.of(new TaskDemand("t", null), 3), fleet.rig.engine.gauges().demands().startable());
  }
}
