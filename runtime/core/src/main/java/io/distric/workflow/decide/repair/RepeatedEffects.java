package io.distric.workflow.decide.repair;

import io.distric.api.ErrorFields;
import io.distric.api.Event;
import io.distric.dsl.ast.Options;
import io.distric.dsl.task.TaskTraits;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.Repeats;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.PastAttempt;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the standing effects of the steps that a retry or a repair runs again, and tells those that
 * can happen twice from those that their idempotency key protects. Used once.
 */
final class RepeatedEffects {

  /** Leaves room for the other entries of a dry run. */
  private static final int LISTED_MAX = 50;

  private final Set<MoveEffect> effects = new LinkedHashSet<>();

  private final ChildPlans children;

  /** The time since which the ids of messages are known. */
  private final long remembered;

  RepeatedEffects(ChildPlans children, long remembered) {
    this.children = children;
    this.remembered = remembered;
  }

  /**
   * Reads the state from which a retry continues.
   *
   * @param onlyEnds whether the retry only repeats undos and {@code on_failure}
   */
  List<MoveEffect> of(InstanceState reset, boolean onlyEnds) {
    if (!onlyEnds) {
      StepSet.of(reset).edit(children, steps -> addSteps(steps, reset));
    }
    if (reset.effects != null) {
      Ending outermost =
          new Ending("", reset.header.plan, it -> reset.tasks.get(it.ordinal()), reset.attempts);
      addEnding(outermost, reset.effects, onlyEnds);
    }
    return List.copyOf(effects);
  }

  /** An instance whose undos and {@code on_failure} can run again. */
  private record Ending(
      String prefix,
      WorkflowPlan plan,
      Function<PlanNode, @Nullable TaskState> tasks,
      AttemptHistory attempts) {}

  private void addEnding(Ending run, EffectRecord record, boolean runsHandlers) {
    for (Effect effect : record.own()) {
      Request sent = effect.awaitsUndo() ? effect.requireUndo().request() : null;
      if (sent != null && sent.isInDoubt()) {
        addUnprotected(run, effect.requireUndo().step(), _ -> true);
      } else if (runsHandlers && effect.is(Effect.ON_FAILURE) && effect.isInDoubt()) {
        addUnprotected(run, effect.step(), node -> isUnfinished(run.tasks.apply(node), node));
      }
    }
    for (EndedRun inner : record.ended().list()) {
      PlanNode step = inner.place().in(run.plan);
      WorkflowPlan plan = step == null ? null : step.innerPlan(children);
      StoppedRun stopped = inner.steps();
      if (plan != null && stopped != null) {
        String prefix = run.prefix + inner.place().name() + ".";
        addEnding(
            new Ending(prefix, plan, node -> taskIn(stopped, node), stopped.attempts()),
            inner.record(),
            inner.counts().unfinished() > 0);
      }
    }
  }

  private static boolean isUnfinished(@Nullable TaskState task, PlanNode node) {
    return task != null && !task.isFinished(node);
  }

  private static @Nullable TaskState taskIn(StoppedRun run, PlanNode node) {
    return run.steps().stream()
        .filter(it -> it.id().equals(node.id()))
        .findFirst()
        .map(StoppedRun.Step::task)
        .orElse(null);
  }

  private void addUnprotected(Ending run, String step, Predicate<PlanNode> runsAgain) {
    PlanNode node = run.plan.withId(step);
    if (node != null
        && node.work() instanceof PlanNode.RunTask
        && runsAgain.test(node)
        && !isKeyKnown(node, run.tasks.apply(node), run.attempts)) {
      add(Repeats.of(run.prefix + step, false), false);
    }
  }

  private void addSteps(StepSet steps, InstanceState reset) {
    EffectRecord record = ForgottenProgress.record(steps, reset.effects);
    if (record == null || !ForgottenProgress.continues(steps) || isCutOff(steps.outer)) {
      return;
    }
    AttemptHistory attempts = steps.outer == null ? reset.attempts : steps.outer.run().attempts();
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      if (!runsAgain(steps, node, task) || hasEndedWait(steps, node)) {
        continue;
      }
      if (node.work() instanceof PlanNode.RunTask) {
        boolean keepsKey = hasSameInput(steps, node, reset) && isKeyKnown(node, task, attempts);
        addTask(steps.prefix, node, record, errors(node, task, attempts), keepsKey);
      } else {
        addNested(steps.prefix, node, NestedRuns.of(task), record);
      }
    }
  }

  /** The retry only closes the block of a wait that has ended, and runs none of its steps. */
  private static boolean isCutOff(StepSet.@Nullable Outer outer) {
    return outer != null
        && (hasEndedWait(outer.steps(), outer.node()) || isCutOff(outer.steps().outer));
  }

  private static boolean hasEndedWait(StepSet steps, PlanNode node) {
    return node.work() instanceof PlanNode.Block block
        && RetryProspects.isFinished(steps, block.owner());
  }

  /** The steps of a stopped run are only reset when it continues. */
  private static boolean runsAgain(StepSet steps, PlanNode node, @Nullable TaskState task) {
    return node.part() == PlanNode.Part.MAIN
        && (task == null
            || (steps.outer == null
                ? task.stage() == TaskState.Stage.RESET
                : !task.isFinished(node)));
  }

  private static Stream<Event.Failure> errors(
      PlanNode node, @Nullable TaskState task, AttemptHistory attempts) {
    return Stream.concat(
        Stream.ofNullable(task == null ? null : task.error()),
        attempts.past().stream().filter(it -> it.step().equals(node.id())).map(it -> it.error()));
  }

  /** A step before this one can get another result, and so change its parameters and its key. */
  private static boolean hasSameInput(StepSet steps, PlanNode node, InstanceState reset) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return Arrays.stream(node.before()).allMatch(it -> RetryProspects.isFinished(steps, it));
    }
    EffectRecord record = ForgottenProgress.record(steps, reset.effects);
    BitSet anew = Resets.undoneSteps(steps.plan, steps.tasks, record);
    return Arrays.stream(node.before()).noneMatch(anew::get)
        && (outer.node().work() instanceof PlanNode.Block
            || hasSameInput(outer.steps(), outer.node(), reset));
  }

  /** Databases, mail servers and brokers know no idempotency key, and nodes forget theirs. */
  private boolean isKeyKnown(PlanNode node, @Nullable TaskState state, AttemptHistory attempts) {
    PlanNode.RunTask task = node.task();
    return !task.options().isSet(Options.AT_MOST_ONCE)
        && !TaskTraits.commits(task.type(), task.options())
        && (TaskTraits.effect(task.type()) != TaskTraits.Effect.SENDS
            || (task.type().equals("message.send")
                && firstStart(node, state, attempts) > remembered));
  }

  /** Returns 0 if the time is unknown. */
  private static long firstStart(PlanNode node, @Nullable TaskState task, AttemptHistory attempts) {
    if (attempts.past().size() >= PastAttempt.KEPT_MAX) {
      return 0;
    }
    return attempts.past().stream()
        .filter(it -> it.step().equals(node.id()))
        .mapToLong(it -> it.startedAt())
        .min()
        .orElse(task == null ? 0 : task.startedAt());
  }

  private void addTask(
      String prefix,
      PlanNode node,
      EffectRecord record,
      Stream<Event.Failure> errors,
      boolean keepsKey) {
    List<Effect> own = record.own().stream().filter(it -> it.step().equals(node.id())).toList();
    own.forEach(it -> add(prefix, it, keepsKey && it.equals(record.last(node.id()))));
    if (!TaskTraits.onlyReads(node.task().type(), node.task().options())
        && own.stream().noneMatch(it -> it.stands() || it.isUndone())) {
      Repeats.ofStatuses(prefix + node.id(), node.task().type(), errors.map(ErrorFields::status))
          .ifPresent(it -> add(it, keepsKey));
    }
  }

  private void addNested(
      String prefix, PlanNode node, @Nullable NestedRuns kept, EffectRecord record) {
    for (EndedRun run : record.ended().list()) {
      if (run.place().step().equals(node.id()) && (kept == null || beginsAgain(run, kept))) {
        addRun(prefix, run);
      }
    }
    if (kept == null) {
      addCounted(prefix, record, node.id() + CountedEffects.INSIDE);
    }
  }

  private static boolean beginsAgain(EndedRun run, NestedRuns kept) {
    int number = run.place().number();
    return kept.stopped().get(number) == null
        && switch (run.place().kind()) {
          case ELEMENT -> kept.results().get(number) == null;
          case ROUND -> number >= kept.next() || run.record().cause() != null;
          case BLOCK, CHILD -> true;
        };
  }

  private void addRun(String outer, EndedRun run) {
    String prefix = outer + run.place().name() + ".";
    run.record().own().forEach(it -> add(prefix, it, false));
    run.record().ended().list().forEach(it -> addRun(prefix, it));
    addCounted(prefix, run.record(), "");
  }

  private void addCounted(String prefix, EffectRecord record, String pathStart) {
    record
        .counted()
        .forEach(
            (path, counted) -> {
              if (counted.count() > 0 && !counted.onFailure() && path.startsWith(pathStart)) {
                add(Repeats.of(prefix + path, true), false);
              }
            });
  }

  /** A detached instance does not start a second time. */
  private void add(String prefix, Effect effect, boolean keepsKey) {
    if (effect.stands() && !effect.is(Effect.START | Effect.ON_FAILURE)) {
      boolean certain = effect.request().isCertain();
      add(
          Repeats.of(prefix + effect.step(), certain),
          keepsKey && !certain && !effect.is(Effect.SUPERSEDED));
    }
  }

  /** Above the limit, one entry represents all further elements and rounds of a task. */
  private void add(MoveEffect effect, boolean onlyResends) {
    String step =
        effects.size() < LISTED_MAX ? effect.step() : effect.step().replaceAll("\\[[0-9]+]", "[*]");
    effects.add(
        new MoveEffect(
            onlyResends ? MoveEffect.Kind.RESEND : effect.kind(), step, effect.detail()));
  }
}
