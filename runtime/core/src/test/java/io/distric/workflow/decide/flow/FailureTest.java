package io.distric.workflow.decide.flow;

import static io.distric.workflow.EngineRig.events;
import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.EngineRig.text;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.FlowSketch;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TaskSketch;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how an instance ends after a failed task, a cancellation or its deadline. */
final class FailureTest {

  @Test
  void shouldCancelTasksThatRunDuringAFailure() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b"), task("c").after("a", "b")));
    Applied started = rig.start("f", "{}");

    // when
    Applied failed = rig.fail(EngineRig.of(started, "a"), "broken", false);
    Applied late = rig.complete(EngineRig.of(started, "b"), "{}");

    // then
    assertEquals(List.of(EngineRig.of(started, "b").task()), failed.cancellations());
    InstanceRecord record = finished(failed);
    assertEquals(Status.FAILED, record.status());
    assertEquals("broken", record.error().code());
    assertEquals(
        List.of(Status.FAILED, Status.CANCELLED, Status.CANCELLED),
        record.tasks().stream().map(t -> t.status()).toList());
    assertEquals(Outcome.Reason.NOT_FOUND, EngineRig.refusal(late));
    assertEquals(0, rig.engine.gauges().runningTasks());
  }

  @Test
  void shouldCreateAFailedInstanceIfTheWorkflowIsMissing() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a")));
    Command.AcceptMessage known = EngineRig.message("m", "f", "{}", Options.NONE);
    Command.Run missing =
        new Command.Run(
            "rule",
            "nowhere",
            Command.Run.NO_VERSION,
            new byte[0],
            Options.NONE,
            TaggedFields.NONE);
    List<Command.Run> runs = List.of(missing, known.runs().getFirst());

    // when
    Applied applied = rig.apply(EngineRig.message("client", "m", runs, List.of()));

    // then
    InstanceRecord record = finished(applied);
    assertEquals(Status.FAILED, record.status());
    assertEquals("nowhere", record.workflow());
    assertEquals("workflow_missing", record.error().code());
    assertEquals(List.of("accepted", "failed", "started", "a running 1"), events(applied));
    assertEquals(1, rig.engine.gauges().openInstances());
    assertEquals(rig.engine.gauges(), rig.replayed().gauges());
  }

  @Test
  void shouldUndoCompletedTasksInReverseOrder() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied started = rig.start("saga", "{}");
    Applied second = rig.complete(EngineRig.of(started, "a"), "{\"n\":1}");
    rig.complete(only(second), "{\"n\":2}");
    Applied third = rig.complete(EngineRig.of(started, "x"), "{}");

    // when
    Applied failed = rig.fail(only(third), "broken", false);
    Applied undone = rig.complete(only(failed), "{}");
    Applied undoneToo = rig.complete(only(undone), "{}");
    Applied alerted = rig.complete(only(undoneToo), "{}");

    // then
    assertEquals(List.of("c failed 1", "compensating", "undo_b running 1"), events(failed));
    assertEquals("{\"of\":{\"n\":2}}", text(only(failed).input()));
    assertEquals("core.undo", only(failed).type());
    assertEquals("{\"of\":{\"n\":1}}", text(only(undone).input()));
    assertEquals(List.of("alert"), steps(undoneToo));
    assertEquals("{\"why\":\"broken happened\",\"where\":\"c\"}", text(only(undoneToo).input()));
    InstanceRecord record = finished(alerted);
    assertEquals(Status.COMPENSATED, record.status());
    assertEquals("broken", record.error().code());
    assertEquals(
        List.of("a", "b", "x", "c", "undo_a", "undo_b", "alert"),
        record.tasks().stream().map(t -> t.step()).toList());
    assertEquals(List.of("alert completed 1", "compensated"), events(alerted));
  }

  @Test
  void shouldShowTheStatusCompensating() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied started = rig.start("saga", "{}");
    rig.complete(EngineRig.of(started, "a"), "{}");

    // when
    rig.fail(EngineRig.of(started, "x"), "broken", false);

    // then
    InstanceRecord record = EngineRig.open(rig.engine).getFirst();
    assertEquals(Status.COMPENSATING, record.status());
    assertEquals("broken", record.error().code());
  }

  @Test
  void shouldFailIfThereIsNothingToUndo() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied started = rig.start("saga", "{}");

    // when
    Applied failed = rig.fail(EngineRig.of(started, "a"), "broken", false);
    Applied alerted = rig.complete(only(failed), "{}");

    // then
    assertEquals(List.of("alert"), steps(failed));
    assertEquals(Status.FAILED, finished(alerted).status());
  }

  @Test
  void shouldUndoTheOtherTasksAndNameTheOneThatCannotBeUndone() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied failed = failedAtX(rig);

    // when
    Applied stuck = rig.fail(only(failed), "stuck", false);
    InstanceRecord meanwhile = EngineRig.open(rig.engine).getFirst();
    Applied undone = rig.complete(only(stuck), "{}");
    Applied alerted = rig.fail(only(undone), "no_network", false);

    // then
    assertEquals(List.of("undo_b failed 1", "undo_a running 1"), events(stuck));
    assertEquals(Status.COMPENSATING, meanwhile.status());
    assertEquals(Status.FAILED, EngineRig.task(meanwhile, "undo_b").status());
    assertEquals("broken", meanwhile.error().code());
    assertEquals(List.of("alert"), steps(undone));
    assertTrue(text(only(undone).input()).contains("\"where\":\"undo_b\""));
    InstanceRecord record = finished(alerted);
    assertEquals(Status.FAILED, record.status());
    assertEquals(List.of("alert failed 1", "failed"), events(alerted));
    assertEquals("compensation_failed", record.error().code());
    assertEquals(
        "step 'undo_b' could not undo its task: stuck happened; it had failed by: broken happened",
        record.error().message());
    assertEquals("stuck", EngineRig.task(record, "undo_b").error().code());
    assertEquals(Status.COMPLETED, EngineRig.task(record, "undo_a").status());
    assertEquals(rig.engine.gauges(), rig.replayed().gauges());
  }

  @Test
  void shouldReportHowManyTasksCouldNotBeUndone() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied stuck = rig.fail(only(failedAtX(rig)), "stuck", false);

    // when
    Applied stuckToo = rig.fail(only(stuck), "stuck_too", false);
    InstanceRecord record = finished(rig.complete(only(stuckToo), "{}"));

    // then
    assertEquals(Status.FAILED, record.status());
    assertEquals(
        "step 'undo_b' could not undo its task: stuck happened; 1 more could not either; it had"
            + " failed by: broken happened",
        record.error().message());
  }

  /** Logs of earlier releases must have the same result as in those releases. */
  @Test
  void shouldStopAfterAFailedUndoAtLevel1() {
    // given
    EngineRig rig = new EngineRig(saga());
    rig.engine = new PartitionEngine(0, rig.language());
    Applied failed = failedAtX(rig);

    // when
    Applied stuck = rig.fail(only(failed), "stuck", false);
    InstanceRecord record = finished(rig.fail(only(stuck), "no_network", false));

    // then
    assertEquals(List.of("alert"), steps(stuck));
    assertEquals(Status.FAILED, record.status());
    assertEquals("compensation_failed", record.error().code());
    assertEquals("step 'undo_b' could not undo its task: stuck happened", record.error().message());
  }

  @Test
  void shouldKeepItsStatusIfAStepAfterTheFailureFails() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f", task("a").undo("undo_a"), task("b").after("a"))
                .onFailure(
                    true, task("alert"), task("after_alert").after("alert"), task("beside")));
    Applied second = rig.complete(only(rig.start("f", "{}")), "{}");
    Applied failed = rig.fail(only(second), "broken", false);
    Applied undone = rig.complete(only(failed), "{}");

    // when
    rig.fail(EngineRig.of(undone, "alert"), "no_network", false);
    InstanceRecord record = finished(rig.complete(EngineRig.of(undone, "beside"), "{}"));

    // then
    assertEquals(Status.COMPENSATED, record.status());
    assertEquals(Status.FAILED, EngineRig.task(record, "alert").status());
    assertEquals(Status.SKIPPED, EngineRig.task(record, "after_alert").status());
  }

  @Test
  void shouldSkipStepsAfterTheFailureWhosePredecessorFails() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f", task("a"))
                .onFailure(
                    false,
                    task("x"),
                    task("y").after("x"),
                    task("z").after("y"),
                    task("off").when(TaskSketch.equal(path("error.code"), TaskSketch.text("no"))),
                    task("behind_off").after("off")));
    Applied failed = rig.fail(only(rig.start("f", "{}")), "broken", false);

    // when
    Applied noX = rig.fail(EngineRig.of(failed, "x"), "no_network", false);
    InstanceRecord record = finished(rig.complete(EngineRig.of(failed, "behind_off"), "{}"));

    // then
    assertEquals(List.of(), steps(noX));
    assertEquals(Status.SKIPPED, EngineRig.task(record, "y").status());
    assertEquals(Status.SKIPPED, EngineRig.task(record, "z").status());
    assertEquals("step 'x' has failed", EngineRig.task(record, "z").error().message());
  }

  @Test
  void shouldFailAtItsDeadline() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f", task("a").undo("ua"), task("b").after("a")).deadline(2000).onFailure(true));
    Applied started = rig.start("f", "{}");
    rig.complete(only(started), "{}");

    // when
    Applied late = rig.advance(2000);
    InstanceRecord record = finished(rig.complete(only(late), "{}"));

    // then
    assertEquals(EngineRig.START + 300_000, only(started).deadline());
    assertEquals(List.of("compensating", "ua running 1"), events(late));
    assertEquals(1, late.cancellations().size());
    assertEquals(Status.COMPENSATED, record.status());
    assertEquals("deadline", record.error().code());
  }

  @Test
  void shouldEndACancelledInstanceImmediately() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").undo("undo_a"), task("b")));
    Applied started = rig.start("f", "{}");
    UUID instance = EngineRig.instance(started);

    // when
    Applied cancelled = rig.apply(new Command.CancelInstance(instance, "by hand"));
    Applied again = rig.apply(new Command.CancelInstance(instance, "by hand"));

    // then
    assertEquals(2, cancelled.cancellations().size());
    assertEquals(Status.CANCELLED, finished(cancelled).status());
    assertEquals("by hand", finished(cancelled).error().message());
    assertEquals(List.of("cancelled"), events(cancelled));
    assertEquals(Outcome.Reason.NOT_FOUND, EngineRig.refusal(again));
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  /** Logs of earlier releases must have the same result as in those releases. */
  @Test
  void shouldEndAnInstanceThatIsCancelledDuringCompensationAtLevel2() {
    // given
    EngineRig rig = new EngineRig(saga());
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(2));
    Applied failed = failedAtX(rig);
    UUID instance = only(failed).instance();

    // when
    Applied cancelled = rig.apply(new Command.CancelInstance(instance, "by hand"));

    // then
    assertEquals(List.of("cancelled"), events(cancelled));
    assertEquals(List.of(only(failed).task()), cancelled.cancellations());
    InstanceRecord record = finished(cancelled);
    assertEquals(Status.CANCELLED, record.status());
    assertEquals("cancelled", record.error().code());
    assertEquals(
        "by hand; it had failed by: broken happened; these tasks were not undone: a, b",
        record.error().message());
  }

  @Test
  void shouldContinueToUndoTasksAfterACancellation() {
    // given
    EngineRig rig = new EngineRig(saga());
    Applied failed = failedAtX(rig);

    // when
    Applied cancelled = rig.apply(new Command.CancelInstance(only(failed).instance(), "by hand"));
    Applied undone = rig.complete(only(failed), "{}");
    InstanceRecord record = finished(rig.complete(only(undone), "{}"));

    // then
    assertEquals(List.of(), events(cancelled));
    assertEquals(Status.CANCELLED, record.status());
    assertEquals("by hand; it had failed by: broken happened", record.error().message());
  }

  @Test
  void shouldNotStartReadyTasksOfAnInstanceThatHasEnded() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a")));
    rig.reservations = List.of();
    Applied one = rig.start("f", "{}");
    rig.start("f", "{}");
    rig.apply(new Command.CancelInstance(EngineRig.instance(one), "by hand"));

    // when
    rig.reservations = List.of(EngineRig.WORKER);
    Assignment left = only(rig.apply(new Command.Advance()));

    // then
    assertFalse(left.instance().equals(EngineRig.instance(one)));
    assertEquals(0, rig.engine.gauges().readyTasks());
  }

  private static Applied failedAtX(EngineRig rig) {
    Applied started = rig.start("saga", "{}");
    Applied second = rig.complete(EngineRig.of(started, "a"), "{}");
    rig.complete(only(second), "{}");
    return rig.fail(EngineRig.of(started, "x"), "broken", false);
  }

  private static FlowSketch saga() {
    return flow(
            "saga",
            task("a").undo("undo_a"),
            task("b").after("a").undo("undo_b"),
            task("x"),
            task("c").after("b", "x"))
        .onFailure(
            true,
            task("alert").param("why", path("error.message")).param("where", path("error.task")));
  }
}
