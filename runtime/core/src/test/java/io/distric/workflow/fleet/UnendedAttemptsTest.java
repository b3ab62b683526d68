package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaskLimit;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an attempt counts until it has really ended. */
final class UnendedAttemptsTest {

  private static final String RETRY = "timeout: 3s, retry: { attempts: 3, backoff: fixed(0s) }";
  private static final String PAYMENT =
"""
rule r { when true run main }
workflow main {
  task charge: t with { timeout: 3s } undo { task refund: back }
  on failure { compensate }
}
""";

  private static FleetRig withOptions(String options) {
    return new FleetRig(
        "rule r { when true run main } workflow main { task a: t with { " + options + " } }");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exclusive: true", "concurrency: { key: 1, max: 1 }", "priority: 1"})
  void shouldStartTheNextAttemptOnlyAfterTheEndOfTheLast(String option) {
    // given
    FleetRig fleet = withOptions(RETRY + ", " + option);
    if (option.startsWith("priority")) {
      fleet.apply(new Command.LimitTasks("t", new TaskLimit(0, 1, 1), 1));
    }
    UUID id = fleet.send("{}");

    // when
    fleet.advance(3000);
    fleet.advance(3_600_000);
    String reason = fleet.waitingFor(id, "a");

    // then
    assertEquals(1, fleet.assigned.size());
    assertTrue(reason.contains("attempt 1 of task " + fleet.last().task()), reason);
    assertEquals(List.of("a"), fleet.confirm(fleet.last()));
  }

  @Test
  void shouldGoOnAtOnceWithoutALimitOrWithAnOlderWorker() {
    // given
    FleetRig unlimited = withOptions(RETRY);
    FleetRig older = withOptions(RETRY + ", concurrency: { key: 1, max: 1 }");
    older.rig.reservations = List.of(EngineRig.WORKER);

    // when
    unlimited.send("{}");
    older.send("{}");

    // then
    assertEquals(List.of("a"), unlimited.advance(3000));
    assertEquals(List.of("a"), older.advance(3000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "cancel now", "timeout", "release"})
  void shouldKeepTheKeyAfterEachWayOfGivingUp(String way) {
    // given
    FleetRig fleet = withOptions("concurrency: { key: 1, max: 1 }");
    UUID first = fleet.send("{}");
    fleet.send("{}");
    Assignment task = fleet.last();

    // when
    Applied applied =
        fleet.apply(
            switch (way) {
              case "cancel" -> new Command.CancelInstance(first, "flapping");
              case "cancel now" ->
                  new Command.CancelInstance(first, "at once", true, Requester.UNKNOWN);
              case "timeout" -> new Command.FailTask(task.task(), 1, "timeout", "too slow", false);
              default -> new Command.ReleaseTask(task.task(), 1);
            });

    // then
    assertEquals(List.of(), applied.assignments());
    assertEquals(
        new Applied.Awaited("w/1", new AttemptId(task.task(), 1)), applied.awaited().getFirst());
    assertEquals(Set.of("w/1"), fleet.rig.engine.gauges().runningSessions());
    assertEquals(List.of("a"), fleet.confirm(task));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheKeyUntilALostWorkerMustHaveStopped(boolean wasCancelled) {
    // given
    FleetRig fleet = withOptions("concurrency: { key: 1, max: 1 }");
    UUID first = fleet.send("{}");
    fleet.send("{}");
    fleet.apply(wasCancelled ? new Command.CancelInstance(first, "") : new Command.Advance());

    // when
    fleet.offer("w/2", 100);
    fleet.apply(new Command.LoseWorkers(List.of("w/1"), FleetRig.LEASE));

    // then
    assertEquals(fleet.rig.now + 12_000, fleet.rig.engine.gauges().nextTimer());
    assertEquals(List.of(), fleet.advance(11_999));
    assertEquals(List.of("a"), fleet.advance(1));
  }

  @Test
  void shouldUndoAfterTheEndOfTheAttempt() {
    // given
    FleetRig fleet = new FleetRig(PAYMENT);
    fleet.send("{}");

    // then
    assertEquals(List.of(), fleet.advance(3000));
    assertEquals(List.of("refund"), fleet.confirm(fleet.last()));
  }

  @Test
  void shouldUndoACancelledRequestOnlyAfterItsTimeLimit() {
    // given
    FleetRig fleet =
        new FleetRig(
            """
            rule r { when true run main }
            workflow main {
              task charge: http.post { url: "https://a.example" } with { timeout: 60s } undo { task refund: back }
              task mail: t
            }
            """);
    UUID id = fleet.send("{}");
    Applied failed =
        fleet.apply(new Command.FailTask(fleet.last().task(), 1, "bounced", "no", false));

    // when
    fleet.apply(new Command.RetryInstance(id, new Retry.UndoOnly()));

    // then
    assertEquals(List.of(), failed.awaited());
    assertEquals(List.of(), fleet.advance(59_999));
    assertTrue(fleet.waitingFor(id, "refund").contains("whose request can take until"));
    assertEquals(List.of("refund"), fleet.advance(1));
  }

  @Test
  void shouldUndoAHangingAttemptAfterItsTimeLimitAndALease() {
    // given
    FleetRig fleet = new FleetRig(PAYMENT);
    fleet.send("{}");
    fleet.advance(3000);

    // then
    assertEquals(List.of(), fleet.advance(12_999));
    assertEquals(List.of("refund"), fleet.advance(1));
    assertEquals(1, fleet.rig.engine.gauges().unended().values().size());
  }

  @Test
  void shouldKeepAnExclusiveTaskInALoopFromARetryByAnOperator() {
    // given
    FleetRig fleet =
        new FleetRig(
"""
rule r { when true run main }
workflow main { foreach l: n in [1] { task a: t with { exclusive: true, timeout: 3s } } }
""");
    UUID id = fleet.send("{}");
    fleet.advance(3000);

    // when
    fleet.apply(new Command.RetryInstance(id, Retry.from("l")));

    // then
    assertEquals(List.of(), fleet.advance(60_000));
    assertEquals(1, fleet.confirm(fleet.last()).size());
  }

  @Test
  void shouldNotLetTheStartTimeoutFailAnUndoThatWaitsForItsAttempt() {
    // given
    FleetRig fleet =
        new FleetRig(PAYMENT.replace("main {", "main { defaults { start_timeout: 1s }"));
    fleet.send("{}");
    fleet.advance(3000);

    // then
    assertEquals(List.of("refund"), fleet.advance(13_000));
  }
}
