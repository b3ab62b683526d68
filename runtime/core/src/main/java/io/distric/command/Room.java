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
 */
public record Room(long bytes, long valueBytesMax) {

  /** The room until a leader stores one. */
  public static final Room INITIAL = new Room(512 << 20, ValueBudget.BYTES_MIN);

  private static final String KEY = "room";

  /** Returns the room that the values of a partition contain. */
  public static Room of(Map<String, byte[]> values) {
    byte[] stored = values.get(KEY);
    if (stored == null || stored.length < 2 * Long.BYTES) {
      return INITIAL;
    }
    ByteBuffer numbers = ByteBuffer.wrap(stored);
    return new Room(numbers.getLong(), numbers.getLong());
  }

  /** Returns the part of the room up to which nested instances of a depth start: 2/3, 3/4, 4/5… */
  public long nestedBytes(int depth) {
    return bytes / (depth + 2) * (depth + 1);
  }

  /** Returns the command that stores this room. */
  public Command.SetValue toCommand() {
    byte[] value =
        ByteBuffer.allocate(2 * Long.BYTES).putLong(bytes).putLong(valueBytesMax).array();
    return new Command.SetValue(KEY, value, null);
  }
}
