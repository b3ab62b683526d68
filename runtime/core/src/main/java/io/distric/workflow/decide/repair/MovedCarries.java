package io.distric.workflow.decide.repair;

import io.distric.command.MoveOptions;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.read.ExpressionReader;
import io.distric.dsl.read.ReadLimits;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.guards.Interventions;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.Probe;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the values that loops carry to another version. A value stays by its name. If a loop gets
 * or loses a name, the move has to say what the value becomes, see {@link MoveOptions#carry}.
 * Changes no state. Used once.
 */
final class MovedCarries {

  /** The expression that drops a value. */
  private static final Value DROPPED = Value.Null.NULL;

  private final Decision oldVersion;

  /** The loops whose values the operator chooses. */
  final Interventions chosen = new Interventions();

  private final Map<String, Expr> given = new TreeMap<>();
  private final List<MoveEffect> effects = new ArrayList<>();
  private boolean usesGivenValue;
  private @Nullable String obstacle;

  MovedCarries(Decision decision, MoveOptions options) {
    this.oldVersion = Decision.forReading(decision.context());

    options.carry().forEach(this::read);
  }

  private void read(String name, String text) {
    Diagnostics problems = new Diagnostics("", 1);
    new ExpressionReader(ReadLimits.STANDARD)
        .read(text, problems)
        .ifPresentOrElse(
            expr -> given.put(name, expr),
            () ->
                refuse(
                    "the expression for "
                        + quoted(name)
                        + " is invalid: "
                        + problems.list().getFirst().message()));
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

  /** Refuses a given value that no instance of the old version could use. */
  void checkNames(InstanceHeader old, InstanceHeader moved) {
    if (given.isEmpty()) {
      return;
    }
    Set<String> before = names(old);
    Set<String> after = names(moved);
    given.forEach(
        (name, value) -> {
          if (after.contains(name) && before.contains(name)) {
            refuse(
                "both versions carry "
                    + quoted(name)
                    + ", so it keeps its value; do not give it one");
          } else if (!after.contains(name) && !isDrop(value)) {
            refuse(
                "that version does not carry "
                    + quoted(name)
                    + (after.isEmpty() ? "" : "; it carries " + String.join(", ", after)));
          }
        });
  }

  /** Returns the values of all loops of an instance, also of those in its child workflows. */
  private Set<String> names(InstanceHeader header) {
    ChildPlans children = oldVersion.context().definitions().childrenOf(header.fields);
    Set<String> names = new TreeSet<>();
    Arrays.stream(header.plan.nodes)
        .flatMap(node -> Stream.concat(Stream.of(node), node.inside(children).stream()))
        .forEach(
            node -> {
              if (node.work() instanceof PlanNode.Repeat loop) {
                names(loop).forEach(name -> names.add(node.id() + "." + name));
              }
            });
    return names;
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

  private static List<String> names(PlanNode.Repeat loop) {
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
          "a finish has ended the loop '"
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
        after.put(name, added(old, node, carry));
        effects.add(new MoveEffect(Kind.CARRY, place, "gets the value '" + name + "'"));
        chosen.change(steps.plan, node);
        usesGivenValue = true;
      }
    }
    for (String name : isRunning ? before.keySet() : List.<String>of()) {
      checkDropped(node, name);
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

  private static boolean reads(Expr expr, PlanNode loop, String name) {
    return ReadPaths.of(expr).stream()
        .anyMatch(
            path ->
                path.head().equals(loop.id())
                    && (path.segments().size() == 1
                        || path.segments().get(1).equals(new Expr.Segment.Name(name))));
  }

  private Value added(InstanceDraft old, PlanNode loop, PlanNode.Carry carry) {
    String name = carry.name();
    String key = loop.id() + "." + name;
    Expr expr = given.get(key);
    if (expr == null) {
      refuse(
          String.format(
              Locale.ROOT,
              "the loop '%s' has begun, and that version adds the carried value '%s'; say what it"
                  + " becomes, with --carry '%s=EXPRESSION'",
              loop.id(),
              name,
              key));
      return Value.Null.NULL;
    }
    Inspection.Result result = Probe.ofGiven(old.plan(), loop.id(), expr).inspect(old.scope());
    if (!result.faults().isEmpty() || result.value() == Value.Missing.MISSING) {
      String why =
          result.faults().isEmpty()
              ? "it has no value"
              : ConditionChecks.text(result.faults().getFirst());
      refuse(
          "the expression for "
              + quoted(key)
              + " cannot be computed in the old version: "
              + why
              + "; correct it, or give a fallback with ??");
    }
    String otherType =
        RoundValues.otherType(
            result.value(), carry.value().evaluate(old.scope()), "its first value");
    if (otherType != null) {
      refuse("the value for " + quoted(key) + " " + otherType);
    }
    return result.value();
  }

  private void checkDropped(PlanNode loop, String name) {
    String key = loop.id() + "." + name;
    if (!given.containsKey(key)
        && given.values().stream().noneMatch(expr -> reads(expr, loop, name))) {
      refuse(
          String.format(
              Locale.ROOT,
              "the loop '%s' has begun, and that version drops the carried value '%s'; pass it on"
                  + " with --carry '%1$s.NEW=%3$s', or drop it with --carry '%3$s=null'",
              loop.id(),
              name,
              key));
    }
  }

  private static boolean isDrop(Expr expr) {
    return expr instanceof Expr.Literal(Value value, _) && value.equals(DROPPED);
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

  private static String quoted(String name) {
    return "'" + Failures.shortened(name, 300) + "'";
  }

  /** Keeps the first reason. */
  private void refuse(String why) {
    obstacle = obstacle == null ? why : obstacle;
  }
}
