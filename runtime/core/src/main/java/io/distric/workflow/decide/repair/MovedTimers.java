package io.distric.workflow.decide.repair;

import io.distric.api.Event;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Waits;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.decide.values.TimeOptions.Deadline;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.steps.TaskState;
import org.jspecify.annotations.Nullable;

/** Computes the timers of a moved instance again, from the start of their steps. */
final class MovedTimers {

  private MovedTimers() {}

  /** Returns the deadline of an instance in another version. */
  static long deadline(InstanceHeader old, InstanceHeader target) {
    long limit = target.limitMillis();
    long oldLimit = old.limitMillis();
    if (limit == Long.MAX_VALUE) {
      return limit;
    }
    // A retry has given the instance its whole time again.
    return old.deadline == Long.MAX_VALUE || oldLimit == Long.MAX_VALUE
        ? Math.max(InstanceIds.createdAt(old.id()), old.start.notBefore()) + limit
        : old.deadline - oldLimit + limit;
  }

  /** Sets the timer of a step, and the values that it shows. Returns why it cannot, or null. */
  static @Nullable String update(
      InstanceDraft old, PlanNode oldNode, InstanceDraft moved, PlanNode node) {
    TaskState task = moved.task(node.ordinal());
    if (task.stage() == TaskState.Stage.PAUSED && node.work() instanceof PlanNode.Wait wait) {
      Deadline end = Waits.deadline(moved, node, wait, task.startedAt());
      moved.step(node).setTimer(Waits.extended(moved, wait, end.time(), task.extensionMillis()));
      Event.Failure failure =
          end.failure() == null ? Waits.showAgain(moved, node, wait) : end.failure();
      return failure == null ? null : "in that version, " + failure.message();
    }
    if (task.stage() == TaskState.Stage.NESTED
        && task.mark() != Long.MAX_VALUE
        && oldNode.work() instanceof PlanNode.Repeat before
        && node.work() instanceof PlanNode.Repeat after) {
      long ended = task.mark() - TimeOptions.nextRound(old, oldNode, before, 0).time();
      Deadline next = TimeOptions.nextRound(moved, node, after, ended);
      moved.step(node).setTimer(next.time());
      return next.failure() == null ? null : "in that version, " + next.failure().message();
    }
    return null;
  }
}
