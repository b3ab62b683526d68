package io.distric.task.run;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.secret.Mask;
import io.distric.task.api.TaskLog;
import java.time.InstantSource;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the lines that one attempt logs, without the values of its secrets. Thread-safe. */
public final class AttemptLog implements TaskLog {

  private volatile Mask mask = Mask.NONE;

  /** Null until the first line, because most attempts log nothing. */
  private LogLines.@Nullable Builder lines;

  private boolean extended;

  /** Number of lines with the level {@code debug}, which a command uses for standard output. */
  private long debugLines;

  private volatile Runnable onFirstLine = () -> {};

  /** Creates an empty log. */
  public AttemptLog() {}

  /** Sets a listener, before the attempt starts. It runs on the thread of the task. */
  public void onFirstLine(Runnable listener) {
    onFirstLine = listener;
  }

  /** Masks these secrets in all further lines. */
  void hide(Mask secrets) {
    mask = secrets;
  }

  /** Lets the log become long. */
  synchronized void extend() {
    extended = true;
  }

  @Override
  public void write(Level level, String text) {
    Objects.requireNonNull(level, "the level of a log line must not be null");
    String masked = mask.inLines(String.valueOf(text));
    synchronized (this) {
      builder().add(InstantSource.system().millis(), level, masked);
      debugLines += level == Level.DEBUG ? 1 : 0;
    }
  }

  /** Returns the lines so far. */
  public synchronized LogLines lines() {
    return lines == null ? LogLines.NONE : lines.build();
  }

  /** Returns the last lines of the level {@code info} as one text, as a short log has them. */
  synchronized String text() {
    LogLines.Builder last = new LogLines.Builder();
    lines().lines().stream()
        .filter(line -> line.level() != Level.DEBUG)
        .forEach(line -> last.add(line.time(), line.level(), line.text()));
    LogLines kept = last.dropped(written() - debugLines - last.written()).build();
    String gap = kept.dropped() == 0 ? "" : "[" + kept.dropped() + " earlier lines are left out]\n";
    return kept.lines().stream()
        .filter(line -> line.level() == Level.INFO)
        .map(line -> line.text() + '\n')
        .collect(Collectors.joining("", gap, ""));
  }

  /** Returns the number of lines so far, including the dropped ones. */
  public synchronized long written() {
    return lines == null ? 0 : lines.written();
  }

  /** Returns a report with the lines so far. */
  Command addTo(Command report) {
    LogLines log = lines();
    return !log.isEmpty() && report instanceof Command.EndAttempt end ? end.withLog(log) : report;
  }

  private LogLines.Builder builder() {
    if (lines == null) {
      lines = new LogLines.Builder();
      onFirstLine.run();
    }
    return extended ? lines.extended() : lines;
  }
}
