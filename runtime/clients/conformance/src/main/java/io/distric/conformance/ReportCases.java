package io.distric.conformance;

import io.distric.grpc.v1.WorkerMessage;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The worker repeats a report until a leader has stored it. */
final class ReportCases {

  static final List<Case> ALL =
      List.of(
          reportCase("lost-ack", "an unacknowledged report is sent again", ReportCases::lostAck),
          reportCase(
              "not-stored", "a report is repeated until it is stored", ReportCases::notStored),
          reportCase("lost-report", "a report survives a broken stream", ReportCases::lostReport),
          reportCase("new-leader", "a report goes to the present leader", ReportCases::newLeader),
          reportCase("stream-limit", "reports that break a stream are split", ReportCases::split),
          reportCase(
              "report-too-large",
              "a report that cannot pass a proxy fails its task",
              ReportCases::tooLarge));

  /** The limit of the proxy for a whole stream. */
  private static final int STREAM_BYTES_MAX = 256 << 10;

  private ReportCases() {}

  /**
   * A worker may hold new reports back while it repeats those of a broken stream. So the reports of
   * earlier cases must have arrived before a case disturbs any.
   */
  private static Case reportCase(String name, String rule, Consumer<Trial> steps) {
    Consumer<Trial> first = Trial::expectWorking;
    return new Case(name, rule, first.andThen(steps));
  }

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

  /** Each stream can carry one result. Two of the three tasks are in the same partition. */
  private static void split(Trial trial) {
    trial.worker();
    // A worker that knows no leader collects its reports, and then sends them together.
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasWelcome()) {
                message.getWelcomeBuilder().clearLeads();
              }
            });
    trial.proxy().drop(WorkerMessage::hasReports);
    trial.await(
        "each coordinator sends a Welcome",
        () -> trial.proxy().streams().stream().allMatch(it -> it.welcome().getLeadsCount() == 0));
    int length = STREAM_BYTES_MAX * 3 / 5;
    List<Run> runs =
        Stream.generate(() -> trial.start(Workflow.LARGE, Map.of("length", length)))
            .limit(3)
            .toList();
    runs.forEach(Run::order);
    trial.proxy().traffic().clearHellos();
    trial.hello(
        "without running tasks",
        hello -> ConnectionCases.type(hello, "conformance.large").getRunning() == 0);

    trial.proxy().limit(STREAM_BYTES_MAX);
    trial.proxy().alter((_, _) -> {});
    trial.proxy().drop(_ -> false);
    for (Run run : runs) {
      Expect.equal("the length of the result", length, run.result().text("value").length());
      Expect.equal("the number of attempts", 1L, run.ended().attempt());
    }
  }

  private static void tooLarge(Trial trial) {
    trial.worker();
    trial.proxy().limit(STREAM_BYTES_MAX);
    Run run = trial.start(Workflow.LARGE, Map.of("length", 2 * STREAM_BYTES_MAX));
    Expect.contains("the message", "client_max_body_size", run.failure("result_too_large", 1));
    Expect.that(!run.report().getFailed().getRetryable(), "a final failure", run.report());
    trial.expectWorking();
  }

  static void expectOneRun(Run run) {
    Expect.equal("the result", Map.of("attempt", 1L), run.result());
    run.expectMarks("started 1", "finished 1");
  }
}
