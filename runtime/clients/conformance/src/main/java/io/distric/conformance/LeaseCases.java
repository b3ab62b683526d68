package io.distric.conformance;

import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import java.time.Duration;
import java.util.List;

/** When a worker keeps its tasks, and when it gives them up. */
final class LeaseCases {

  static final List<Case> ALL =
      List.of(
          new Case("isolated", "tasks end after a lease without contact", LeaseCases::isolated),
          new Case(
              "majority-stopped",
              "without a majority, only exclusive tasks end",
              LeaseCases::stopped),
          new Case(
              "no-leader", "during an election, only exclusive tasks end", LeaseCases::noLeader),
          new Case(
              "computing", "heartbeats continue while a task computes", LeaseCases::computing));

  /** How long a case looks for a wrong interrupt after the end of the lease. */
  private static final Duration MARGIN = Duration.ofMillis(1500);

  private static final int TERMS_AHEAD = 100;

  private LeaseCases() {}

  private static void isolated(Trial trial) {
    Run ordinary = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Run once = trial.start(Workflow.WAIT_AT_MOST_ONCE, Trial.FOREVER_MILLIS).awaitStart();
    trial.shortenLease();
    Order order = ordinary.order();
    order.withTerm(order.term() + TERMS_AHEAD).awaitHandled();
    trial.proxy().alter((_, message) -> message.clearAssignments());
    long start = System.nanoTime();
    trial.proxy().wires().forEach(Wire::silence);

    ordinary.awaitMark("cancelled 1");
    Duration time = Duration.ofNanos(System.nanoTime() - start);
    Expect.that(time.compareTo(Trial.SHORT_LEASE.dividedBy(2)) > 0, "a wait of one lease", time);
    once.awaitMark("cancelled 1");
    trial.proxy().wires().forEach(Wire::repair);
    Expect.released(order.report(), Released.Progress.PROGRESS_BEGUN);
    Report lost = once.report();
    Expect.equal("the code for at_most_once", "worker_lost", lost.getFailed().getCode());
    trial.awaitConnected();
    // The worker ignores this task if it remembers the higher term.
    order.awaitHandled();
  }

  private static void stopped(Trial trial) {
    expectOnlyExclusiveEnds(
        trial,
        () -> {
          trial.proxy().alter((_, message) -> withoutLeader(message));
          trial.proxy().wires().stream().skip(1).forEach(Wire::close);
        });
  }

  private static void noLeader(Trial trial) {
    expectOnlyExclusiveEnds(
        trial, () -> trial.proxy().alter((_, message) -> withoutLeader(message)));
  }

  private static void withoutLeader(CoordinatorMessage.Builder message) {
    if (message.clearAssignments().hasWelcome()) {
      message.getWelcomeBuilder().clearLeads();
    }
  }

  private static void expectOnlyExclusiveEnds(Trial trial, Runnable fault) {
    Run ordinary = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Run exclusive = trial.start(Workflow.WAIT_EXCLUSIVE, Trial.FOREVER_MILLIS).awaitStart();
    trial.shortenLease();
    fault.run();
    exclusive.awaitMark("cancelled 1");
    Expect.during(MARGIN, () -> ordinary.expectMarks("started 1"));
    trial.proxy().repair();
    Expect.released(exclusive.report(), Released.Progress.PROGRESS_BEGUN);
  }

  private static void computing(Trial trial) {
    trial.shortenLease();
    Duration time = trial.suite().computeTime();
    Run run = trial.start(Workflow.COMPUTE, time.toMillis()).awaitStart();
    int leader = run.order().leader();
    Expect.during(
        time,
        () -> {
          List<Long> beats =
              trial.proxy().traffic().hellos().stream()
                  .filter(hello -> hello.coordinator() == leader)
                  .map(Seen::nanos)
                  .toList();
          Duration gap =
              Duration.ofNanos(beats.isEmpty() ? 0 : System.nanoTime() - beats.getLast());
          Expect.that(
              gap.compareTo(Trial.SHORT_LEASE) < 0, "a Hello each second", "none for " + gap);
        });
    ReportCases.expectOneRun(run);
    trial.hello(
        "that counts the running task",
        hello -> ConnectionCases.type(hello, "conformance.compute").getRunning() == 1);
  }
}
