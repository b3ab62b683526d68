package io.distric.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The last lines of an attempt, without secrets. Thread-safe. */
final class AttemptLog implements TaskLog {

  private static final int BYTES_MAX = 16 << 10;
  private static final int LINE_BYTES_MAX = 4 << 10;
  private static final int LINE_OVERHEAD = 16;

  private final Deque<LogLine> lines = new ArrayDeque<>();
  private volatile Mask mask = Mask.NONE;
  private int bytes;
  private int dropped;
  private int reported;

  void hide(Mask secrets) {
    mask = secrets;
  }

  @Override
  public void add(Level level, String text) {
    keep(
        LogLine.newBuilder()
            .setTimeMillis(Instant.now().toEpochMilli())
            .setLevel(level(level))
            .setText(cut(mask.inMessage(String.valueOf(text))))
            .build());
  }

  private synchronized void keep(LogLine line) {
    lines.add(line);
    bytes += size(line);
    while (bytes > BYTES_MAX) {
      bytes -= size(lines.remove());
      dropped++;
    }
  }

  /** Returns the lines up to now; empty if there are none. */
  Optional<Log> lines() {
    return linesAfter(0);
  }

  /** Returns the kept lines except the first ones that were logged; empty if there are none. */
  synchronized Optional<Log> linesAfter(int count) {
    int skipped = Math.max(0, count - dropped);
    if (skipped >= lines.size()) {
      return Optional.empty();
    }
    List<LogLine> rest = lines.stream().skip(skipped).toList();
    return Optional.of(Log.newBuilder().addAllLines(rest).setDropped(dropped + skipped).build());
  }

  /** Notes the lines that a report carries. */
  synchronized void reported(Log log) {
    reported = count(log);
  }

  /** Returns all kept lines if no report has carried the last one. */
  synchronized Optional<Log> unreported() {
    return dropped + lines.size() > reported ? lines() : Optional.empty();
  }

  /** Returns the number of lines that were logged up to the end of a log. */
  static int count(Log log) {
    return log.getDropped() + log.getLinesCount();
  }

  /** Returns the characters that fit into 4 KiB of UTF-8. */
  static String cut(String text) {
    if (text.length() <= LINE_BYTES_MAX / 3) {
      return text;
    }
    ByteBuffer kept = ByteBuffer.allocate(LINE_BYTES_MAX);
    UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(CharBuffer.wrap(text), kept, true);
    return new String(kept.array(), 0, kept.position(), UTF_8);
  }

  private static int size(LogLine line) {
    return line.getTextBytes().size() + LINE_OVERHEAD;
  }

  private static LogLine.Level level(Level level) {
    return switch (level) {
      case ALL, TRACE, DEBUG -> LogLine.Level.LEVEL_DEBUG;
      case INFO -> LogLine.Level.LEVEL_INFO;
      case WARNING -> LogLine.Level.LEVEL_WARN;
      case ERROR, OFF -> LogLine.Level.LEVEL_ERROR;
    };
  }
}
