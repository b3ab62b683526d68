package io.distric.workflow.state.tables;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields.Field;
import io.distric.command.UpgradeMark;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.instance.InstanceActivity;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.StoredKeys;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import org.jspecify.annotations.Nullable;

/**
 * The few values of a waiting instance that a node needs when it reads a snapshot, so that it does
 * not have to decode the instance. Each record on disk ends with a summary and the byte 1, or with
 * the byte 0.
 *
 * @param shape a hash of all else that the indexes need, such as the workflow and the awaited
 *     signals. A start takes these from the first instance with the same shape
 * @param bytes see {@link InstanceState#bytes}
 * @param due see {@link InstanceState#due}
 * @param keyHash see {@link StoredKeys#hash}; 0: it has no business key
 */
public record InstanceSummary(long shape, int bytes, long due, int keyHash) {

  private static final int BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

  /**
   * Returns null for an instance of which the heap keeps more than a summary has, and for one that
   * a start must decode for its nested instances.
   */
  public static @Nullable InstanceSummary of(InstanceState instance) {
    InstanceHeader header = instance.header;
    if (header.nesting != null
        || header.pause != null
        || header.labelBytes() > 0
        || instance.phase == Phase.HELD
        || !InstanceActivity.waits(instance)
        || hasNested(instance)) {
      return null;
    }
    String workflow = header.plan.workflow;
    String key = header.start.key();
    // A text must follow a mixed value, or its first letter could cancel a small difference.
    long shape = Mix.mix(InstanceIndex.Group.of(instance).fingerprint(), header.plan.version);
    shape = Mix.mix(Mix.mix(shape, workflow), header.fields.textOrEmpty(Field.CHILD_WORKFLOWS));
    String age = header.fields.text(Field.PLAN_AGE);
    shape = age == null ? shape : Mix.mix(shape, age);
    shape = UpgradeMark.isIn(header.fields) ? Mix.mix(shape, "upgraded") : shape;
    // A release with another hash function for keys gets other shapes.
    shape = Mix.mix(shape, StoredKeys.hash(workflow, "key"));
    int keyHash = key == null ? 0 : StoredKeys.hash(workflow, key);
    return new InstanceSummary(shape, Math.toIntExact(instance.bytes), instance.due(), keyHash);
  }

  private static boolean hasNested(InstanceState instance) {
    for (TaskState task : instance.tasks) {
      NestedRuns runs = task == null ? null : task.runs();
      if (runs != null && (!runs.open().isEmpty() || runs.hasHeld())) {
        return true;
      }
    }
    return false;
  }

  /** Ends the record of an instance. */
  public static void append(WireWriter record, InstanceState instance) {
    InstanceSummary summary = of(instance);
    if (summary != null) {
      record.i64(summary.shape);
      record.i32(summary.bytes);
      record.i64(summary.due);
      record.i32(summary.keyHash);
    }
    record.flag(summary != null);
  }

  /** Returns the summary of a record, or null. */
  public static @Nullable InstanceSummary read(Slice record) {
    int offset = offset(record);
    if (offset == record.length() - 1) {
      return null;
    }
    WireReader in = new WireReader(record.array(), record.offset() + offset, BYTES);
    return new InstanceSummary(in.i64(), in.i32(), in.i64(), in.i32());
  }

  /** Returns the number of bytes before the end that {@link #append} has written. */
  public static int offset(Slice record) {
    if (record.length() <= BYTES) {
      throw new DamagedBytesException("the snapshot is damaged: an instance is too short");
    }
    int last = record.length() - 1;
    return last - (new WireReader(record.array(), record.offset() + last, 1).flag() ? BYTES : 0);
  }
}
