package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Families;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.StoppedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the keys of the undo tasks in an instance without a record. Such an instance runs each
 * undo task for one effect only, so all later attempts use the stored key.
 *
 * <p>Attempts below {@link EngineFeature#EFFECT_RECORD} have not stored their keys. This class
 * computes these keys again from the history and the steps of the instance, before a retry or a
 * move changes either. An object of this class serves one retry or move.
 */
final class LegacyUndoKeys {

  /** Has the instances from which expressions read, also those that have ended. */
  private final Decision reading;

  /** Number of keys that were added. */
  private int added;

  private LegacyUndoKeys(EntryContext context) {
    this.reading = Decision.forReading(context);
  }

  /** Stores the key of an undo task that is about to start an attempt, unless it has one. */
  static void beforeAttempt(InstanceDraft instance, PlanNode node) {
    if (lacksKey(instance, node) && instance.has(EngineFeature.EFFECT_RECORD)) {
      String key =
          wasSent(instance.task(node.ordinal()))
              ? LegacyKeys.ofSentUndo(instance, node, false)
              : LegacyKeys.of(instance, node);
      instance.keep(instance.attempts().withUndoKey(node.id(), key));
    }
  }

  /** Stores the missing keys of an instance and its nested ones, before a retry or a move. */
  static void beforeRepair(Decision decision, EngineState state, InstanceState instance) {
    LegacyUndoKeys keys = new LegacyUndoKeys(decision.context());
    if (state.instances.get(instance.header.id()) == null) {
      InstanceState after = keys.withKeys(instance, true, false);
      if (keys.added > 0) {
        decision.change(state.deadLetters, new DeadLetters.Replaced(after));
      }
      return;
    }
    for (InstanceState member : Families.of(instance, state.instances)) {
      int addedBefore = keys.added;
      InstanceState after = keys.withKeys(member, false, false);
      if (keys.added > addedBefore) {
        var _ = decision.draft(after, member);
      }
    }
  }

  private InstanceState withKeys(InstanceState instance, boolean ended, boolean waits) {
    InstanceDraft old = reading.read(instance);
    if (ended && instance.error != null) {
      // The undo tasks have read the failure that started the compensation.
      old.fail(LegacyResets.cause(instance), LegacyResets.firstFailed(instance));
    }
    InstanceDraft next = reading.view(instance);
    for (PlanNode node : old.plan().nodes) {
      TaskState task = old.find(node.ordinal());
      NestedRuns runs = NestedRuns.of(task);
      if (task != null && runs != null) {
        next.step(node).progress(runs.with(withKeys(old, node, runs, waits)));
      } else if (task != null
          && lacksKey(old, node)
          && wasSent(task)
          && task.stage() != TaskState.Stage.COMPLETED) {
        String key = LegacyKeys.ofSentUndo(old, node, waits);
        next.keep(next.attempts().withUndoKey(node.id(), key));
        added++;
      }
    }
    return next.toState();
  }

  private StoppedRuns withKeys(
      InstanceDraft outer, PlanNode node, NestedRuns runs, boolean outerWaits) {
    StoppedRuns before = runs.stopped();
    StoppedRuns stopped = before;
    for (int number = 0; number < before.byNumber().size(); number++) {
      StoppedRun run = before.get(number);
      InstanceHeader header =
          run == null ? null : NestedHeaders.of(outer, node.ordinal(), number, run.id());
      if (run != null && header != null) {
        int addedBefore = added;
        boolean waits = outerWaits || waitsForItsTurn(runs, number, run);
        InstanceState after = withKeys(InstanceState.of(run, header), true, waits);
        stopped = added > addedBefore ? stopped.with(number, withKeysOf(after, run)) : stopped;
      }
    }
    return stopped;
  }

  /** Returns whether a retry has not reached a run yet, to repeat its undos or to continue it. */
  private static boolean waitsForItsTurn(NestedRuns runs, int number, StoppedRun run) {
    return run.undoFailure() == null ? number >= runs.next() : number <= runs.stopped().nextUndo();
  }

  /** The run keeps its own list of steps, which can be that of an earlier version. */
  private static StoppedRun withKeysOf(InstanceState instance, StoppedRun run) {
    Map<String, StoppedRun.Step> nested = new TreeMap<>();
    for (PlanNode node : instance.header.plan.nodes) {
      if (node.work() instanceof PlanNode.RunNested) {
        String name = StoppedRun.name(instance.header.plan, node);
        nested.put(name, new StoppedRun.Step(name, instance.tasks.get(node.ordinal())));
      }
    }
    return new StoppedRun(
        run.id(),
        run.steps().stream().map(step -> nested.getOrDefault(step.name(), step)).toList(),
        run.signals(),
        instance.attempts,
        run.cause(),
        run.undoFailure(),
        run.flags());
  }

  private static boolean lacksKey(InstanceDraft instance, PlanNode node) {
    return node.part() == Part.UNDO && !instance.attempts().undoKeys().containsKey(node.id());
  }

  /** The number of attempts does not tell this, because a move can pass it on to another task. */
  private static boolean wasSent(TaskState task) {
    return task.worker() != null;
  }
}
