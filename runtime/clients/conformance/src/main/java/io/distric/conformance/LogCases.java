package io.distric.conformance;

import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.grpc.v1.LogLine.Level;
import io.distric.grpc.v1.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The lines that tasks log. */
final class LogCases {

  static final List<Case> ALL =
      List.of(
          new Case("log", "the lines of a task are kept with its attempt", LogCases::lines),
          new Case("log-limits", "only the last 16 KiB of lines are sent", LogCases::limits),
          new Case("log-cancelled", "a cancelled attempt reports its lines", LogCases::cancelled));

  private static final int LOG_BYTES_MAX = 16 << 10;
  private static final int LINE_BYTES_MAX = 4 << 10;
  private static final int BYTES_PER_LINE = 16;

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
    run.instance().cancelNow("not needed");
    Report report = run.report();
    Expect.that(report.hasFailed(), "a failure", report);
    Expect.contains("the log", "waiting", report.getLog().toString());
  }
}
