package io.distric.workflow.decide.repair;

import io.distric.command.MoveOptions;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.guards.Interventions;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the values that loops carry to another version. A value stays by its name. If a loop gets
 * or loses a name, the move has to say what the value becomes, see {@link MoveOptions#carry}.
 * Changes no state. Used once.
 */
final class MovedCarries {

  /** The values that the operator gives. */
  final GivenCarries given;

  private final Decision oldVersion;

  /** The loops whose values the operator chooses. */
  final Interventions chosen = new Interventions();

  private final List<MoveEffect> effects = new ArrayList<>();
  private boolean usesGivenValue;
  private @Nullable String obstacle;

  MovedCarries(Decision decision, MoveOptions options) {
    this.oldVersion = Decision.forReading(decision.context());

    this.given = new GivenCarries(options, decision.context().definitions(), this::refuse);
  }

  /** Returns why the move is impossible, or null. */
  @Nullable String obstacle() {
    return obstacle;
  }

  /** Returns the values that the move adds and drops. */
  List<MoveEffect> effects() {
    return effects;
  }

  /** Returns whether the operator has chosen a value of a loop. */
  boolean usesGivenValue() {
    return usesGivenValue;
  }

  /**
   * Returns the moved state with the values of its loops, also of those in its stopped runs. Outer
   * instances must come first.
   *
   * @param children those of the new version
   */
  InstanceState move(InstanceState before, InstanceState moved, ChildPlans children) {
    InstanceDraft old = oldVersion.read(before);
    StepSet own = StepSet.of(moved);
    own.edit(
        children,
        steps -> {
          for (PlanNode node : steps.plan.nodes) {
            TaskState task = steps.tasks[node.ordinal()];
            if (task != null
                && node.work() instanceof PlanNode.Repeat loop
                && hasOtherNames(old, loop, task)) {
              steps.tasks[node.ordinal()] = task.with(adapted(old, steps, node, task));
            }
            if (task != null && hasEnded(node, task)) {
              checkEndedLoops(old, steps.plan, node, task);
            }
          }
        });
    return own.writtenTo(moved);
  }

  private static boolean hasOtherNames(InstanceDraft old, PlanNode.Repeat loop, TaskState task) {
    NestedRuns runs = task.runs();
    // A loop whose first value has failed computes it again.
    if (runs == null || (!runs.hasBegunRounds() && task.stage() != Stage.NESTED)) {
      return false;
    }
    return !LastRound.carried(runs, old.language()).keySet().equals(new TreeSet<>(names(loop)));
  }

  private static boolean hasEnded(PlanNode node, TaskState task) {
    StoppedRun block = task.runs() == null ? null : task.runs().stopped().get(0);
    return task.isFinished(node)
        || (node.work() instanceof PlanNode.Block && block != null && block.hasCompleted());
  }

  /** A block or round that has ended has only a copy of the values of the loops inside it. */
  private void checkEndedLoops(
      InstanceDraft old, WorkflowPlan plan, PlanNode around, TaskState task) {
    for (PlanNode inner : around.inside(_ -> null)) {
      if (inner.work() instanceof PlanNode.Repeat loop
          && !(around.work() instanceof PlanNode.Foreach)
          && LastRound.step(task.runs(), inner.id(), old.language())
              instanceof Value.Fields(var known)
          && known.containsKey(InstanceScope.ROUND)) {
        names(loop).stream()
            .filter(name -> !known.containsKey(name) && isReadLater(plan, inner, name))
            .forEach(
                name ->
                    refuse(
                        "the loop '"
                            + inner.id()
                            + "' has ended inside '"
                            + around.id()
                            + "' without the carried value '"
                            + name
                            + "', which that version reads; keep the old names"));
      }
    }
  }

  static List<String> names(PlanNode.Repeat loop) {
    return loop.first().stream().map(PlanNode.Carry::name).toList();
  }

  private NestedRuns adapted(InstanceDraft member, StepSet steps, PlanNode node, TaskState task) {
    NestedRuns runs = Objects.requireNonNull(task.runs());
    InstanceDraft old = oldRun(member, steps);
    if (old == null) {
      return runs;
    }
    if (runs.carried() != null && runs.carried().afterFinish() != null) {
      refuse(
          "a finish or a wait has ended the loop '"
              + node.id()
              + "'; retry the instance before a move changes its carried values");
    }
    String place = member.header().stepPrefix() + steps.prefix + node.id();
    boolean isRunning = !task.isFinished(node);
    SequencedMap<String, Value> before = LastRound.carried(runs, old.language());
    SequencedMap<String, Value> after = new LinkedHashMap<>();
    for (PlanNode.Carry carry : ((PlanNode.Repeat) node.work()).first()) {
      String name = carry.name();
      if (before.containsKey(name)) {
        after.put(name, before.remove(name));
      } else if (isRunning || isReadLater(steps.plan, node, name)) {
        after.put(name, given.added(old, node, carry, runs));
        effects.add(new MoveEffect(Kind.CARRY, place, "gets the value '" + name + "'"));
        chosen.change(steps.plan, node);
        usesGivenValue = true;
      }
    }
    for (String name : isRunning ? before.keySet() : List.<String>of()) {
      given.checkDropped(node, name);
      effects.add(new MoveEffect(Kind.CARRY, place, "drops the value '" + name + "'"));
    }
    RoundValues values = RoundValues.of(old, node.id(), after);
    if (values.failure() != null) {
      refuse(values.failure().message());
    }
    return runs.carrying(
        after.isEmpty() || values.json() == null
            ? null
            : new Carried(
                values.json(),
                endedRounds(runs),
                runs.carried() != null && runs.carried().isLast()));
  }

  /** Returns some steps as an instance of the old version; null if no retry continues them. */
  private @Nullable InstanceDraft oldRun(InstanceDraft member, StepSet steps) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return member;
    }
    InstanceDraft around = outer.run().hasCompleted() ? null : oldRun(member, outer.steps());
    PlanNode node = around == null ? null : around.plan().counterpart(outer.node());
    InstanceHeader header =
        around == null || node == null
            ? null
            : NestedHeaders.of(around, node.ordinal(), outer.number(), outer.run().id());
    return header == null ? null : oldVersion.read(InstanceState.of(outer.run(), header));
  }

  /** Returns whether an expression outside a loop reads one of its values. */
  private static boolean isReadLater(WorkflowPlan plan, PlanNode loop, String name) {
    List<Step> inside =
        Step.all(plan.source.allSteps().stream().filter(it -> it.id().equals(loop.id())).toList());
    Stream<Expr> ofSteps =
        plan.source.allSteps().stream()
            .filter(step -> !inside.contains(step))
            .flatMap(
                step ->
                    Stream.concat(step.condition().stream(), WorkflowConstants.expressions(step)));
    Stream<Expr> shown =
        Stream.concat(plan.source.output().stream(), plan.source.state().stream())
            .map(Expr.Entry::value);
    return Stream.concat(ofSteps, shown).anyMatch(expr -> reads(expr, loop, name));
  }

  static boolean reads(Expr expr, PlanNode loop, String name) {
    return ReadPaths.of(expr).stream()
        .anyMatch(
            path ->
                path.head().equals(loop.id())
                    && (path.segments().size() == 1
                        || path.segments().get(1).equals(new Expr.Segment.Name(name))));
  }

  /** Returns the number of the rounds that have completed. */
  private static int endedRounds(NestedRuns runs) {
    if (runs.carried() != null) {
      return runs.carried().rounds();
    }
    boolean isInRound =
        !runs.open().isEmpty()
            || runs.failure() != null
            || (runs.next() > 0 && runs.stopped().get(runs.next() - 1) != null);
    return Math.max(0, runs.next() - (isInRound ? 1 : 0));
  }

  /** Keeps the first reason. */
  private void refuse(String why) {
    obstacle = obstacle == null ? why : obstacle;
  }
}
