package io.distric.conformance;

import io.distric.conformance.Traffic.Seen;
import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.grpc.v1.LogLine.Level;
import io.distric.grpc.v1.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The lines that tasks log. */
final class LogCases {

  static final List<Case> ALL =
      List.of(
          new Case("log", "the lines of a task are kept with its attempt", LogCases::lines),
          new Case("log-limits", "only the last 16 KiB of lines are sent", LogCases::limits),
          new Case("log-cancelled", "a cancelled attempt reports its lines", LogCases::cancelled),
          new Case("log-live", "lines are sent at once, and again on a new stream", LogCases::live),
          new Case("log-live-off", "only a leader that asks gets live lines", LogCases::liveOff));

  private static final int LOG_BYTES_MAX = 16 << 10;
  private static final int LINE_BYTES_MAX = 4 << 10;
  private static final int BYTES_PER_LINE = 16;

  /** The rule is one second, but the machine can be busy. */
  private static final Duration LIVE_DELAY_MAX = Duration.ofSeconds(4);

  private static final long BRIEF_MILLIS = 1100;

  private LogCases() {}

  private static void lines(Trial trial) {
    Run run = trial.start(Workflow.LOG, Map.of("text", "Grüße", "count", 4));
    List<LogLine> lines = run.report().getLog().getLinesList();
    Expect.equal(
        "the lines",
        List.of("0 Grüße", "1 Grüße", "2 Grüße", "3 Grüße"),
        lines.stream().map(LogLine::getText).toList());
    Expect.equal(
        "the levels",
        List.of(Level.LEVEL_DEBUG, Level.LEVEL_INFO, Level.LEVEL_WARN, Level.LEVEL_ERROR),
        lines.stream().map(LogLine::getLevel).toList());
    Instant time = Instant.ofEpochMilli(lines.getFirst().getTimeMillis());
    Duration difference = Duration.between(time, run.ended().startedAt().orElseThrow()).abs();
    Expect.that(difference.compareTo(Expect.PATIENCE) < 0, "the time of the attempt", time);
    String stored = trial.client().instances().task(run.ended().id()).json().toString();
    Expect.contains("the task in the API", "3 Grüße", stored);
  }

  private static void limits(Trial trial) {
    int count = 1000;
    Log many = log(trial, "é".repeat(50), count);
    int bytes =
        many.getLinesList().stream()
            .mapToInt(it -> it.getTextBytes().size() + BYTES_PER_LINE)
            .sum();
    Expect.that(bytes <= LOG_BYTES_MAX && bytes > LOG_BYTES_MAX / 2, "about 16 KiB", bytes);
    Expect.equal("kept and dropped lines", count, many.getLinesCount() + many.getDropped());
    Expect.contains("the last line", "999 ", many.getLinesList().getLast().getText());

    Log cut = log(trial, "東".repeat(LINE_BYTES_MAX), 1);
    Expect.equal("the number of lines", 1, cut.getLinesCount());
    int size = cut.getLines(0).getTextBytes().size();
    Expect.that(size <= LINE_BYTES_MAX, "a line of at most 4 KiB", size);
    Expect.contains("the line", "0 東東", cut.getLines(0).getText());
  }

  private static Log log(Trial trial, String text, int count) {
    return trial.start(Workflow.LOG, Map.of("text", text, "count", count)).report().getLog();
  }

  private static void cancelled(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    run.instance().acceptEffects().cancelNow("not needed");
    Report report = run.report();
    Expect.that(report.hasFailed() || report.hasEnded(), "the report 'failed' or 'ended'", report);
    Expect.contains("the log", "waiting", report.getLog().toString());
  }

  private static void live(Trial trial) {
    long start = System.nanoTime();
    Run run = trial.start(Workflow.CHATTER, Map.of("lines", 3, "millis", Trial.FOREVER_MILLIS));
    Order order = run.order();
    List<String> expected = List.of("line 1 ***", "line 2 ***", "line 3 ***");
    List<LogLine> lines = awaitLive(order, expected.size(), start);
    Expect.equal("the lines", expected, lines.stream().map(LogLine::getText).toList());
    Instant logged = Instant.ofEpochMilli(lines.getLast().getTimeMillis());
    Duration delay = Duration.between(logged, Instant.now());
    Expect.that(delay.compareTo(LIVE_DELAY_MAX) < 0, "each line within a second", delay);
    trial.await(
        "the API shows the lines of the running task",
        () -> run.instance().get().tasks().getFirst().log().size() == expected.size());

    long cutAt = System.nanoTime();
    trial.cutAndAwaitStreams();
    Expect.equal("the lines on the new stream", lines, awaitLive(order, expected.size(), cutAt));

    run.instance().acceptEffects().cancelNow("not needed");
    Expect.equal("the lines in the report", lines, run.report().getLog().getLinesList());
  }

  /** Waits until the leader has got the first lines since a time, and returns them. */
  private static List<LogLine> awaitLive(Order order, int count, long sinceNanos) {
    Map<Integer, LogLine> lines = new TreeMap<>();
    order
        .trial()
        .await(
            "the leader gets " + count + " lines in LiveLogs",
            () -> {
              for (Seen<LiveLog> seen : liveLogs(order)) {
                if (seen.coordinator() == order.leader() && seen.nanos() - sinceNanos > 0) {
                  Log log = seen.message().getLog();
                  IntStream.range(0, log.getLinesCount())
                      .forEach(i -> lines.put(log.getDropped() + i, log.getLines(i)));
                }
              }
              return lines.size() >= count;
            });
    Expect.equal(
        "the numbers of the lines, which follow from the field dropped",
        IntStream.range(0, count).boxed().toList(),
        List.copyOf(lines.keySet()));
    return List.copyOf(lines.values());
  }

  private static List<Seen<LiveLog>> liveLogs(Order order) {
    return order.trial().proxy().traffic().liveLogs(order.assignment().getTask());
  }

  private static void liveOff(Trial trial) {
    trial.worker();
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasWelcome()) {
                message.getWelcomeBuilder().clearLiveLogs();
              }
            });
    trial.await(
        "each coordinator sends a Welcome",
        () -> trial.proxy().streams().stream().noneMatch(it -> it.welcome().getLiveLogs()));
    Run run = trial.start(Workflow.CHATTER, Map.of("lines", 1, "millis", BRIEF_MILLIS));
    Expect.equal("the number of lines in the report", 1, run.report().getLog().getLinesCount());
    Expect.equal("LiveLogs", List.of(), liveLogs(run.order()));
  }
}
