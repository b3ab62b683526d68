package io.distric.workflow.decide.guards;

import io.distric.workflow.decide.guards.GuardedSteps.Guarded;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Protection.Kind;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The guards of an instance, also those in its loops and child workflows. Finds the guards that an
 * operation would weaken or skip; {@link Guards} decides who may do so. Used once, on the apply
 * thread.
 */
public final class Protections {

  private final GuardedSteps found;

  /**
   * A guard that an operation weakens or can skip.
   *
   * @param change says how, in a clause such as "it removes 'separate'"
   */
  public record Loss(Protection guard, String change) {
    String text() {
      return guard.text() + ": " + change;
    }
  }

  Protections(GuardedSteps found) {
    this.found = found;
  }

  ChildPlans children() {
    return found.children;
  }

  ValueFlow flow() {
    return found.flow();
  }

  /** Returns the guard of a step by its {@link Protection#key}, or null. */
  @Nullable Protection get(String key) {
    Guarded step = found.byKey.get(key);
    return step == null ? null : step.protection();
  }

  boolean hasApproval() {
    return found.byKey.values().stream().anyMatch(it -> it.protection().kind() == Kind.APPROVAL);
  }

  /** Returns the guards whose refusal has no effect if some steps are skipped. */
  Stream<Protection> overriddenBy(Collection<String> skipped) {
    return found.readers.entrySet().stream()
        .filter(it -> it.getValue().dependOn(skipped))
        .flatMap(it -> Stream.ofNullable(get(it.getKey())));
  }

  /** Returns whether a wait has {@code separate}. */
  boolean hasSeparate() {
    return found.outermost.stream().anyMatch(it -> it.protection().hasSeparate());
  }

  /** Tests a guarded step together with the steps whose conditions read it. */
  @FunctionalInterface
  interface Selector {
    boolean test(WorkflowPlan plan, PlanNode guarded, List<PlanNode> gates);
  }

  /** Returns the guards of some steps, also in loops and child workflows. */
  List<Protection> select(Selector selector) {
    return found.byKey.values().stream()
        .filter(it -> selector.test(it.plan(), it.node(), it.gates()))
        .map(Guarded::protection)
        .toList();
  }

  /** Returns the approvals in one step of the instance. */
  List<Protection> inStep(int ordinal) {
    return protections(found.outermost.stream().filter(it -> it.node().ordinal() == ordinal));
  }

  /** Returns the approvals that the instance has not passed. */
  public List<Protection> ahead(InstanceState instance) {
    return protections(found.outermost.stream().filter(it -> !hasPassed(instance, it)));
  }

  /** Returns the guards that a new start has to keep if it repeats an ended instance. */
  List<Protection> forNewStart(InstanceState ended) {
    Stream<Protection> unsteady =
        found.outermost.stream()
            .filter(it -> it.isUnsteady() && hasBegun(ended, it) && !hasPassed(ended, it))
            .map(it -> it.protection().unrepeatable());
    return Stream.of(
            ahead(ended).stream(),
            unsteady,
            restrictions(),
            ended.attempts.approvals().weakened().stream())
        .flatMap(some -> some)
        .toList();
  }

  /** Returns the approvals that have begun, and that new results of some steps could skip. */
  List<Protection> skippable(InstanceState instance, BitSet anew) {
    return found.outermost.stream()
        .filter(it -> anew.get(it.node().ordinal()) && hasBegun(instance, it))
        .filter(
            it ->
                it.unsteadyInside()
                    || it.reads().stream().anyMatch(id -> isIn(it.plan(), id, anew)))
        .map(Guarded::protection)
        .toList();
  }

  private static boolean isIn(WorkflowPlan plan, String step, BitSet ordinals) {
    PlanNode node = plan.named(step);
    return node != null && ordinals.get(node.ordinal());
  }

  /** Returns the guards ahead that depend on the result of a step, also through other steps. */
  List<Protection> dependingOn(InstanceState instance, PlanNode step) {
    Stream<Guarded> reading =
        found.outermost.stream()
            .filter(it -> it.sources().contains(step.id()) && !hasPassed(instance, it));
    List<Protection> own = inStep(step.ordinal());
    Stream<Protection> answered =
        overriddenBy(List.of(Protection.key(found.root.workflow, step.id())))
            .filter(it -> !own.contains(it));
    return Stream.concat(protections(reading).stream(), answered).distinct().toList();
  }

  /** Returns the guards that another version weakens, or that its steps do not wait for. */
  List<Loss> weakenedBy(Protections other) {
    List<Loss> lost = new ArrayList<>(other.weakened(restrictions().toList()));
    for (Guarded step : found.byKey.values()) {
      Guarded same = other.found.byKey.get(step.protection().key());
      String change = other.weakening(step.protection());
      change = change == null && same != null ? bypass(step, same.plan()) : change;
      AnswerReaders later = found.readers.get(step.protection().key());
      change = change == null && later != null ? later.bypass(other.flow()) : change;
      if (change != null) {
        lost.add(new Loss(step.protection(), change));
      }
    }
    return lost;
  }

  /** Returns the guards of another version that this version weakens. */
  List<Loss> weakened(List<Protection> earlier) {
    return earlier.stream()
        .flatMap(guard -> Stream.ofNullable(weakening(guard)).map(it -> new Loss(guard, it)))
        .toList();
  }

  private @Nullable String weakening(Protection earlier) {
    if (earlier.kind() == Kind.SIGNAL_ROLES) {
      Protection own = found.allowed.get(earlier.workflow());
      // A child workflow that does not run needs no guard.
      return own == null ? null : earlier.weakening(own);
    }
    Guarded own = found.byKey.get(earlier.key());
    return own == null
        ? "it removes or renames '" + earlier.step() + "', or lets everybody answer"
        : earlier.weakening(own.protection());
  }

  private Stream<Protection> restrictions() {
    return found.allowed.values().stream().filter(it -> !it.needs().isEmpty());
  }

  private static @Nullable String bypass(Guarded before, WorkflowPlan after) {
    return Stream.concat(Stream.of(before.node()), before.gates().stream())
        .flatMap(gate -> Stream.ofNullable(StepOrder.lostFollower(before.plan(), gate, after)))
        .findFirst()
        .orElse(null);
  }

  private static List<Protection> protections(Stream<Guarded> steps) {
    SortedMap<String, Protection> all = new TreeMap<>();
    steps.forEach(step -> collect(step, all));
    return List.copyOf(all.values());
  }

  private static void collect(Guarded step, Map<String, Protection> all) {
    if (all.putIfAbsent(step.protection().key(), step.protection()) == null) {
      step.inner().forEach(inner -> collect(inner, all));
    }
  }

  private static boolean hasBegun(InstanceState instance, Guarded step) {
    TaskState task = instance.tasks.get(step.node().ordinal());
    return task != null && (task.startedAt() != 0 || task.runs() != null);
  }

  /** An answer can be a refusal. So the conditions that read it must have let the instance pass. */
  private boolean hasPassed(InstanceState instance, Guarded step) {
    TaskState task = instance.tasks.get(step.node().ordinal());
    return task != null
        && step.node().part() == PlanNode.Part.MAIN
        && task.isFinished(step.node())
        && step.gates().stream()
            .filter(gate -> gate.part() == PlanNode.Part.MAIN)
            .allMatch(gate -> StepOrder.isBehind(gate, instance.tasks.get(gate.ordinal())))
        && protections(Stream.of(step)).stream()
            .flatMap(guard -> Stream.ofNullable(found.readers.get(guard.key())))
            .allMatch(it -> it.arePassed(instance));
  }
}
