package io.distric.facts;

import io.distric.dsl.window.WindowAccess;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keys of reversible windows that were last reset or evicted. An {@link Uncount} of an earlier
 * message must not subtract it from later messages of such a key. All numbers are those of {@link
 * WindowValues#sequence}. Guarded by the lock of the {@link FactsMachine}.
 */
final class RemovedKeys {

  static final int KEYS_MAX = 10_000;

  /** The last counted message at the removal of each key, oldest first. */
  private final LinkedHashMap<Key, Long> removals = new LinkedHashMap<>();

  /** For each reversible window, the message after which all its removals are known. */
  private final Map<Long, Long> knownAfter = new TreeMap<>();

  private long checksum;

  private record Key(long window, long high, long low) {

    long checksum(long sequence) {
      return (high | 1) * (sequence + 1) + low;
    }
  }

  boolean isEmpty() {
    return knownAfter.isEmpty() && removals.isEmpty();
  }

  /** Returns 0 if no key was removed. */
  long checksum() {
    return checksum;
  }

  /** Begins to record the removals of reversible windows. Other windows cost nothing. */
  void watch(List<Long> windows, long sequence) {
    for (Long window : windows) {
      knownAfter.putIfAbsent(window, sequence);
    }
  }

  /** Notes that all other windows have lost all keys. */
  void retain(Set<Long> windows) {
    knownAfter.keySet().retainAll(windows);
  }

  void add(long window, long keyHigh, long keyLow, long sequence) {
    if (!knownAfter.isEmpty() && knownAfter.containsKey(window)) {
      add(new Key(window, keyHigh, keyLow), sequence);
    }
  }

  private void add(Key key, long sequence) {
    Long replaced = removals.putLast(key, sequence);
    checksum += key.checksum(sequence) - (replaced == null ? 0 : key.checksum(replaced));
    if (removals.size() > KEYS_MAX) {
      Map.Entry<Key, Long> oldest = removals.pollFirstEntry();
      checksum -= oldest.getKey().checksum(oldest.getValue());
      knownAfter.computeIfPresent(
          oldest.getKey().window(), (_, known) -> Math.max(known, oldest.getValue()));
    }
  }

  /** Returns true only if it is certain that a key was not removed since it counted a message. */
  boolean hasKept(WindowAccess key, long sequence) {
    long window = key.window().id();
    return sequence > knownAfter.getOrDefault(window, Long.MAX_VALUE)
        && sequence > removals.getOrDefault(new Key(window, key.keyHigh(), key.keyLow()), 0L);
  }

  LogMachine.Snapshot copy() {
    Map<Long, Long> windows = new TreeMap<>(knownAfter);
    Map<Key, Long> keys = new LinkedHashMap<>(removals);
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(windows.size());
      for (Map.Entry<Long, Long> window : windows.entrySet()) {
        out.writeLong(window.getKey());
        out.writeLong(window.getValue());
      }
      out.writeInt(keys.size());
      for (Map.Entry<Key, Long> removal : keys.entrySet()) {
        out.writeLong(removal.getKey().window());
        out.writeLong(removal.getKey().high());
        out.writeLong(removal.getKey().low());
        out.writeLong(removal.getValue());
      }
    };
  }

  void restore(DataInputStream in) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      knownAfter.put(in.readLong(), in.readLong());
    }
    for (int left = in.readInt(); left > 0; left--) {
      add(new Key(in.readLong(), in.readLong(), in.readLong()), in.readLong());
    }
  }
}
