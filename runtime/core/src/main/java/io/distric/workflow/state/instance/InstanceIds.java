package io.distric.workflow.state.instance;

import io.distric.workflow.plan.Mix;
import java.util.UUID;

/**
 * Creates and splits the ids of instances and tasks. An instance id is a version 8 UUID that
 * consists of the engine time, a hash of the message and 16 zero bits. A task id is the id of its
 * instance with the node's ordinal + 1 in the last 16 bits.
 */
public final class InstanceIds {

  private static final long VERSION_8 = 0x8000L;
  private static final long VARIANT = 0x8000_0000_0000_0000L;
  private static final long TASK_MASK = 0xFFFFL;

  private InstanceIds() {}

  public static UUID of(long now, String client, String messageId, long entropy) {
    long hash = Mix.mix(Mix.mix(entropy, client), messageId);
    long more = Mix.mix(hash);
    long high = now << 16 | VERSION_8 | (hash >>> 52);
    long low = VARIANT | ((more >>> 2) & ~TASK_MASK);
    return new UUID(high, low);
  }

  /**
   * Returns an id between those of the instances that were created before a time and all others.
   */
  public static UUID lowestAt(long millis) {
    return new UUID(Math.clamp(millis, 0, Long.MAX_VALUE >>> 16) << 16, Long.MIN_VALUE);
  }

  public static long createdAt(UUID id) {
    return id.getMostSignificantBits() >>> 16;
  }

  /** Returns the instance id of a task id. Returns instance ids unchanged. */
  public static UUID instanceOf(UUID id) {
    long low = id.getLeastSignificantBits();
    return (low & TASK_MASK) == 0 ? id : new UUID(id.getMostSignificantBits(), low & ~TASK_MASK);
  }

  /** Returns the ordinal of a task's node, or -1 for the id of an instance. */
  public static int ordinalOf(UUID task) {
    return (int) (task.getLeastSignificantBits() & TASK_MASK) - 1;
  }
}
