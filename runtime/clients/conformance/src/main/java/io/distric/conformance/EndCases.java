package io.distric.conformance;

import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The worker tells the leader when an attempt has really ended. */
final class EndCases {

  static final List<Case> ALL =
      List.of(
          new Case("ended", "only the awaited attempt is ended, and confirmed", EndCases::ended),
          new Case("ended-late", "the end is confirmed when the code has returned", EndCases::late),
          new Case(
              "ended-exclusive",
              "the retry of an exclusive task waits for the hanging attempt",
              EndCases::exclusive));

  private static final Duration HANG = Duration.ofSeconds(1);

  /** Longer than the time limit of the task, plus the wait for workers that confirm no ends. */
  private static final Duration LONG_HANG = Duration.ofMillis(3500);

  /** The timers of some languages end a little early. */
  private static final Duration TOLERANCE = Duration.ofMillis(100);

  private EndCases() {}

  private static void ended(Trial trial) {
    Run real = trial.start(Workflow.WAIT, 0);
    Expect.that(
        trial.proxy().streams().getFirst().greeting().getConfirmsEnds(),
        "confirms_ends in the Hello",
        false);
    Run marks = new Run(trial, real.instance(), trial.lane().newFile());
    Order unknown = real.order().forOtherTask(marks.file(), 0);
    unknown.sendAwaited().ended();
    unknown.send().awaitHandled();
    marks.expectMarks();

    Order first = unknown.forOtherTask(marks.file(), Trial.FOREVER_MILLIS);
    Order second = first.withAttempt(2).send();
    marks.awaitMark("started 2");
    first.sendAwaited().ended();
    unknown.awaitHandled();
    marks.expectMarks("started 2");
    second.sendAwaited().ended();
    marks.expectMarks("started 2", "cancelled 2");

    real.result();
    List<Seen<Report>> reports = real.order().reports();
    Expect.that(
        reports.stream().noneMatch(it -> it.message().hasEnded()),
        "the report 'ended' only as an answer",
        reports);
  }

  /** The next attempt must not make the worker forget the hanging one. */
  private static void late(Trial trial) {
    Run real = trial.start(Workflow.WAIT, 0);
    Run marks = new Run(trial, real.instance(), trial.lane().newFile());
    Order other = real.order().forOtherTask(marks.file(), HANG.toMillis());
    long start = System.nanoTime();
    Order first = other.with(other.assignment().toBuilder().setType("conformance.stubborn")).send();
    marks.awaitStart();
    first.withAttempt(2).send();
    expectAfter(HANG, start, first.sendAwaited().ended());
    Expect.that(
        first.reports().stream()
            .map(Seen::message)
            .anyMatch(it -> it.getAttempt() == 1 && it.getLog().toString().contains("started")),
        "a report with the log of the attempt",
        first.reports());
  }

  private static void exclusive(Trial trial) {
    Path file = trial.lane().newFile();
    Map<String, ?> input = Map.of("file", file.toString(), "millis", LONG_HANG.toMillis());
    // The case does not wait for the end of the second attempt, so the trial gets other marks.
    Run run = trial.start(Workflow.STUBBORN_EXCLUSIVE, input);
    Order first = run.order();
    Seen<Report> ended = first.ended();
    // On a busy machine, the time limit of an attempt can pass before it is sent, or starts.
    int attempt = first.assignment().getAttempt();
    long retry = assignedAt(first.withAttempt(attempt + 1));
    Expect.that(retry - ended.nanos() > 0, "no retry before the end", ended);
    if (new Run(trial, run.instance(), file).marks().contains("started " + attempt)) {
      expectAfter(LONG_HANG, assignedAt(first), ended);
    }
  }

  /** Waits until the leader assigns an attempt, and returns the time. */
  private static long assignedAt(Order order) {
    return order
        .trial()
        .find(
            "the leader assigns attempt " + order.assignment().getAttempt(),
            () ->
                order.trial().proxy().traffic().assignments().stream()
                    .filter(seen -> starts(seen.message(), order))
                    .map(Seen::nanos)
                    .findFirst());
  }

  private static boolean starts(Assignments message, Order order) {
    return message.getStartList().stream()
        .filter(it -> it.getTask().equals(order.assignment().getTask()))
        .anyMatch(it -> it.getAttempt() == order.assignment().getAttempt());
  }

  private static void expectAfter(Duration hang, long startNanos, Seen<Report> ended) {
    Duration time = Duration.ofNanos(ended.nanos() - startNanos);
    Expect.that(
        time.plus(TOLERANCE).compareTo(hang) > 0,
        "the report 'ended' when the code has returned, after " + hang.toMillis() + " ms",
        time.toMillis() + " ms");
  }
}
