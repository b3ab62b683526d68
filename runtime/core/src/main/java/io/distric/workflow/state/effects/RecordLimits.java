package io.distric.workflow.state.effects;

import io.distric.command.Command;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * The limits beyond which an {@link EffectRecord} keeps less. They are a value of the partition, so
 * that all replicas decide alike. Only simulations store other limits than {@link #STANDARD}.
 *
 * @param firstRuns number of the first elements or rounds of each loop that have all details
 * @param runsMax number of nested instances, at all depths, up to which elements have all details
 * @param keyBytesMax memory for the keys and elements of counted effects
 */
public record RecordLimits(int firstRuns, int runsMax, int keyBytesMax) {

  public static final RecordLimits STANDARD = new RecordLimits(20, 1000, 32 << 20);

  private static final String KEY = "record-limits";
  private static final int BYTES = 3 * Integer.BYTES;

  /** Returns the limits that the values of a partition contain. */
  public static RecordLimits of(Map<String, byte[]> values) {
    byte[] stored = values.get(KEY);
    if (stored == null || stored.length < BYTES) {
      return STANDARD;
    }
    ByteBuffer numbers = ByteBuffer.wrap(stored);
    return new RecordLimits(numbers.getInt(), numbers.getInt(), numbers.getInt());
  }

  /** Returns the command that stores these limits. */
  public Command.SetValue toCommand() {
    ByteBuffer value =
        ByteBuffer.allocate(BYTES).putInt(firstRuns).putInt(runsMax).putInt(keyBytesMax);
    return new Command.SetValue(KEY, value.array(), null);
  }
}
