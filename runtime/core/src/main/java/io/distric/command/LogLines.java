package io.distric.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.task.api.TaskLog.Level;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last lines that an attempt of a task has logged, in their stored form. They are always within
 * the limits. Immutable.
 */
public final class LogLines {

  /** Maximum size of a short log. Each line counts with its text and {@link #LINE_OVERHEAD}. */
  public static final int BYTES_MAX = 16 << 10;

  /** Maximum size of a long log. It is {@link #shortened} wherever memory is short. */
  public static final int LONG_BYTES_MAX = 512 << 10;

  /** Maximum size of the text of a line in UTF-8. */
  public static final int TEXT_BYTES_MAX = 4 << 10;

  public static final LogLines NONE = new LogLines(new byte[0]);

  /** Bytes with which a line counts in addition to its text. */
  public static final int LINE_OVERHEAD = 16;

  /** The share of debug lines in a {@link #shortened} log that other lines cannot take. */
  private static final int DEBUG_BYTES_RESERVED = TEXT_BYTES_MAX + LINE_OVERHEAD;

  /** The end of the year 9999. Later times have no form in the API. */
  private static final long TIME_MAX = 253_402_300_799_999L;

  private static final byte[] CUT = "…".getBytes(UTF_8);

  /** The positions are part of the format. */
  private static final List<Level> LEVELS =
      List.of(Level.INFO, Level.DEBUG, Level.WARN, Level.ERROR);

  /** The number of dropped lines, and a list of time, level and text. Empty for {@link #NONE}. */
  private final byte[] encoded;

  /**
   * A line.
   *
   * @param time milliseconds since the epoch, by the clock of the worker
   */
  public record Line(long time, Level level, String text) {}

  /** Collects lines, and drops the oldest ones at the limit. Not thread-safe. */
  public static final class Builder {
    private final ArrayDeque<Kept> kept = new ArrayDeque<>();
    private int bytesMax = BYTES_MAX;
    private int bytes;
    private long dropped;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Kept(long time, Level level, byte[] text) {}

    /** Raises the limit to that of a long log. */
    public Builder extended() {
      bytesMax = LONG_BYTES_MAX;
      return this;
    }

    /** Adds a line, and cuts its text if it is too long. */
    public Builder add(long time, Level level, String text) {
      Kept line = new Kept(Math.clamp(time, 0, TIME_MAX), level, cut(text));
      kept.add(line);
      bytes += line.text.length + LINE_OVERHEAD;
      while (bytes > bytesMax) {
        bytes -= kept.remove().text.length + LINE_OVERHEAD;
        dropped++;
      }
      return this;
    }

    /** Returns the number of kept and dropped lines. */
    public long written() {
      return dropped + kept.size();
    }

    /** Counts lines that were dropped before they got here. */
    public Builder dropped(long lines) {
      dropped += lines;
      return this;
    }

    public LogLines build() {
      if (kept.isEmpty() && dropped == 0) {
        return NONE;
      }
      WireWriter out = new WireWriter(bytes + LINE_OVERHEAD);
      out.varint(Math.min(dropped, Integer.MAX_VALUE));
      out.varint(kept.size());
      for (Kept line : kept) {
        out.varint(line.time);
        out.u8(LEVELS.indexOf(line.level));
        out.bytes(line.text);
      }
      return new LogLines(out.toByteArray());
    }

    private static byte[] cut(String text) {
      byte[] bytes = text.substring(0, Math.min(text.length(), TEXT_BYTES_MAX + 1)).getBytes(UTF_8);
      if (bytes.length <= TEXT_BYTES_MAX) {
        return bytes;
      }
      int end = TEXT_BYTES_MAX - CUT.length;
      // A byte that begins with the bits 10 continues a character.
      while ((bytes[end] & 0xC0) == 0x80) {
        end--;
      }
      System.arraycopy(CUT, 0, bytes, end, CUT.length);
      return Arrays.copyOf(bytes, end + CUT.length);
    }
  }

  private LogLines(byte[] encoded) {
    this.encoded = encoded;
  }

  /** Takes over the bytes that {@link #toByteArray} has returned. With null, the log is empty. */
  public static LogLines of(byte @Nullable [] bytes) {
    return bytes == null || bytes.length == 0 ? NONE : new LogLines(bytes);
  }

  /** Returns whether the attempt has logged nothing. */
  public boolean isEmpty() {
    return encoded.length == 0;
  }

  /** Returns the lines that are kept, the oldest first. */
  public List<Line> lines() {
    if (isEmpty()) {
      return List.of();
    }
    WireReader in = new WireReader(encoded);
    var _ = in.varint();
    return in.list(3, () -> new Line(in.varint(), level(in), in.text()));
  }

  /** Returns the number of earlier lines that are not kept. */
  public int dropped() {
    return isEmpty() ? 0 : (int) new WireReader(encoded).varint();
  }

  /** Returns the number of kept and dropped lines. */
  public long written() {
    WireReader in = new WireReader(encoded);
    return isEmpty() ? 0 : in.varint() + in.varint();
  }

  /** Returns a log in which all lines count as dropped. */
  public LogLines withoutLines() {
    return isEmpty() ? this : new Builder().dropped(written()).build();
  }

  /** Returns a log in which the first lines of the attempt count as dropped. */
  public LogLines after(long lines) {
    if (lines <= dropped()) {
      return this;
    }
    long first = Math.min(lines, written());
    return concat(first, this, offsetOf(first), NONE, 0);
  }

  /** Returns whether the stored form is larger than that of any short log. */
  public boolean isLong() {
    return encoded.length > BYTES_MAX;
  }

  /**
   * Returns the last debug lines and the last other lines, within {@link #BYTES_MAX}. Debug lines
   * go first, so that the standard output of a command does not displace its standard error. All
   * dropped lines count as earlier ones.
   */
  public LogLines shortened() {
    if (encoded.length + LINE_OVERHEAD * (written() - dropped()) <= BYTES_MAX) {
      return this;
    }
    int debugBytes = countedBytes(true);
    int otherBytes = countedBytes(false);
    int debugBytesMax = Math.max(DEBUG_BYTES_RESERVED, BYTES_MAX - otherBytes);
    int otherBytesMax = BYTES_MAX - Math.min(debugBytes, debugBytesMax);
    Builder rest = new Builder();
    for (WireReader in = atFirstLine(); in.remaining() > 0; ) {
      long time = in.varint();
      Level level = level(in);
      if (level == Level.DEBUG && debugBytes > debugBytesMax) {
        debugBytes -= skipText(in);
      } else if (level != Level.DEBUG && otherBytes > otherBytesMax) {
        otherBytes -= skipText(in);
      } else {
        rest.add(time, level, in.text());
      }
    }
    return rest.dropped(written() - rest.written()).build();
  }

  private int countedBytes(boolean ofDebugLines) {
    int bytes = 0;
    for (WireReader in = atFirstLine(); in.remaining() > 0; ) {
      var _ = in.varint();
      boolean isDebug = level(in) == Level.DEBUG;
      int size = skipText(in);
      bytes += isDebug == ofDebugLines ? size : 0;
    }
    return bytes;
  }

  private static Level level(WireReader in) {
    return LEVELS.get(in.varintIn(0, LEVELS.size() - 1));
  }

  /** Returns the bytes with which the line counts. */
  private static int skipText(WireReader in) {
    return in.slice().length() + LINE_OVERHEAD;
  }

  /**
   * Returns the log to keep when a second one of the same attempt arrives. Short logs are not
   * joined, because engine levels without long logs keep the newer one.
   */
  public LogLines updatedBy(LogLines other) {
    if (isLong() || other.isLong()) {
      return join(other);
    }
    return other.written() > written() ? other : this;
  }

  /**
   * Joins two parts of the log of one attempt, which may overlap. If lines are missing between
   * them, the earlier part counts as dropped. The result can be long.
   */
  public LogLines join(LogLines other) {
    if (other.dropped() < dropped()) {
      return other.join(this);
    }
    if (other.dropped() > written()) {
      return other;
    }
    if (other.written() <= written()) {
      return this;
    }
    return concat(dropped(), this, offsetOf(dropped()), other, other.offsetOf(written()))
        .last(LONG_BYTES_MAX);
  }

  /**
   * Copies the lines of two logs from an offset on. It decodes none, because event loops call it.
   */
  private static LogLines concat(
      long dropped, LogLines head, int headFrom, LogLines tail, int tailFrom) {
    long written = Math.max(head.written(), tail.written());
    if (written == 0) {
      return NONE;
    }
    WireWriter out =
        new WireWriter(LINE_OVERHEAD + head.size() - headFrom + tail.size() - tailFrom);
    out.varint(Math.min(dropped, Integer.MAX_VALUE));
    out.varint(written - dropped);
    out.raw(head.encoded, headFrom, head.size() - headFrom);
    out.raw(tail.encoded, tailFrom, tail.size() - tailFrom);
    return new LogLines(out.toByteArray());
  }

  /** Returns the last lines whose stored form has at most some bytes. */
  private LogLines last(int bytesMax) {
    long first = dropped();
    for (WireReader in = atFirstLine(); in.remaining() > bytesMax; first++) {
      skipLine(in);
    }
    return after(first);
  }

  /** Returns where a line begins in the stored form. The first line of the attempt is 0. */
  private int offsetOf(long line) {
    WireReader in = atFirstLine();
    for (long next = dropped(); next < line; next++) {
      skipLine(in);
    }
    return encoded.length - in.remaining();
  }

  private WireReader atFirstLine() {
    WireReader in = new WireReader(encoded);
    if (!isEmpty()) {
      var _ = in.varint();
      var _ = in.varint();
    }
    return in;
  }

  private static void skipLine(WireReader in) {
    var _ = in.varint();
    var _ = in.varint();
    in.skipBytes();
  }

  /** Returns the size of the stored form in bytes. */
  public int size() {
    return encoded.length;
  }

  /** Returns the stored form. */
  public byte[] toByteArray() {
    return encoded.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LogLines log && Arrays.equals(encoded, log.encoded);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(encoded);
  }

  @Override
  public String toString() {
    return lines() + " after " + dropped() + " dropped";
  }
}
