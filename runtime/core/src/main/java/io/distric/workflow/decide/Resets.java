package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.AttemptHistory;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.TaskState.Stage;
import io.distric.workflow.state.Undoing;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the state from which a retry continues an instance, and resets single steps. */
final class Resets {

  private Resets() {}

  /** Returns the state in which the steps run again that have not finished. */
  static InstanceState steps(InstanceState failed) {
    return steps(failed, new BitSet());
  }

  /**
   * Returns the state in which the steps run again that have not finished.
   *
   * @param anew steps that run from their beginning, also if they have finished
   */
  static InstanceState steps(InstanceState failed, BitSet anew) {
    InstanceHeader header = failed.header;
    @Nullable TaskState[] tasks = failed.tasks.clone();
    AttemptHistory past = failed.attempts;
    for (PlanNode node : header.plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      boolean restarts = anew.get(node.ordinal()) || node.part() != Part.MAIN;
      if (task != null && (restarts || !isFinished(node, task))) {
        past = withPast(past, node, task);
        tasks[node.ordinal()] = reset(header, node, task, restarts ? null : progress(node, task));
      }
    }
    EffectRecord record = Objects.requireNonNull(failed.effects).withCause(null).handled(false);
    record = anew.isEmpty() ? record : ofEarlierRun(record, header.plan, anew);
    return new InstanceState(
        header, Phase.MAIN, false, null, -1, renumber(tasks), tasks, failed.signals, past, record);
  }

  private static EffectRecord ofEarlierRun(EffectRecord record, WorkflowPlan plan, BitSet anew) {
    Set<String> steps = new TreeSet<>();
    anew.stream().forEach(ordinal -> steps.add(plan.node(ordinal).id()));
    return record
        .mapOwn(effect -> steps.contains(effect.step()) ? effect.ofEarlierRun() : effect)
        .mapEnded(
            run ->
                steps.contains(run.place().step())
                    ? run.with(HandOvers.ofEarlierRun(run.record()))
                    : run);
  }

  /** Returns the state in which a dead letter repeats its failed undos. */
  static InstanceState undos(InstanceState failed) {
    EffectRecord record = FailedUndos.repeated(Objects.requireNonNull(failed.effects));
    // A move can have added 'compensate'. A workflow that a finish has stopped never compensates.
    EffectRecord.Cause cause = Objects.requireNonNull(record.cause());
    boolean compensates = failed.header.compensates() && !Blocks.isInterruption(cause);
    return forUndos(failed.with(compensates ? record.with(Undoing.UNFINISHED) : record));
  }

  /** Returns the state in which an ended instance compensates, with the cause in its record. */
  static InstanceState forUndos(InstanceState ended) {
    EffectRecord record = Objects.requireNonNull(ended.effects);
    EffectRecord.Cause cause = Objects.requireNonNull(record.cause());
    WorkflowPlan plan = ended.header.plan;
    @Nullable TaskState[] tasks = ended.tasks.clone();
    for (PlanNode node : plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      Event.Failure own = task == null || task.runs() == null ? null : task.runs().failure();
      // Remove the failed undos from the error of the step.
      if (task != null && own != null && task.stage() == Stage.FAILED && !node.optional()) {
        tasks[node.ordinal()] = task.failed(task.order(), task.completedAt(), own);
      }
    }
    PlanNode failed = plan.named(cause.step());
    return new InstanceState(
        ended.header,
        Phase.COMPENSATION,
        true,
        cause.failure(),
        failed == null ? -1 : failed.ordinal(),
        renumber(tasks),
        tasks,
        ended.signals,
        ended.attempts,
        record.undoing().isUnfinished() ? record.with(Undoing.UNFINISHED) : record);
  }

  /** Ends the steps that an instance has left open, or that a move has added since its end. */
  static void cancelOpenSteps(InstanceDraft instance) {
    for (PlanNode node : instance.plan.nodes) {
      int ordinal = node.ordinal();
      if (!instance.ended(ordinal) && (node.part() == Part.MAIN || instance.begun(ordinal))) {
        instance.tasks[ordinal] =
            TaskState.cancelled(instance.tasks[ordinal], ++instance.ended, instance.context.now());
      }
    }
  }

  /** Lets the steps of {@code on_failure} run again. */
  static void onFailure(InstanceDraft instance) {
    for (PlanNode node : instance.plan.nodes) {
      if (node.part() == Part.ON_FAILURE) {
        again(instance, node);
      }
    }
  }

  /** Lets a step run again, if it has ended. */
  static void again(InstanceDraft instance, PlanNode node) {
    if (instance.ended(node.ordinal())) {
      TaskState task = instance.task(node.ordinal());
      instance.attempts = withPast(instance.attempts, node, task);
      instance.tasks[node.ordinal()] = reset(instance.header, node, task, null);
      instance.ended = renumber(instance.tasks);
      instance.forgetScope();
    }
  }

  private static AttemptHistory withPast(AttemptHistory past, PlanNode node, TaskState task) {
    Event.Failure error = task.error();
    return error == null ? past : past.withPast(node.id(), task, task.completedAt(), error);
  }

  private static @Nullable TaskState reset(
      InstanceHeader header, PlanNode node, TaskState task, @Nullable NestedRuns kept) {
    return task.attempt() == 0 && kept == null
        ? null
        : task.reset(kept, Attempts.earliestRetry(header, node.ordinal(), task));
  }

  /** Returns the progress with which a step continues; null: it starts from its beginning. */
  private static @Nullable NestedRuns progress(PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null || node.work() instanceof PlanNode.Block) {
      return runs == null ? null : runs.again(0);
    }
    if (node.work() instanceof PlanNode.Foreach) {
      // Without elements, the foreach has not read its list yet.
      return runs.items().size() == 0 ? null : runs.again(0);
    }
    if (runs.next() > 0 && runs.stopped().get(runs.next() - 1) != null) {
      return runs.again(runs.next() - 1);
    }
    boolean betweenRounds =
        node.work() instanceof PlanNode.Repeat loop
            && (task.stage() == Stage.CANCELLED || NestedSteps.keepsRounds(loop, task))
            && runs.failure() == null
            && runs.open().isEmpty();
    // An earlier retry may have failed before it could continue the stopped instance.
    return betweenRounds || runs.stopped().get(runs.next()) != null
        ? runs.again(runs.next())
        : null;
  }

  /** Returns whether a step has ended, and a retry without {@code from} does not run it again. */
  static boolean isFinished(PlanNode node, TaskState task) {
    return switch (task.stage()) {
      // A retry must not go on behind a finish.
      case COMPLETED -> !(node.work() instanceof PlanNode.Finish);
      case SKIPPED -> task.error() == null;
      case FAILED -> node.tolerates(task.error());
      case READY, WAITING, RUNNING, CANCELLED, PAUSED, NESTED, RESET -> false;
    };
  }

  /** Closes the gaps in the order of the ended tasks. Returns their number. */
  static int renumber(@Nullable TaskState[] tasks) {
    List<Integer> ended =
        IntStream.range(0, tasks.length)
            .filter(i -> order(tasks[i]) > 0)
            .boxed()
            .sorted(Comparator.comparingInt(i -> order(tasks[i])))
            .toList();
    for (int i = 0; i < ended.size(); i++) {
      int ordinal = ended.get(i);
      tasks[ordinal] = Objects.requireNonNull(tasks[ordinal]).withOrder(i + 1);
    }
    return ended.size();
  }

  private static int order(@Nullable TaskState task) {
    return task == null ? 0 : task.order();
  }
}
