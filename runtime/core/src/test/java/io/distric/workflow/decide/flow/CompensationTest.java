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

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that tasks are undone if they may have had an effect. */
final class CompensationTest {

  private final EngineRig rig =
      new EngineRig(
          flow("trip", task("hotel").timeout(5000).undo("leave", path("input.ref")), task("flight"))
              .onFailure(true),
          flow("by_result", task("hotel").timeout(5000).undo("leave"), task("flight"))
              .onFailure(true, task("alert")),
          flow("short", task("hotel").timeout(5000).undo("leave", path("input.ref")))
              .deadline(1000)
              .onFailure(true),
          flow("twice", task("hotel").retry(2, 1000, 0).undo("leave", path("input.ref")))
              .onFailure(true),
          flow("again", task("hotel").retry(2, 60_000, 0).undo("leave"), task("flight"))
              .onFailure(true));

  private Applied start(String workflow) {
    return rig.start(workflow, "{\"ref\":\"r1\"}");
  }

  @Test
  void shouldUndoATaskThatWasRunningWhenAnotherFailed() {
    // given
    Applied started = start("by_result");

    // when
    Applied failed = rig.fail(EngineRig.of(started, "flight"), "full", false);
    InstanceRecord meanwhile = EngineRig.open(rig.engine).getFirst();
    Applied booked = rig.complete(EngineRig.of(started, "hotel"), "{\"id\":7}");
    Applied undone = rig.complete(only(booked), "{}");

    // then
    assertEquals(List.of(), failed.cancellations());
    assertEquals(List.of("flight failed 1", "compensating"), events(failed));
    assertEquals(Status.COMPENSATING, meanwhile.status());
    assertEquals(List.of("leave"), steps(booked));
    assertEquals("{\"of\":{\"id\":7}}", text(only(booked).input()));
    assertEquals(Status.COMPENSATED, finished(rig.complete(only(undone), "{}")).status());
  }

  @Test
  void shouldUndoARunningTaskWithoutAResultAfterItsTimeLimit() {
    // given
    Applied started = start("trip");
    rig.fail(EngineRig.of(started, "flight"), "full", false);

    // when
    Applied early = rig.advance(4999);
    Applied late = rig.advance(1);

    // then
    assertEquals(List.of(), events(early));
    assertEquals(List.of(EngineRig.of(started, "hotel").task()), late.cancellations());
    assertEquals("{\"of\":\"r1\"}", text(only(late).input()));
    assertEquals(Status.COMPENSATED, finished(rig.complete(only(late), "{}")).status());
  }

  @Test
  void shouldNotUndoARunningTaskThatReportsAnError() {
    // given
    Applied started = start("trip");
    rig.fail(EngineRig.of(started, "flight"), "full", false);

    // when
    Applied refused = rig.fail(EngineRig.of(started, "hotel"), "full", true);

    // then
    assertEquals(List.of("hotel failed 1", "failed"), events(refused));
    assertEquals("full happened", finished(refused).error().message());
  }

  @ParameterizedTest
  @CsvSource({
    "timeout, timeout, true",
    "io_error, connection_lost, true",
    "result_too_large, result_too_large, true",
    "http_4xx, effect_unknown, true",
    "io_error, io_error, false",
    "timeout, connect_timeout, false",
    "http_5xx, http_503, false"
  })
  void shouldUndoTheFailedTaskItselfIfItMayHaveWorked(String code, String exact, boolean undone) {
    // given
    Assignment hotel = EngineRig.of(start("trip"), "hotel");

    // when
    Applied failed =
        rig.apply(
            new Command.FailTask(hotel.task(), hotel.attempt(), code, exact, "no", false, 0, ""));

    // then
    assertEquals(undone ? List.of("leave") : List.of(), steps(failed));
    assertEquals(undone ? 0 : 1, failed.finished().size());
  }

  @ParameterizedTest
  @CsvSource({"5, false", "6, true"})
  void shouldUndoATaskWhoseEarlierAttemptMayHaveWorked(int level, boolean undone) {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));
    rig.fail(only(start("twice")), "timeout", true);

    // when
    Applied failed = rig.fail(only(rig.advance(2000)), "connect_failed", true);

    // then
    assertEquals(undone ? List.of("leave") : List.of(), steps(failed));
  }

  @Test
  void shouldNotKnowTheCodeEffectUnknownAtLevel5() {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(5));
    Assignment hotel = EngineRig.of(start("trip"), "hotel");

    // then
    assertEquals(List.of(), steps(rig.fail(hotel, "effect_unknown", false)));
  }

  @Test
  void shouldReportATaskThatCannotBeUndoneWithoutItsResult() {
    // given
    Applied started = start("by_result");
    rig.fail(EngineRig.of(started, "flight"), "full", false);

    // when
    Applied late = rig.advance(5000);
    InstanceRecord record = finished(rig.complete(only(late), "{}"));

    // then
    assertEquals(List.of("alert"), steps(late));
    assertEquals(Status.FAILED, record.status());
    assertEquals("compensation_failed", record.error().code());
    assertEquals(
        "step 'leave' could not undo its task: task 'hotel' ended without a result, which its undo"
            + " needs, but its effect may remain; check it and undo it by hand; it had failed by:"
            + " full happened",
        record.error().message());
    assertEquals(0, EngineRig.task(record, "leave").attempt());
  }

  @Test
  void shouldUndoATaskThatWaitsForARetryAfterATimeout() {
    // given
    Applied started = start("again");
    rig.fail(EngineRig.of(started, "hotel"), "timeout", true);

    // when
    Applied failed = rig.fail(EngineRig.of(started, "flight"), "full", false);

    // then
    assertEquals("compensation_failed", finished(failed).error().code());
  }

  @Test
  void shouldNotRepeatATaskThatLosesItsWorkerAfterAnotherHasFailed() {
    // given
    Applied started = start("trip");
    rig.fail(EngineRig.of(started, "flight"), "full", false);

    // when
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1"), 0));

    // then
    assertEquals(List.of("hotel failed 1", "leave running 1"), events(lost));
  }

  @Test
  void shouldNotUndoATaskThatNoWorkerStarted() {
    // given
    Applied started = start("trip");
    rig.fail(EngineRig.of(started, "flight"), "full", false);

    // when
    Assignment hotel = EngineRig.of(started, "hotel");
    Applied released = rig.apply(new Command.ReleaseTask(hotel.task(), hotel.attempt()));

    // then
    assertEquals(Status.FAILED, finished(released).status());
    assertEquals(Status.CANCELLED, EngineRig.task(finished(released), "hotel").status());
  }

  @Test
  void shouldLetARunningTaskEndAfterTheDeadline() {
    // given
    Assignment hotel = only(start("short"));

    // when
    Applied due = rig.advance(1000);
    Applied booked = rig.complete(hotel, "{}");

    // then
    assertEquals(EngineRig.START + 5000, hotel.deadline());
    assertEquals(List.of("compensating"), events(due));
    assertEquals(List.of("leave"), steps(booked));
    assertEquals("deadline", finished(rig.complete(only(booked), "{}")).error().code());
  }

  @Test
  void shouldUndoTheTasksOfACancelledInstance() {
    // given
    Applied started = start("by_result");
    Command cancel = new Command.CancelInstance(EngineRig.instance(started), "by hand");

    // when
    Applied cancelled = rig.apply(cancel);
    Applied booked = rig.complete(EngineRig.of(started, "hotel"), "{}");
    Applied undone = rig.complete(only(booked), "{}");

    // then
    assertEquals(List.of(EngineRig.of(started, "flight").task()), cancelled.cancellations());
    assertEquals(List.of("compensating"), events(cancelled));
    assertEquals(List.of("leave completed 1", "cancelled"), events(undone));
    assertEquals("by hand", finished(undone).error().message());
  }

  @Test
  void shouldUndoOnceIfACancellationIsRepeated() {
    // given
    Applied started = start("by_result");
    Command cancel = new Command.CancelInstance(EngineRig.instance(started), "by hand");
    rig.apply(cancel);

    // when
    Applied again = rig.apply(cancel);
    Applied booked = rig.complete(EngineRig.of(started, "hotel"), "{}");
    Applied whileUndoing = rig.apply(cancel);
    Applied undone = rig.complete(only(booked), "{}");

    // then
    assertEquals(List.of(), events(again));
    assertEquals(List.of(), events(whileUndoing));
    assertEquals(List.of("leave completed 1", "cancelled"), events(undone));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndAnInstanceImmediatelyOnRequest(boolean cancelledBefore) {
    // given
    Applied started = start("trip");
    UUID instance = EngineRig.instance(started);
    if (cancelledBefore) {
      rig.apply(new Command.CancelInstance(instance, "by hand"));
    }

    // when
    Applied cancelled =
        rig.apply(new Command.CancelInstance(instance, "in a hurry", true, Requester.UNKNOWN));

    // then
    assertEquals(Status.CANCELLED, finished(cancelled).status());
    assertEquals(
        "in a hurry; these tasks were not undone: hotel", finished(cancelled).error().message());
  }

  /** Logs of earlier releases must have the same result as in those releases. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldCancelRunningTasksAtEarlierLevels(int level) {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));
    Applied started = start("trip");

    // when
    Applied failed = rig.fail(EngineRig.of(started, "flight"), "full", false);

    // then
    assertEquals(List.of("flight failed 1", "failed"), events(failed));
    assertEquals(List.of(EngineRig.of(started, "hotel").task()), failed.cancellations());
    Event.Failure error = finished(failed).error();
    assertEquals("full", error.code());
  }
}
