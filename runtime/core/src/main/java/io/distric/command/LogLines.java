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

  /** Maximum size of all lines, where each one counts with its text and {@link #LINE_OVERHEAD}. */
  public static final int BYTES_MAX = 16 << 10;

  /** Maximum size of the text of a line in UTF-8. */
  public static final int TEXT_BYTES_MAX = 4 << 10;

  public static final LogLines NONE = new LogLines(new byte[0]);

  private static final int LINE_OVERHEAD = 16;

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
    private int bytes;
    private long dropped;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Kept(long time, Level level, byte[] text) {}

    /** Adds a line, and cuts its text if it is too long. */
    public Builder add(long time, Level level, String text) {
      Kept line = new Kept(Math.clamp(time, 0, TIME_MAX), level, cut(text));
      kept.add(line);
      bytes += line.text.length + LINE_OVERHEAD;
      while (bytes > BYTES_MAX) {
        bytes -= kept.remove().text.length + LINE_OVERHEAD;
        dropped++;
      }
      return this;
    }

    private void add(Line line) {
      var _ = add(line.time, line.level, line.text);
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
    return in.list(
        3, () -> new Line(in.varint(), LEVELS.get(in.varintIn(0, LEVELS.size() - 1)), in.text()));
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
    Builder rest = new Builder().dropped(Math.min(lines, written()));
    lines().stream().skip(lines - dropped()).forEach(rest::add);
    return rest.build();
  }

  /**
   * Joins two parts of the log of one attempt, which may overlap. If lines are missing between
   * them, the earlier part counts as dropped.
   */
  public LogLines join(LogLines other) {
    if (other.dropped() < dropped()) {
      return other.join(this);
    }
    if (other.dropped() > written()) {
      return other;
    }
    Builder all = new Builder().dropped(dropped());
    lines().forEach(all::add);
    other.lines().stream().skip(written() - other.dropped()).forEach(all::add);
    return all.build();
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
