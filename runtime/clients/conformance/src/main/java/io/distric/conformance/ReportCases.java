package io.distric.conformance;

import io.distric.grpc.v1.WorkerMessage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The worker repeats a report until a leader has stored it. */
final class ReportCases {

  static final List<Case> ALL =
      List.of(
          new Case("lost-ack", "an unacknowledged report is sent again", ReportCases::lostAck),
          new Case("not-stored", "a report is repeated until it is stored", ReportCases::notStored),
          new Case("lost-report", "a report survives a broken stream", ReportCases::lostReport),
          new Case("new-leader", "a report goes to the present leader", ReportCases::newLeader));

  private ReportCases() {}

  private static void lostAck(Trial trial) {
    trial.proxy().alter((_, message) -> message.clearAcknowledgement());
    Run run = trial.start(Workflow.WAIT, 0);
    Order order = run.order();
    trial.await("the worker sends the report again", () -> order.reports().size() > 1);
    trial.proxy().repair();
    expectOneRun(run);
    // The new streams make the worker send its report at once.
    trial.cutAndAwaitStreams();
  }

  /** Also shows that the worker remembers such an attempt for longer than a lease. */
  private static void notStored(Trial trial) {
    trial.shortenLease();
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasAcknowledgement()) {
                message.getAcknowledgementBuilder().setStored(false);
              }
            });
    Run run = trial.start(Workflow.WAIT, 0);
    Order order = run.order();
    order.report();
    long first = order.reports().getFirst().nanos();
    trial.await(
        "the worker repeats the report for longer than a lease",
        () -> order.reports().getLast().nanos() - first > Trial.SHORT_LEASE.toNanos());
    order.send().awaitHandled();
    trial.proxy().repair();
    expectOneRun(run);
  }

  private static void lostReport(Trial trial) {
    trial.proxy().drop(WorkerMessage::hasReports);
    Run run = trial.start(Workflow.WAIT, 0);
    run.report();
    trial.proxy().repair();
    trial.cutAndAwaitStreams();
    expectOneRun(run);
  }

  private static void newLeader(Trial trial) {
    trial.proxy().drop(WorkerMessage::hasReports);
    Run run = trial.start(Workflow.WAIT, 0);
    Order order = run.order();
    order.report();
    int next = (order.leader() + 1) % trial.proxy().wires().size();
    trial
        .proxy()
        .alter(
            (coordinator, message) -> {
              if (message.hasWelcome()) {
                int leads = coordinator == next ? message.getWelcome().getPartitions() : 0;
                List<Integer> partitions = IntStream.range(0, leads).boxed().toList();
                message.getWelcomeBuilder().clearLeads().addAllLeads(partitions);
              }
            });
    trial.await(
        "the worker sends the report to the new leader",
        () -> order.reports().stream().anyMatch(report -> report.coordinator() == next));
    trial.proxy().repair();
    expectOneRun(run);
  }

  static void expectOneRun(Run run) {
    Expect.equal("the result", Map.of("attempt", 1L), run.result());
    run.expectMarks("started 1", "finished 1");
  }
}
