package io.distric.conformance;

import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Scale;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Which tasks a worker starts, and which it interrupts. */
final class AssignmentCases {

  static final List<Case> ALL =
      List.of(
          new Case("same-attempt", "a repeated attempt is ignored", AssignmentCases::sameAttempt),
          new Case("next-attempt", "a new attempt replaces the running one", AssignmentCases::next),
          new Case("lower-term", "a former leader is ignored", AssignmentCases::lowerTerm),
          new Case(
              "lost-assignment",
              "a lost assignment runs after a reconnection",
              AssignmentCases::lost),
          new Case("cancel", "a cancelled task is interrupted", AssignmentCases::cancel),
          new Case("complete-list", "unlisted tasks are interrupted", AssignmentCases::complete),
          new Case("time-limit", "a task is interrupted at its limit", AssignmentCases::timeLimit),
          new Case("slots", "a task without a free slot is released", AssignmentCases::slots),
          new Case("scale", "Scale is followed, if announced", AssignmentCases::scale));

  /** How long a case looks for a task that must not start or end. */
  private static final Duration MARGIN = Duration.ofMillis(300);

  private AssignmentCases() {}

  private static void sameAttempt(Trial trial) {
    Run running = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    running.order().send().awaitHandled();
    Run ended = trial.start(Workflow.WAIT, 0);
    ended.result();
    ended.order().send().awaitHandled();
    Expect.during(
        MARGIN,
        () -> {
          running.expectMarks("started 1");
          ended.expectMarks("started 1", "finished 1");
        });
  }

  private static void next(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    run.order().withAttempt(2).send();
    run.awaitMark("started 2").awaitMark("cancelled 1");
    trial.expectWorking();
    Expect.that(!run.marks().contains("cancelled 2"), "that attempt 2 continues", run.marks());
  }

  private static void lowerTerm(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Order order = run.order();
    Order stale = order.withTerm(order.term() - 1).forOtherTask(run.file(), 0);
    stale.send(
        stale.message().addStart(stale.assignment()).addCancel(order.assignment().getTask()));
    order.awaitHandled();
    Expect.during(MARGIN, () -> run.expectMarks("started 1"));
  }

  private static void lost(Trial trial) {
    trial.worker();
    trial.proxy().alter((_, message) -> message.clearAssignments());
    Run run = trial.start(Workflow.WAIT, 0);
    run.order();
    trial.proxy().repair();
    trial.cutAndAwaitStreams();
    ReportCases.expectOneRun(run);
  }

  private static void cancel(Trial trial) {
    Run kept = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Run cancelled = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    cancelled.instance().acceptEffects().cancelNow("not needed");
    cancelled.awaitMark("cancelled 1");
    kept.expectMarks("started 1");
  }

  private static void complete(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Order order = run.order();
    Assignments.Builder list = order.message().setComplete(true);
    order.send(list.clone().addStart(order.assignment()));
    Assignment whole = order.assignment();
    Assignment.Builder mention = Assignment.newBuilder().setTask(whole.getTask());
    mention.setInstance(whole.getInstance()).setAttempt(whole.getAttempt());
    order.send(list.clone().addStart(mention));
    order.awaitHandled();
    Expect.during(MARGIN, () -> run.expectMarks("started 1"));
    order.send(list);
    run.awaitMark("cancelled 1");
  }

  /** The worker has to measure the time itself: the cancellation by the leader is lost. */
  private static void timeLimit(Trial trial) {
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasAssignments()) {
                message.getAssignmentsBuilder().clearCancel().clearComplete().clearAwaited();
              }
            });
    Run run = trial.start(Workflow.WAIT_LIMITED, Trial.FOREVER_MILLIS);
    run.awaitMark("cancelled 1").failure("timeout", 1);
    Report report = run.report();
    Expect.equal("the code in the report", "timeout", report.getFailed().getCode());
  }

  private static void slots(Trial trial) {
    List<Run> runs =
        Stream.generate(() -> trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS))
            .limit(Lane.SLOTS)
            .toList();
    runs.forEach(Run::awaitStart);
    Run first = runs.getFirst();
    Report report = first.order().forOtherTask(first.file(), 0).send().report();
    Expect.released(report, Released.Progress.PROGRESS_REFUSED);
    first.expectMarks("started 1");
    // Another type has slots of its own.
    trial.expectWorking();
  }

  private static void scale(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    if (!trial.proxy().streams().getFirst().greeting().hasInstances()) {
      trial.expectWorking();
      return;
    }
    scale(run, 2);
    scale(run, 0);
    run.awaitMark("cancelled 1");
    Expect.released(run.report(), Released.Progress.PROGRESS_BEGUN);
    trial.proxy().traffic().clearHellos();
    scale(run, 1);
  }

  private static void scale(Run run, int instances) {
    Scale.Builder scale = Scale.newBuilder().setInstances(instances);
    run.trial().proxy().send(run.order().leader(), CoordinatorMessage.newBuilder().setScale(scale));
    int slots = instances * Lane.SLOTS;
    run.trial()
        .hello(
            "with %d instances and %d slots".formatted(instances, slots),
            hello -> hello.getInstances() == instances && hello.getSlots() == slots);
  }
}
