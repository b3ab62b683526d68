package io.distric.workflow.state.tables;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the room that the nested instances take. It does not depend on which of them are on disk,
 * so all replicas have the same. Confined to the apply thread, except for {@link #bytes}.
 */
public final class NestedLoad {

  /** The memory that a nested instance on disk takes in the heap, in bytes. */
  static final long INSTANCE_BYTES = 400;

  /** The instances can have this multiple of their room on disk. */
  static final int DISK_FACTOR = 16;

  /** A larger record of effects counts in full, because the outer instance gets it. */
  private static final long SMALL_RECORD_BYTES = 4 << 10;

  /**
   * If a loop fails, all instances inside it come back into the heap, and the outer instance gets
   * their states. So those of a step count in full if together they can be larger than this.
   */
  private static final long SMALL_STEP_BYTES = 8 << 20;

  private final AtomicLong bytes = new AtomicLong();

  public NestedLoad() {}

  /** Returns the room that the nested instances take, in bytes. */
  public long bytes() {
    return bytes.get();
  }

  /**
   * Adds to the fields of a nested instance how many like it can run at the same time. The number
   * is stored, because a move can change the list from which it comes.
   *
   * @param elements how many instances its step can run at the same time
   */
  public static TaggedFields withParallel(TaggedFields fields, InstanceHeader outer, int elements) {
    long all = Math.min((long) parallel(outer) * elements, Integer.MAX_VALUE);
    return all > 1
        ? fields.with(Field.PARALLEL, Long.toString(all))
        : fields.without(Field.PARALLEL);
  }

  private static int parallel(InstanceHeader header) {
    String text = header.nesting == null ? null : header.fields.text(Field.PARALLEL);
    return text == null ? 1 : Integer.parseInt(text);
  }

  public void replace(@Nullable InstanceState old, @Nullable InstanceState next) {
    long change = bytesOf(next) - bytesOf(old);
    if (change != 0) {
      bytes.addAndGet(change);
    }
  }

  private static long bytesOf(@Nullable InstanceState instance) {
    if (instance == null || instance.header.nesting == null) {
      return 0;
    }
    long record = instance.effects == null ? 0 : instance.effects.bytes();
    long data = instance.bytes + instance.elementBytes();
    if (data > SMALL_STEP_BYTES / parallel(instance.header)) {
      return INSTANCE_BYTES + data;
    }
    return INSTANCE_BYTES + data / DISK_FACTOR + (record > SMALL_RECORD_BYTES ? record : 0);
  }
}
