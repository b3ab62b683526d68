package io.distric.workflow.state.instance;

import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The small part of an instance on disk that remains in the heap. Together with its record it gives
 * the whole instance: reading needs neither the outer instance nor the definitions, which can be
 * ahead of it in the middle of a log entry. There are millions of these objects, so each field
 * counts.
 */
public final class StoredInstance implements InstanceSlot, Timed {

  private static final long[] NONE_READY = {};

  public final long high;
  public final long low;
  public final long sequence;
  public final WorkflowPlan plan;

  /** Null if the instance is not nested. */
  public final @Nullable Nested nested;

  /** The ordinal and the position in the queue of each ready task, one after the other. */
  private final long[] ready;

  /** The value of {@link InstanceState#bytes}. */
  public final int bytes;

  /** Size of the record in bytes. */
  public final int length;

  /** Position of the record, see {@code InstanceFiles}. Compaction changes it during snapshots. */
  public volatile long location;

  /** Time of the first timer, or {@link Long#MAX_VALUE}. */
  public final long timerKey;

  /** Position in the {@code TimerHeap}, which alone changes it. */
  public int timerSlot = -1;

  /** Hash and chain of {@link StoredKeys}, which alone changes them. 0: not in that index. */
  public int keyHash;

  @Nullable StoredInstance nextKey;

  /** The properties that a nested instance takes from its outer one. */
  public record Nested(Nesting nesting, KeyHistory history) {}

  public StoredInstance(InstanceState state, long location, int length) {
    InstanceHeader header = state.header;
    this.high = state.high;
    this.low = state.low;
    this.sequence = header.sequence;
    this.plan = header.plan;
    this.nested = header.nesting == null ? null : new Nested(header.nesting, header.history);
    this.bytes = Math.toIntExact(state.bytes);
    this.length = length;
    this.location = location;
    this.timerKey = state.due();
    this.ready = ready(state);
  }

  /** Creates the slot of an instance that is not decoded. */
  public StoredInstance(
      UUID id, long sequence, WorkflowPlan plan, int bytes, long due, long location, int length) {
    this.high = id.getMostSignificantBits();
    this.low = id.getLeastSignificantBits();
    this.sequence = sequence;
    this.plan = plan;
    this.nested = null;
    this.bytes = bytes;
    this.length = length;
    this.location = location;
    this.timerKey = due;
    this.ready = NONE_READY;
  }

  private static long[] ready(InstanceState state) {
    long[] ready = NONE_READY;
    for (int ordinal = 0; ordinal < state.tasks.size(); ordinal++) {
      TaskState task = state.tasks.get(ordinal);
      if (task != null && task.stage() == TaskState.Stage.READY) {
        ready = Arrays.copyOf(ready, ready.length + 2);
        ready[ready.length - 2] = ordinal;
        ready[ready.length - 1] = task.mark();
      }
    }
    return ready;
  }

  public int readyTasks() {
    return ready.length / 2;
  }

  /** Returns whether a task is ready, and has a position in the queue. */
  public boolean isReady(int ordinal, long place) {
    for (int i = 0; i < ready.length; i += 2) {
      if (ready[i] == ordinal && ready[i + 1] == place) {
        return true;
      }
    }
    return false;
  }
}
