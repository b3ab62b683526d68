package io.distric.workflow.state.queue;

import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.Comparator;

/** The entry of a task in the {@link ReadyQueue}. */
public final class WaitingTask {

  static final Comparator<WaitingTask> OLDEST_FIRST =
      (one, other) ->
          one.age == other.age
              ? Long.compare(one.place, other.place)
              : Long.compare(one.age, other.age);

  /** The halves of the instance id. */
  public final long high;

  public final long low;
  public final int ordinal;

  /** Position of the instance in the order of creation; 0 up to engine level 2. */
  final long age;

  /** Position of the task in the order of arrival. */
  final long place;

  /** The name of its partner, see {@link PartnerUses}. */
  final String partner;

  /**
   * Whether the {@link ClaimGate} or a new engine level has taken the task out of its lane again.
   */
  boolean isRetracted;

  public WaitingTask(long high, long low, int ordinal, long age, long place, String partner) {
    this.high = high;
    this.low = low;
    this.ordinal = ordinal;
    this.age = age;
    this.place = place;
    this.partner = partner;
  }

  WaitingTask copy() {
    return new WaitingTask(high, low, ordinal, age, place, partner);
  }

  /** Returns whether the entry still counts. */
  boolean waits(InstanceTable instances) {
    return !isRetracted
        && switch (instances.slot(high, low)) {
          case null -> false;
          case StoredInstance stored -> stored.isReady(ordinal, place);
          case InstanceState instance -> {
            // A move can have given the instance fewer steps.
            TaskState task = ordinal >= instance.tasks.size() ? null : instance.tasks.get(ordinal);
            yield task != null && task.stage() == TaskState.Stage.READY && task.mark() == place;
          }
        };
  }
}
