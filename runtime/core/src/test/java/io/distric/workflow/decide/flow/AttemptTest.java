package io.distric.workflow.decide.flow;

import static io.distric.workflow.EngineRig.events;
import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.refusal;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TaskSketch;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests attempts of tasks: retries, timeouts, lost workers and idempotency keys. */
final class AttemptTest {

  @Test
  void shouldRetryWithIncreasingDelaysUntilTheLastAttempt() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(3, 1000, 0)));
    Assignment first = only(rig.start("f", "{}"));

    // when
    Applied failed = rig.fail(first, "http_5xx", true);
    long firstTimer = rig.engine.gauges().nextTimer() - rig.now;
    Applied early = rig.advance(999);
    Assignment second = only(rig.advance(1));
    Applied failedAgain = rig.fail(second, "http_5xx", true);
    long secondTimer = rig.engine.gauges().nextTimer() - rig.now;
    Assignment third = only(rig.advance(2000));
    Applied last = rig.fail(third, "http_5xx", true);

    // then
    assertEquals(List.of("a pending 1"), events(failed));
    assertEquals(1000, firstTimer);
    assertEquals(2000, secondTimer);
    assertEquals(List.of(), steps(early));
    assertEquals(2, second.attempt());
    assertEquals(first.task(), second.task());
    assertEquals(List.of("a pending 2"), events(failedAgain));
    assertEquals(List.of("a failed 3", "failed"), events(last));
    InstanceRecord record = finished(last);
    assertEquals(Status.FAILED, record.status());
    assertEquals("http_5xx", record.error().code());
    assertEquals(3, record.tasks().getFirst().attempt());
  }

  @Test
  void shouldWaitAsLongAsTheServerAsksBeforeTheNextAttempt() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(3, 1000, 0)));
    Assignment first = only(rig.start("f", "{}"));

    // when
    rig.apply(retryAfter(first, 5000));
    long longer = rig.engine.gauges().nextTimer() - rig.now;
    rig.apply(retryAfter(only(rig.advance(longer)), 1));
    long shorter = rig.engine.gauges().nextTimer() - rig.now;

    // then
    assertEquals(5000, longer);
    assertEquals(2000, shorter);
  }

  private static Command retryAfter(Assignment task, long millis) {
    return new Command.FailTask(
        task.task(), task.attempt(), "http_5xx", "http_503", "busy", true, millis, "");
  }

  @Test
  void shouldNotRetryIfItCannotHelp() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("final", task("a").retry(3, 1000, 0)),
            flow("filtered", task("a").retry(3, 1000, 0, "timeout", "http_5xx")));
    Assignment one = only(rig.start("final", "{}"));
    Assignment other = only(rig.start("filtered", "{}"));

    // when
    Applied notRetryable = rig.fail(one, "bad_input", false);
    Applied filtered = rig.fail(other, "http_4xx", true);

    // then
    assertEquals(Status.FAILED, finished(notRetryable).status());
    assertEquals(Status.FAILED, finished(filtered).status());
  }

  @Test
  void shouldRetryErrorsThatTheFilterNames() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("group", task("a").retry(2, 0, 0, "http_4xx")),
            flow("exact", task("a").retry(2, 0, 0, "http_404")));

    // when
    Applied group = notFound(rig, only(rig.start("group", "{}")));
    Applied exact = notFound(rig, only(rig.start("exact", "{}")));

    // then
    assertEquals(List.of("a pending 1", "a running 2"), events(group));
    assertEquals(List.of("a pending 1", "a running 2"), events(exact));
  }

  private static Applied notFound(EngineRig rig, Assignment task) {
    return rig.apply(
        new Command.FailTask(
            task.task(), task.attempt(), "http_4xx", "http_404", "gone", false, 0, ""));
  }

  @Test
  void shouldCancelAnAttemptThatTimesOutAndCountItAsFailed() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").timeout(500).retry(2, 100, 0)));
    Assignment first = only(rig.start("f", "{}"));

    // when
    Applied timedOut = rig.advance(500);
    Applied late = rig.complete(first, "{}");
    Assignment second = only(rig.advance(100));
    Applied timedOutAgain = rig.advance(500);

    // then
    assertEquals(EngineRig.START + 500, first.deadline());
    assertEquals(List.of(first.task()), timedOut.cancellations());
    assertEquals(List.of("a pending 1"), events(timedOut));
    assertEquals(Outcome.Reason.STALE_ATTEMPT, refusal(late));
    assertEquals(2, second.attempt());
    assertEquals("timeout", finished(timedOutAgain).error().code());
    assertEquals(Long.MAX_VALUE, rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldUseTheTimeoutOfTheEngineByDefault() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a")));
    EngineLimits limits = new EngineLimits(7000, 5, 1, 10, 1000, 1000, 1, 10);

    // when
    Applied before = rig.start("f", "{}");
    rig.apply(new Command.Configure(limits));
    Applied after = rig.start("f", "{}");

    // then
    assertEquals(EngineRig.START + 300_000, only(before).deadline());
    assertEquals(EngineRig.START + 7000, only(after).deadline());
    assertEquals(limits, rig.engine.gauges().limits());
  }

  @Test
  void shouldRefuseReportsOfOtherAttemptsAndUnknownTasks() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b").after("a")));
    Assignment a = only(rig.start("f", "{}"));
    Assignment future =
        new Assignment(
            0,
            a.task(),
            a.instance(),
            "a",
            "t",
            2,
            "w1",
            "s1",
            0,
            "k",
            EngineRig.bytes("{}"),
            false,
            false,
            null,
            TaskReferences.NONE,
            null,
            false);

    // when
    Applied wrong = rig.fail(future, "x", true);
    Applied unknown = rig.apply(new Command.ReleaseTask(new UUID(1, 1), 1));
    Applied notStarted =
        rig.apply(new Command.CompleteTask(next(a.task()), 1, EngineRig.bytes("{}")));
    Applied instance = rig.apply(new Command.CompleteTask(a.instance(), 1, EngineRig.bytes("{}")));
    rig.complete(a, "{}");
    Applied twice = rig.complete(a, "{}");

    // then
    assertEquals(Outcome.Reason.STALE_ATTEMPT, refusal(wrong));
    assertEquals(Outcome.Reason.NOT_FOUND, refusal(unknown));
    assertEquals(Outcome.Reason.NOT_FOUND, refusal(notStarted));
    assertEquals(Outcome.Reason.NOT_FOUND, refusal(instance));
    assertEquals(Outcome.Reason.STALE_ATTEMPT, refusal(twice));
    assertEquals(List.of(), twice.events());
  }

  @Test
  void shouldRestartTheTasksOfALostWorkerWithoutCountingAFailure() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b")));
    Applied started = rig.start("f", "{}");
    rig.reservations = List.of(new Entry.SlotReservation("w2", "s2", List.of(), 9));

    // when
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1", "s7"), 0));
    Applied late = rig.complete(EngineRig.of(started, "a"), "{}");

    // then
    assertEquals(List.of("a pending 1", "b pending 1", "a running 2", "b running 2"), events(lost));
    assertEquals(List.of("w2", "w2"), lost.assignments().stream().map(a -> a.worker()).toList());
    assertEquals(Outcome.Reason.STALE_ATTEMPT, refusal(late));
    assertEquals(List.of("s2"), List.copyOf(rig.engine.gauges().runningSessions()));
  }

  @Test
  void shouldFailEachTaskThatLosesAWorkerTooOftenAtOlderLevels() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b")));
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(EngineFeature.DIVIDED_SUSPECTS.level() - 1));
    rig.apply(new Command.Configure(new EngineLimits(7000, 5, 1, 10, 1000, 1000, 1, 10)));
    rig.start("f", "{}");

    // when
    rig.apply(new Command.LoseWorkers(List.of("s1"), 0));
    Applied second = rig.apply(new Command.LoseWorkers(List.of("s1"), 0));

    // then
    InstanceRecord record = finished(second);
    assertEquals("worker_lost", record.error().code());
    assertEquals(Status.CANCELLED, EngineRig.task(record, "b").status());
  }

  @Test
  void shouldSpendAttemptsOnLostWorkersIfTheRetryNamesThem() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(2, 0, 0, "worker_lost")));
    rig.apply(new Command.Configure(new EngineLimits(7000, 5, 1, 10, 1000, 1000, 1, 10)));
    rig.start("f", "{}");
    Command lose = new Command.LoseWorkers(List.of("s1"), 0);

    // when
    rig.apply(lose);
    Applied overTheLimit = rig.apply(lose);
    Applied withoutAttempts = rig.apply(lose);

    // then
    assertEquals(3, only(overTheLimit).attempt());
    assertEquals("worker_lost", finished(withoutAttempts).error().code());
  }

  @Test
  void shouldAwaitTheLeaseBeforeTheRetryOfALostExclusiveTask() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(2, 0, 0, "worker_lost").exclusive()));
    rig.apply(new Command.Configure(new EngineLimits(7000, 5, 0, 10, 1000, 1000, 1, 10)));
    rig.start("f", "{}");

    // when
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1"), 3000));

    // then
    assertEquals(List.of(), lost.assignments());
    assertEquals(List.of(), rig.advance(4999).assignments());
    assertEquals(2, only(rig.advance(1)).attempt());
  }

  @Test
  void shouldRestartAReleasedTaskWithoutCountingAnAttempt() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(1, 0, 0)));
    Assignment first = only(rig.start("f", "{}"));

    // when
    Applied released = rig.apply(new Command.ReleaseTask(first.task(), first.attempt()));

    // then
    assertEquals(2, only(released).attempt());
    assertEquals(List.of("a pending 1", "a running 2"), events(released));
  }

  @Test
  void shouldFailATaskWhoseResultIsTooLong() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").retry(3, 0, 0)));
    rig.apply(new Command.Configure(new EngineLimits(7000, 5, 1, 10, 1000, 1000, 1, 10)));

    // when
    Applied applied = rig.complete(only(rig.start("f", "{}")), "{\"too\":\"long\"}");

    // then
    assertEquals("result_too_large", finished(applied).error().code());
  }

  @Test
  void shouldFailATaskWhoseResultExpressionsCannotRead() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f", task("a").retry(3, 0, 0)).output("a", TaskSketch.path("a.result.a")),
            flow("unread", task("a")));

    for (String value : List.of("\"\\ud83d\"", "1e999999", "NaN")) {
      // when
      Applied applied = rig.complete(only(rig.start("f", "{}")), "{\"a\":" + value + "}");
      Applied unread = rig.complete(only(rig.start("unread", "{}")), "{\"a\":" + value + "}");

      // then
      assertEquals(Status.COMPLETED, finished(unread).status(), value);
      assertEquals("effect_unknown", finished(applied).error().code(), value);
    }
  }

  @Test
  void shouldTakeTheIdempotencyKeyFromTheTaskOrTheRuleOrTheTaskId() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a").key(path("input.k")), task("b")));
    Options options = task("any").key(path("id")).options();

    // when
    Applied both = rig.apply(EngineRig.message("m", "f", "{\"k\":12}", options));
    Applied neither = rig.start("f", "{}");

    // then
    assertEquals("12", EngineRig.of(both, "a").idempotencyKey());
    assertEquals("m:b", EngineRig.of(both, "b").idempotencyKey());
    Assignment plain = EngineRig.of(neither, "a");
    assertEquals(plain.task().toString(), plain.idempotencyKey());
  }

  @Test
  void shouldTakeTheIdempotencyKeyFromTheMessage() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a")));
    Expr key = new Expr.Literal(new Value.Text("k-1"), Span.NONE);

    // when
    Applied applied =
        rig.apply(
            EngineRig.message("m", "f", "{}", Options.NONE.withIdempotencyKey(Optional.of(key))));

    // then
    assertEquals("k-1:a", only(applied).idempotencyKey());
  }

  private static UUID next(UUID task) {
    return new UUID(task.getMostSignificantBits(), task.getLeastSignificantBits() + 1);
  }
}
