package io.distric.facts;

import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowState;
import io.distric.facts.FactsOutcome.FillRefused;
import io.distric.facts.WindowCommand.FillPart;
import io.distric.facts.WindowCommand.FinishFill;
import io.distric.facts.WindowCommand.PastMessage;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * When each window began to count, and the fills that add the time before. All maps have the ids of
 * windows as keys. Guarded by the lock of the {@link FactsMachine}.
 */
final class WindowHistory {

  /** An unfinished fill is dropped after this time without a part. */
  private static final long IDLE_MILLIS = Duration.ofMinutes(10).toMillis();

  private final TreeMap<Long, Coverage> coverage = new TreeMap<>();
  private final TreeMap<Long, Fill> open = new TreeMap<>();

  /** The fills in force, so that a repeated command gets its first answer. */
  private final TreeMap<Long, Fill> finished = new TreeMap<>();

  private final RemovedKeys removed = new RemovedKeys();

  RemovedKeys removed() {
    return removed;
  }

  boolean isEmpty() {
    return coverage.isEmpty() && removed.isEmpty();
  }

  Optional<Coverage> coverage(long window) {
    return Optional.ofNullable(coverage.get(window));
  }

  /** The memory of the unfinished fills. */
  long openBytes() {
    long bytes = 0;
    for (Fill fill : open.values()) {
      bytes += fill.keys().bytes();
    }
    return bytes;
  }

  long checksum() {
    long sum = openBytes() + removed.checksum();
    for (Coverage known : coverage.values()) {
      sum = 31 * sum + known.completeSince() + known.earliest();
    }
    return sum;
  }

  /** Notes a message before a window counts it. */
  void counting(long window, long receivedAt, long time, WindowState state) {
    Coverage known = begin(window, receivedAt, state);
    if (receivedAt < known.began() || time < known.earliest()) {
      coverage.put(window, known.counting(receivedAt, time));
    }
  }

  /** Notes the windows of the catalog, and forgets all others. */
  void retain(Set<Long> windows, long wall, WindowState state) {
    coverage.keySet().retainAll(windows);
    open.keySet().retainAll(windows);
    finished.keySet().retainAll(windows);
    windows.forEach(window -> begin(window, wall, state));
  }

  private Coverage begin(long window, long time, WindowState state) {
    Coverage known = coverage.get(window);
    if (known == null) {
      known = Coverage.beginning(time, !state.has(window));
      coverage.put(window, known);
    }
    return known;
  }

  void dropIdle(long now) {
    open.values().removeIf(fill -> now - fill.touchedAt() > IDLE_MILLIS);
  }

  /** Drops the unfinished fills if they need more than some bytes, so that they evict no keys. */
  void makeRoom(long bytesMax) {
    if (!open.isEmpty() && openBytes() > bytesMax) {
      open.clear();
    }
  }

  /** Notes that a window has lost a key because of its memory. */
  void lost(long window, long now) {
    coverage.computeIfPresent(window, (_, known) -> known.losing(now));
  }

  void reset(WindowAccess key, long sequence) {
    removed.add(key.window().id(), key.keyHigh(), key.keyLow(), sequence);
    open.values().forEach(fill -> fill.keys().reset(key));
  }

  /**
   * Adds a part to a fill.
   *
   * @param bytesMax the memory for all unfinished fills
   */
  FactsOutcome add(FillPart part, long now, long latenessMillis, long bytesMax) {
    Coverage known = coverage.get(part.window());
    if (known == null || !known.fillable()) {
      return known == null ? FillRefused.INTERRUPTED : FillRefused.BEGINNING_UNKNOWN;
    }
    if (find(finished, part.window(), part.fill()).isPresent()) {
      return FillRefused.FINISHED;
    }
    Fill fill = find(open, part.window(), part.fill()).orElseGet(() -> empty(part.fill()));
    if (part.number() != fill.parts()) {
      return part.number() < fill.parts()
          ? new FactsOutcome.Filled(fill.counts(), known)
          : FillRefused.INTERRUPTED;
    }
    int counted = 0;
    long gapEnd = fill.gapEnd();
    for (PastMessage message : part.messages()) {
      gapEnd = Math.max(gapEnd, known.gapEnd(message));
      if (known.precedes(message)) {
        var _ = fill.keys().apply(message.access(), message.time());
        counted++;
      }
    }
    var _ = fill.keys().expire(now - latenessMillis, Integer.MAX_VALUE);
    FillCounts counts = fill.counts().plus(part, counted);
    open.put(
        part.window(), new Fill(fill.id(), fill.parts() + 1, counts, now, gapEnd, fill.keys()));
    if (openBytes() > bytesMax) {
      open.remove(part.window());
      return FillRefused.NO_ROOM;
    }
    return new FactsOutcome.Filled(counts, known);
  }

  FactsOutcome finish(FinishFill finish, WindowState state) {
    long window = finish.window();
    Coverage known = coverage.get(window);
    Optional<Fill> repeated = find(finished, window, finish.fill());
    if (known != null && repeated.isPresent()) {
      return new FactsOutcome.Filled(repeated.get().counts(), known);
    }
    Fill fill = find(open, window, finish.fill()).orElse(null);
    if (known == null || fill == null || fill.parts() != finish.parts()) {
      return FillRefused.INTERRUPTED;
    }
    Optional<FillRefused> useless = fill.counts().refusal(finished.containsKey(window));
    if (useless.isPresent()) {
      return useless.get();
    }
    state.fill(window, fill.keys());
    open.remove(window);
    finished.put(window, new Fill(fill.id(), fill.parts(), fill.counts(), 0, 0, new WindowState()));
    Coverage filled = known.filled(Math.max(finish.since(), fill.gapEnd()));
    coverage.put(window, filled);
    return new FactsOutcome.Filled(fill.counts(), filled);
  }

  private static Optional<Fill> find(Map<Long, Fill> fills, long window, String id) {
    return Optional.ofNullable(fills.get(window)).filter(fill -> fill.id().equals(id));
  }

  private static Fill empty(String id) {
    return new Fill(id, 0, FillCounts.NONE, 0, 0, new WindowState());
  }

  /** Returns a copy that includes the filled keys of a state. */
  LogMachine.Snapshot copy(WindowState state) {
    Map<Long, Coverage> known = new TreeMap<>(coverage);
    LogMachine.Snapshot openThen = copy(open);
    LogMachine.Snapshot finishedThen = copy(finished);
    LogMachine.Snapshot removedThen = removed.copy();
    WindowState.Snapshot keys = state.snapshotOfFills();
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(known.size());
      for (Map.Entry<Long, Coverage> window : known.entrySet()) {
        out.writeLong(window.getKey());
        window.getValue().write(out);
      }
      openThen.writeTo(out);
      finishedThen.writeTo(out);
      removedThen.writeTo(out);
      keys.writeTo(out);
    };
  }

  private static LogMachine.Snapshot copy(Map<Long, Fill> fills) {
    Map<Long, LogMachine.Snapshot> copies = new TreeMap<>();
    fills.forEach((window, fill) -> copies.put(window, fill.copy()));
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(copies.size());
      for (Map.Entry<Long, LogMachine.Snapshot> fill : copies.entrySet()) {
        out.writeLong(fill.getKey());
        fill.getValue().writeTo(out);
      }
    };
  }

  void restore(DataInputStream in, WindowState state) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      coverage.put(in.readLong(), Coverage.read(in));
    }
    restore(in, open);
    restore(in, finished);
    removed.restore(in);
    WindowState keys = WindowState.readFrom(in);
    coverage.keySet().forEach(window -> state.fill(window, keys));
  }

  private static void restore(DataInputStream in, Map<Long, Fill> fills) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      fills.put(in.readLong(), Fill.read(in));
    }
  }
}
