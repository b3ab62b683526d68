package io.distric.workflow.state.tables;

import java.util.function.LongSupplier;

/**
 * Where and when the waiting instances of a partition leave the heap. Replicas can have different
 * values, because no result depends on them.
 *
 * @param budget returns the memory for all open instances, which can change; with 0, each waiting
 *     instance leaves at once
 */
public record InstanceDisk(InstanceFiles files, LongSupplier budget) {

  /** Creates the settings with a budget that does not change. */
  public InstanceDisk(InstanceFiles files, long heapBytesMax) {
    this(files, () -> heapBytesMax);
  }

  public long heapBytesMax() {
    return budget.getAsLong();
  }
}
