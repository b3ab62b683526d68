package io.distric.dsl.window;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The state of all windows. Equal calls in equal order give equal results
 * and equal snapshots.
 *
 * <p>Messages can arrive out of order. A message is counted in the step of its own time, and sees
 * the window that ends at the newest step of its key. If that window does not hold its step any
 * more, the message sees only itself and is not stored.
 *
 * <p>A message from a clock that is far ahead replaces all steps of its key. With {@link
 * TimeBounds}, the state keeps a spare copy of these steps, and returns to it when the clock is
 * right again.
 */
public final class WindowState {

  private final TreeMap<Long, KeyTable> windows = new TreeMap<>();
  private final ByteWriter buffer = new ByteWriter();

  /**
   * The size of a window.
   *
   * @param keys number of keys, including expired ones that were not removed yet
   * @param bytes estimated memory
   * @param evicted number of keys that {@link WindowState#evict} has removed
   */
  public record Usage(WindowShape window, long keys, long bytes, long evicted) {}

  /** Creates a state without messages. */
  public WindowState() {}

  /** Reads the output of {@link Snapshot#writeTo}. */
  public static WindowState readFrom(DataInput in) throws IOException {
    WindowState state = new WindowState();
    for (int left = in.readInt(); left > 0; left--) {
      WindowShape shape = WindowShape.fromBytes(readSized(in));
      KeyTable table = new KeyTable(shape, in.readLong());
      for (int keys = in.readInt(); keys > 0; keys--) {
        table.put(readSized(in));
      }
      state.windows.put(shape.id(), table);
    }
    return state;
  }

  /**
   * Returns the values of a key. An access that counts adds its message first. An access that only
   * reads changes nothing.
   *
   * @param timeMillis time of the message; a time far in the future hides all earlier messages of
   *     the key until then. The {@link WindowAccess#ownTime} replaces it.
   * @return the values for {@link WindowCodec#values}
   */
  public byte[] apply(WindowAccess access, long timeMillis) {
    return apply(access, timeMillis, TimeBounds.NONE);
  }

  /** Does the same as {@link #apply(WindowAccess, long)} for times that can be wrong. */
  public byte[] apply(WindowAccess access, long timeMillis, TimeBounds bounds) {
    return apply(access, timeMillis, bounds, true);
  }

  /** Returns the same values as {@link #apply}, but changes nothing. */
  public byte[] peek(WindowAccess access, long timeMillis) {
    return peek(access, timeMillis, TimeBounds.NONE);
  }

  /** Does the same as {@link #peek(WindowAccess, long)} for times that can be wrong. */
  public byte[] peek(WindowAccess access, long timeMillis, TimeBounds bounds) {
    return apply(access, timeMillis, bounds, false);
  }

  /**
   * Takes a counted message out of its step. Does nothing if the key has lost this step. The caller
   * must do this at most once for each time that the message was counted.
   *
   * @param access the access that has counted; its aggregates must be {@link Aggregate#isReversible
   *     reversible}
   * @param timeMillis the time with which the message was counted
   */
  public void uncount(WindowAccess access, long timeMillis) {
    KeyTable table = windows.get(access.window().id());
    byte[] stored = table == null ? null : table.get(access.keyHigh(), access.keyLow());
    if (table != null && stored != null) {
      long step = access.window().step(access.time(timeMillis));
      table.put(KeyRemoval.uncounted(stored, access, step, buffer));
    }
  }

  /** Whether a message of this time is older than the whole window of its key. */
  public boolean isTooLate(WindowAccess access, long timeMillis) {
    KeyTable table = windows.get(access.window().id());
    byte[] stored = table == null ? null : table.get(access.keyHigh(), access.keyLow());
    long step = access.window().step(access.time(timeMillis));
    return stored != null && step <= KeyRecord.newestStep(stored) - WindowShape.STEPS;
  }

  private byte[] apply(WindowAccess access, long receivedAt, TimeBounds bounds, boolean stores) {
    long timeMillis = access.time(receivedAt);
    WindowShape shape = access.window();
    KeyTable table = windows.get(shape.id());
    byte[] stored = table == null ? null : table.valid(access, bounds.latest());
    long step = shape.step(timeMillis);
    long newest = stored == null ? step : Math.max(step, KeyRecord.newestStep(stored));
    boolean tooLate = step <= newest - WindowShape.STEPS;
    byte[] old = tooLate ? null : stored;
    long oldestStep = (tooLate ? step : newest) - WindowShape.STEPS + 1;
    byte[] inputs = access.inputs();
    if (inputs == null) {
      KeyTotals read = new KeyTotals(shape, old, oldestStep);
      return shape.detailed() ? read.toBytes(read, timeMillis, buffer) : read.toBytes(buffer);
    }
    byte[] updated = KeyUpdate.counted(old, access, inputs, step, buffer);
    if (stores && !tooLate) {
      KeyTable target = windows.computeIfAbsent(shape.id(), _ -> new KeyTable(shape, 0));
      target.use(shape);
      if (old != null && timeMillis > bounds.trusted() && KeyRecord.end(old) <= timeMillis) {
        target.keepSpare(access, bounds.trusted());
      }
      target.put(updated);
    }
    KeyTotals totals = new KeyTotals(shape, updated, oldestStep);
    if (!shape.detailed() && !shape.aggregates().contains(Aggregate.PREVIOUS)) {
      return totals.toBytes(buffer);
    }
    KeyTotals before = new KeyTotals(shape, old, oldestStep);
    totals.takePrevious(before);
    return shape.detailed() ? totals.toBytes(before, timeMillis, buffer) : totals.toBytes(buffer);
  }

  /**
   * Frees the memory of keys whose messages have all expired. This does not change the results for
   * messages of the given time or later.
   *
   * @param beforeMillis the earliest time at which further messages can be received
   * @param keysMax limits the work of this call
   * @return the number of removed keys
   */
  public int expire(long beforeMillis, int keysMax) {
    int removed = 0;
    for (KeyTable table : windows.values()) {
      while (removed < keysMax && table.expireOldest(beforeMillis)) {
        removed++;
      }
    }
    return removed;
  }

  /**
   * Moves keys with messages after a time to the end of the order in which {@link #expire} works.
   * They would otherwise keep all keys behind them in memory.
   *
   * @param keysMax limits the work for each window
   */
  public void postponeAfter(long timeMillis, int keysMax) {
    windows.values().forEach(table -> table.postponeAfter(timeMillis, keysMax));
  }

  /**
   * Removes the least recently counted key of the largest window until the state fits a limit. So a
   * flood of new keys in one window does not empty smaller windows.
   *
   * @return the number of removed keys
   */
  public int evict(long bytesMax) {
    int removed = 0;
    for (; bytes() > Math.max(0, bytesMax); removed++) {
      KeyTable largest = windows.firstEntry().getValue();
      for (KeyTable table : windows.values()) {
        largest = table.bytes() > largest.bytes() ? table : largest;
      }
      largest.evictOldest();
    }
    return removed;
  }

  /** Removes all windows except those with the given {@link WindowShape#id ids}. */
  public void retain(Set<Long> windowIds) {
    windows.keySet().retainAll(windowIds);
  }

  /** Returns the window with an id; null if it has counted nothing, or was removed. */
  public @Nullable WindowShape shape(long windowId) {
    KeyTable table = windows.get(windowId);
    return table == null ? null : table.usage().window();
  }

  /** Returns the estimated memory of all windows. */
  public long bytes() {
    long bytes = 0;
    for (KeyTable table : windows.values()) {
      bytes += table.bytes();
    }
    return bytes;
  }

  /** Returns the number of keys in all windows. */
  public long keys() {
    return windows.values().stream().mapToLong(KeyTable::size).sum();
  }

  /** Returns a checksum of all keys and their values. It takes no time for each key. */
  public long checksum() {
    return windows.values().stream().mapToLong(KeyTable::checksum).sum();
  }

  /** Returns the size of each window that has counted a message. */
  public List<Usage> usage() {
    return windows.values().stream().map(KeyTable::usage).toList();
  }

  /** Returns a copy that shares the data of the keys. It takes eight bytes for each key. */
  public Snapshot snapshot() {
    return new Snapshot(windows.values().stream().map(KeyTable::copy).toList());
  }

  private static byte[] readSized(DataInput in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return bytes;
  }

  /** The state at one moment. Immutable; any thread. */
  public static final class Snapshot {

    private final List<KeyTable.Copy> tables;

    private Snapshot(List<KeyTable.Copy> tables) {
      this.tables = tables;
    }

    /** Writes the state for {@link WindowState#readFrom}. */
    public void writeTo(DataOutput out) throws IOException {
      out.writeInt(tables.size());
      for (KeyTable.Copy table : tables) {
        writeSized(table.shape().toBytes(), out);
        out.writeLong(table.evicted());
        out.writeInt(table.size());
        for (int entry = table.oldest(); entry >= 0; entry = table.newer()[entry]) {
          writeSized(table.records()[entry], out);
        }
      }
    }

    private static void writeSized(byte[] bytes, DataOutput out) throws IOException {
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }
}
