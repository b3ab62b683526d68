package io.distric.facts;

import io.distric.dsl.window.WindowAccess;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The keys that were reset last. An {@link Uncount} of a message from before a reset must not
 * subtract it from later messages. Guarded by the lock of the {@link FactsMachine}.
 */
final class RecentResets {

  private static final int KEYS_MAX = 10_000;

  /** The number of counted messages at the reset of each key, oldest first. */
  private final LinkedHashMap<Key, Long> sequences = new LinkedHashMap<>();

  private long checksum;

  /** The hash includes the window. */
  private record Key(long high, long low) {

    long checksum(long sequence) {
      return (high | 1) * (sequence + 1) + low;
    }
  }

  boolean isEmpty() {
    return sequences.isEmpty();
  }

  /** Returns 0 if no key was reset. */
  long checksum() {
    return checksum;
  }

  void add(WindowAccess key, long sequence) {
    add(new Key(key.keyHigh(), key.keyLow()), sequence);
  }

  private void add(Key key, long sequence) {
    Long replaced = sequences.putLast(key, sequence);
    checksum += key.checksum(sequence) - (replaced == null ? 0 : key.checksum(replaced));
    if (sequences.size() > KEYS_MAX) {
      Map.Entry<Key, Long> oldest = sequences.pollFirstEntry();
      checksum -= oldest.getKey().checksum(oldest.getValue());
    }
  }

  /** Whether a reset has removed the message with a {@link WindowValues#sequence} from a key. */
  boolean hasRemoved(WindowAccess key, long sequence) {
    return sequence <= sequences.getOrDefault(new Key(key.keyHigh(), key.keyLow()), 0L);
  }

  LogMachine.Snapshot copy() {
    Map<Key, Long> then = new LinkedHashMap<>(sequences);
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(then.size());
      for (Map.Entry<Key, Long> reset : then.entrySet()) {
        out.writeLong(reset.getKey().high());
        out.writeLong(reset.getKey().low());
        out.writeLong(reset.getValue());
      }
    };
  }

  void restore(DataInputStream in) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      add(new Key(in.readLong(), in.readLong()), in.readLong());
    }
  }
}
