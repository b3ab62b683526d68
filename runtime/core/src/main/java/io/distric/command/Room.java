package io.distric.command;

import io.distric.dsl.value.ValueBudget;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * The memory up to which workflows can grow in a partition, see {@link
 * EngineFeature#MEMORY_BUDGET}. The leader stores it among the values of the partition, so that all
 * replicas decide by the same numbers.
 *
 * @param bytes memory for the open instances of the partition
 * @param valueBytesMax the {@link ValueBudget} of a step
 * @param earlierBytes the largest earlier room; 0 if no instance has started with another one
 * @param changedAt the time up to which instances have started with an earlier room
 * @param recordBytes the size that a record of effects can have also in a small room; 0: none
 */
public record Room(
    long bytes, long valueBytesMax, long earlierBytes, long changedAt, long recordBytes) {

  /** The room until a leader stores one. */
  public static final Room INITIAL = new Room(512 << 20, ValueBudget.BYTES_MIN);

  private static final String KEY = "room";
  private static final int NUMBERS = 4;

  /** Creates the room of a partition without instances. */
  public Room(long bytes, long valueBytesMax) {
    this(bytes, valueBytesMax, 0, 0, 0);
  }

  /** Returns the room that the values of a partition contain. */
  public static Room of(Map<String, byte[]> values) {
    byte[] stored = values.get(KEY);
    if (stored == null || stored.length < NUMBERS * Long.BYTES) {
      return INITIAL;
    }
    ByteBuffer numbers = ByteBuffer.wrap(stored);
    return new Room(
        numbers.getLong(),
        numbers.getLong(),
        numbers.getLong(),
        numbers.getLong(),
        numbers.hasRemaining() ? numbers.getLong() : 0);
  }

  /** Returns this room as the successor of another one, with which instances have started. */
  public Room after(Room earlier, long now) {
    return new Room(
        bytes, valueBytesMax, Math.max(earlier.bytes, earlier.earlierBytes), now, recordBytes);
  }

  /**
   * Returns the room by which an instance fails. A smaller room lets an older instance wait, but
   * does not fail it.
   *
   * @param receivedAt the time of its message
   */
  public long bytesFor(long receivedAt) {
    return receivedAt <= changedAt ? Math.max(bytes, earlierBytes) : bytes;
  }

  /** Returns the part of the room up to which nested instances of a depth start: 2/3, 3/4, 4/5… */
  public long nestedBytes(int depth) {
    return bytes / (depth + 2) * (depth + 1);
  }

  /** Returns the command that stores this room. */
  public Command.SetValue toCommand() {
    ByteBuffer value = ByteBuffer.allocate((NUMBERS + (recordBytes == 0 ? 0 : 1)) * Long.BYTES);
    value.putLong(bytes).putLong(valueBytesMax).putLong(earlierBytes).putLong(changedAt);
    if (recordBytes != 0) {
      value.putLong(recordBytes);
    }
    return new Command.SetValue(KEY, value.array(), null);
  }
}
