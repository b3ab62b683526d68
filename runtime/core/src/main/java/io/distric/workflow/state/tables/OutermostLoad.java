package io.distric.workflow.state.tables;

import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import org.jspecify.annotations.Nullable;

/**
 * Counts the room of the open instances that {@link NestedLoad} leaves out, in the same way. All
 * replicas have the same. Confined to the apply thread.
 */
public final class OutermostLoad {

  private long bytes;
  private int count;

  public OutermostLoad() {}

  /** Returns the room that the outermost instances take, in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns the number of the outermost instances. */
  public int count() {
    return count;
  }

  public void replace(@Nullable InstanceState old, @Nullable InstanceState next) {
    bytes += bytesOf(next) - bytesOf(old);
    count += Long.signum(bytesOf(next)) - Long.signum(bytesOf(old));
  }

  /** Adds an outermost instance on disk. */
  public void add(StoredInstance stored) {
    bytes += room(stored.bytes);
    count++;
  }

  private static long room(long instanceBytes) {
    return NestedLoad.INSTANCE_BYTES + instanceBytes / NestedLoad.DISK_FACTOR;
  }

  private static long bytesOf(@Nullable InstanceState instance) {
    return instance == null || instance.header.nesting != null ? 0 : room(instance.bytes);
  }
}
