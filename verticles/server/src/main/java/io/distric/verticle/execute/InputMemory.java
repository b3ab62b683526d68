package io.distric.verticle.execute;

import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Adds up the memory that JSON inputs can take when tasks parse them. Measuring an input reads all
 * of it, so that happens only near the limit. Confined to the worker's context.
 *
 * @param <K> the owner of an input
 */
final class InputMemory<K> {

  /** At worst, each byte of an input begins a value of this size. */
  private static final long PART_BYTES = ValueBudget.sizeOf(Value.Null.NULL, Long.MAX_VALUE);

  private final LinkedHashMap<K, byte[]> estimated = new LinkedHashMap<>();
  private final Map<K, Long> sizes = new HashMap<>();

  /** The sum of {@link #sizes}, which is never too low. */
  private long bytes;

  void add(K owner, byte[] input) {
    estimated.put(owner, input);
    resize(owner, PART_BYTES * input.length);
  }

  /** Does nothing for an unknown owner. */
  void remove(K owner) {
    estimated.remove(owner);
    Long size = sizes.remove(owner);
    bytes -= size == null ? 0 : size;
  }

  boolean isBelow(long bytesMax) {
    while (bytes >= bytesMax && !estimated.isEmpty()) {
      Map.Entry<K, byte[]> oldest = estimated.pollFirstEntry();
      resize(oldest.getKey(), ValueBudget.sizeOf(oldest.getValue(), 0));
    }
    return bytes < bytesMax;
  }

  private void resize(K owner, long size) {
    Long before = sizes.put(owner, size);
    bytes += size - (before == null ? 0 : before);
  }
}
