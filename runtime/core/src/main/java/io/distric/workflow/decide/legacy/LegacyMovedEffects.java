package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.decide.effects.MoveRefusals;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.PastAttempt;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the started steps of an instance without a record in two versions, also in the nested
 * instances that a retry can continue. A move must not repeat an effect with a new idempotency key,
 * or send another request with the old one. Changes no state. Used once.
 */
final class LegacyMovedEffects {

  private final KeyHistory history;
  private final Doubts doubts;

  /** For each task whose input the move changes: the hash of its first input, by its key. */
  private final SortedMap<String, String> inputs;

  /** The effects that compensation cannot reach, see {@link LegacyEarlierEffects}. */
  private final SortedMap<String, String> effects;

  /** Each version reads its outer instances from a table of its own. */
  private final Decision oldVersion;

  private final Decision newVersion;

  LegacyMovedEffects(EntryContext context, KeyHistory history, Doubts doubts) {
    this.doubts = doubts;
    this.history = history;
    this.inputs = new TreeMap<>(history.inputs());
    this.effects = new TreeMap<>(history.effects());
    this.oldVersion = Decision.forReading(context);
    this.newVersion = Decision.forReading(context);
  }

  /** Returns the history for the moved instance, after {@link #obstacle} has found none. */
  KeyHistory history() {
    return new KeyHistory(history.moved(), history.undone(), history.first(), inputs, effects);
  }

  /**
   * Returns why an instance must not continue in its state after a move, or null. Also collects
   * what {@link #history} returns.
   */
  @Nullable String obstacle(InstanceState before, InstanceState after) {
    InstanceDraft old = oldVersion.read(before);
    InstanceDraft moved = newVersion.read(after);
    for (PlanNode oldNode : old.plan().nodes) {
      TaskState task = old.find(oldNode.ordinal());
      PlanNode node = moved.plan().counterpart(oldNode);
      if (task == null
          || node == null
          || node.part() == Part.ON_FAILURE
          || !node.kind().equals(oldNode.kind())) {
        continue;
      }
      String obstacle =
          node.work() instanceof PlanNode.RunTask
              ? ofTask(old, oldNode, moved, node)
              : ofNested(old, oldNode, moved, node);
      if (obstacle != null) {
        return obstacle;
      }
    }
    return null;
  }

  private @Nullable String ofTask(
      InstanceDraft old, PlanNode oldNode, InstanceDraft moved, PlanNode node) {
    TaskState task = old.task(oldNode.ordinal());
    if (task.attempt() == 0 || node.task().idempotencyKey() != null) {
      return null;
    }
    Value sent = IdempotencyKeys.effect(old, oldNode.task(), old.scope());
    if (sent.equals(IdempotencyKeys.effect(moved, node.task(), moved.scope()))) {
      return null;
    }
    if (!task.isFinished(node)
        && !MoveRefusals.onlyReads(node.task())
        && isUnknown(task, node.id(), old.attempts().past())) {
      return MoveRefusals.unknownEffectMessage(old, node);
    }
    if (old.has(EngineFeature.EFFECT_RECORD)
        && old.header().nesting != null
        && task.isFinished(node)) {
      doubts.add(
          node.id(),
          "the tasks after '" + node.id() + "' could get new keys",
          "keep its parameters");
      if (doubts.finalRefusal() != null) {
        return doubts.finalRefusal();
      }
    }
    Value first = IdempotencyKeys.effect(old, oldNode.task(), IdempotencyKeys.firstRun(old));
    inputs.putIfAbsent(LegacyKeys.place(old.header(), oldNode), IdempotencyKeys.hash(old, first));
    return null;
  }

  /** Returns whether an attempt without a result may have had an effect. */
  static boolean isUnknown(TaskState task, String step, List<PastAttempt> past) {
    return task.mayHaveTakenEffect()
        || task.stage() == Stage.RUNNING
        || (task.stage() == Stage.CANCELLED && task.startedAt() != 0)
        || past.stream()
            .filter(attempt -> attempt.step().equals(step))
            .anyMatch(attempt -> TaskError.leavesEffectUnknown(attempt.error().code()));
  }

  private @Nullable String ofNested(
      InstanceDraft old, PlanNode oldNode, InstanceDraft moved, PlanNode node) {
    NestedRuns runs = old.task(oldNode.ordinal()).runs();
    if (runs == null) {
      return null;
    }
    if (runs.results().size() > 0 && !old.header().compensates() && moved.header().compensates()) {
      // The completed instances were not held, so that they cannot be undone.
      String outermost = outermostStep(old, oldNode);
      effects.put(outermost, outermost);
    }
    for (int number = 0; number < runs.stopped().byNumber().size(); number++) {
      StoppedRun run = runs.stopped().get(number);
      InstanceHeader after =
          run == null ? null : NestedHeaders.of(moved, node.ordinal(), number, run.id());
      if (run == null || after == null) {
        continue;
      }
      String obstacle = MoveRefusals.missingStep(run, after);
      InstanceHeader before = NestedHeaders.of(old, oldNode.ordinal(), number, run.id());
      if (obstacle == null && before != null) {
        obstacle = obstacle(InstanceState.of(run, before), InstanceState.of(run, after));
      }
      if (obstacle != null) {
        return obstacle;
      }
    }
    return null;
  }

  private static String outermostStep(InstanceDraft instance, PlanNode node) {
    String step = node.id();
    Nesting nesting = instance.header().nesting;
    while (nesting != null) {
      InstanceState outer =
          Objects.requireNonNull(instance.decision().instances.get(nesting.outer()));
      step = outer.header.plan.node(nesting.ordinal()).id();
      nesting = outer.header.nesting;
    }
    return step;
  }
}
