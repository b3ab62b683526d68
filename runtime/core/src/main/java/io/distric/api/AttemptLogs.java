package io.distric.api;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.LogLines;
import io.distric.command.TaggedFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The logs of the attempts of one workflow instance, in the order of their arrival. Immutable. */
public final class AttemptLogs {

  /** Maximum size of the lines of an instance. A long log counts as a full short one. */
  public static final int BYTES_MAX = 256 << 10;

  /** Maximum size of the long logs of an instance. */
  public static final int LONG_BYTES_MAX = 1 << 20;

  public static final AttemptLogs NONE = new AttemptLogs(List.of());

  /** Estimated memory of an entry without its lines, in bytes. */
  private static final int OVERHEAD = 100;

  private final List<Entry> entries;
  private final long lineBytes;

  /** The log of one attempt of the task with a step id. */
  public record Entry(String step, int attempt, LogLines log) {

    private boolean isOf(String otherStep, int otherAttempt) {
      return attempt == otherAttempt && step.equals(otherStep);
    }
  }

  private AttemptLogs(List<Entry> entries) {
    this.entries = List.copyOf(entries);
    this.lineBytes = entries.stream().mapToLong(entry -> entry.log.size()).sum();
  }

  /** Returns the logs that a record contains. */
  public static AttemptLogs of(InstanceRecord instance) {
    byte[] stored = instance.fields().bytes(TaggedFields.Field.ATTEMPT_LOGS);
    return stored == null ? NONE : readFrom(new WireReader(stored));
  }

  /** Returns the fields of a record together with these logs. */
  public TaggedFields addTo(TaggedFields fields) {
    if (isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter((int) bytes());
    writeTo(out);
    return fields.withBytes(TaggedFields.Field.ATTEMPT_LOGS, out.toByteArray());
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns the log of an attempt, which is empty if there is none. */
  public LogLines find(String step, int attempt) {
    for (Entry entry : entries) {
      if (entry.isOf(step, attempt)) {
        return entry.log;
      }
    }
    return LogLines.NONE;
  }

  /**
   * Adds a log. It replaces a shorter one of the same attempt, because a worker can report an
   * attempt that it has interrupted twice.
   */
  public AttemptLogs with(Entry added) {
    LogLines known = find(added.step, added.attempt);
    LogLines updated = known.updatedBy(added.log);
    if (updated.equals(known)) {
      return this;
    }
    List<Entry> all = new ArrayList<>(entries);
    all.removeIf(entry -> entry.isOf(added.step, added.attempt));
    all.add(new Entry(added.step, added.attempt, updated));
    return new AttemptLogs(all);
  }

  /**
   * Returns the logs within {@link #BYTES_MAX}. The oldest lose their lines, and the last log of
   * each step loses them only after all others.
   *
   * @param isShown whether users can see an attempt that is not the last one of its step; if not,
   *     its log is removed
   */
  public AttemptLogs limited(Predicate<Entry> isShown) {
    Map<String, Integer> last = new HashMap<>();
    entries.forEach(entry -> last.merge(entry.step, entry.attempt, Math::max));
    Predicate<Entry> isLast = entry -> last.getOrDefault(entry.step, 0) == entry.attempt;
    List<Entry> kept = entries.stream().filter(isLast.or(isShown)).toList();
    return new AttemptLogs(shortenOldest(kept)).dropLines(isLast.negate()).dropLines(isLast);
  }

  private static List<Entry> shortenOldest(List<Entry> entries) {
    List<Entry> newestFirst = new ArrayList<>();
    long longBytes = 0;
    for (Entry entry : entries.reversed()) {
      longBytes += entry.log.isLong() ? entry.log.size() : 0;
      boolean fits = !entry.log.isLong() || longBytes <= LONG_BYTES_MAX;
      newestFirst.add(fits ? entry : new Entry(entry.step, entry.attempt, entry.log.shortened()));
    }
    return newestFirst.reversed();
  }

  private static int shortSize(Entry entry) {
    return Math.min(entry.log.size(), LogLines.BYTES_MAX);
  }

  private AttemptLogs dropLines(Predicate<Entry> selected) {
    long excess = entries.stream().mapToLong(AttemptLogs::shortSize).sum() - BYTES_MAX;
    if (excess <= 0) {
      return this;
    }
    List<Entry> all = new ArrayList<>(entries);
    for (int i = 0; i < all.size() && excess > 0; i++) {
      Entry entry = all.get(i);
      if (selected.test(entry)) {
        LogLines count = entry.log.withoutLines();
        excess -= shortSize(entry) - count.size();
        all.set(i, new Entry(entry.step, entry.attempt, count));
      }
    }
    return new AttemptLogs(all);
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return lineBytes + (long) OVERHEAD * entries.size();
  }

  public void writeTo(WireWriter out) {
    out.varint(entries.size());
    for (Entry entry : entries) {
      out.text(entry.step);
      out.varint(entry.attempt);
      out.bytes(entry.log.toByteArray());
    }
  }

  /** Reads the logs that {@link #writeTo} has written. */
  public static AttemptLogs readFrom(WireReader in) {
    return new AttemptLogs(
        in.list(
            3,
            () ->
                new Entry(in.text(), in.varintIn(0, Integer.MAX_VALUE), LogLines.of(in.bytes()))));
  }
}
