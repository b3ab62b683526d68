package io.distric.workflow.decide.guards;

import io.distric.workflow.decide.guards.ValueFlow.Source;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps through which the answer to a wait can stop an instance, also in other loops and child
 * workflows. Used once, on the apply thread.
 *
 * <ul>
 *   <li>A <i>gate</i> has a condition, a list or a case that depends on the answer.
 *   <li>A <i>check</i> is a task that gets the answer to an approval in its parameters, and for
 *       which other steps wait. Its failure can be the refusal.
 *   <li>A <i>relay</i> passes the answer on to a gate or a check.
 *   <li>An <i>early end</i> is a {@code finish} in a child that does not wait for one of these.
 * </ul>
 */
final class AnswerReaders {

  private static final String FAILING_TASK = "core.fail";

  private final ValueFlow flow;
  private final Set<String> computed;
  private final SortedSet<String> gates = new TreeSet<>();
  private final SortedSet<String> relays;
  private final SortedSet<String> earlyEnds = new TreeSet<>();

  /** The steps that can hide a refusal if they do not run to their own end. */
  private final SortedSet<String> decisive;

  /** The gates and the decisive steps, with the steps around them. */
  private final SortedSet<String> all;

  /**
   * Follows an answer.
   *
   * @param isApproval false if only {@code allow.signal} restricts the wait
   */
  AnswerReaders(ValueFlow flow, String wait, boolean isApproval) {
    this.flow = flow;
    this.computed = flow.computedFrom(List.of(wait));
    Set<String> dependents = flow.dependents(List.of(wait));
    dependents.stream().filter(it -> !it.equals(wait)).forEach(it -> addGate(it, dependents));
    Set<String> stops =
        steps(gates)
            .filter(it -> !it.isTask() || fails(it))
            .map(it -> it.key)
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> reads = new ArrayList<>();
    steps(gates).flatMap(AnswerReaders::gateReads).forEach(reads::add);
    for (Source check : steps(computed).filter(it -> isApproval && isCheck(it)).toList()) {
      stops.add(check.key);
      check.reads().filter(computed::contains).forEach(reads::add);
    }
    this.relays = flow.origins(reads);
    relays.retainAll(dependents);
    relays.remove(wait);
    stops.addAll(relays);
    steps(flow.withOuter(stops)).forEach(it -> earlyEnds.addAll(flow.earlyEnds(it)));
    // Their conditions decide whether a refusal has its effect.
    steps(earlyEnds)
        .flatMap(end -> flow.origins(end.condition.reads()).stream())
        .filter(it -> !it.equals(wait))
        .forEach(stops::add);
    this.decisive = flow.withOuter(stops);
    this.all = flow.withOuter(gates);
    all.addAll(decisive);
  }

  private void addGate(String key, Set<String> dependents) {
    Source step = flow.get(key);
    if (step != null && step.node != null && gateReads(step).anyMatch(dependents::contains)) {
      gates.add(key);
    }
  }

  private static Stream<String> gateReads(Source step) {
    return step.isTask() ? step.condition.reads().stream() : step.allReads();
  }

  private boolean isCheck(Source step) {
    return node(step).work() instanceof PlanNode.RunTask
        && !node(step).optional()
        && steps(flow.withOuter(List.of(step.key))).anyMatch(AnswerReaders::hasFollower);
  }

  private static boolean hasFollower(Source step) {
    PlanNode node = node(step);
    return node.part() == PlanNode.Part.MAIN && node.after().length > 0;
  }

  private static boolean fails(Source step) {
    return node(step).work() instanceof PlanNode.RunTask task && task.type().equals(FAILING_TASK);
  }

  private Stream<Source> steps(Set<String> keys) {
    return keys.stream()
        .flatMap(it -> Stream.ofNullable(flow.get(it)))
        .filter(it -> it.node != null);
  }

  private static PlanNode node(Source step) {
    return Objects.requireNonNull(step.node);
  }

  /** Returns whether the instance could go on after a refusal if some steps are skipped. */
  boolean dependOn(Collection<String> skipped) {
    return !Collections.disjoint(decisive, skipped);
  }

  /** Describes the early ends. Another version must not have more of them. */
  Stream<Term> earlyEnds(GuardTerms terms) {
    return steps(earlyEnds).map(it -> terms.earlyEnd(it.plan, it.name));
  }

  /** Returns the parts of these steps that another version must keep. */
  List<Term> terms(GuardTerms terms) {
    List<Term> found = new ArrayList<>();
    for (String key : all) {
      Source value = flow.get(key);
      if (value != null) {
        found.add(new Term(Term.Aspect.READER, value.name, hash(value, terms.of(value.plan))));
      }
      if (value != null && relays.contains(key) && computed.contains(key)) {
        // Another service could judge the same answer in another way.
        found.add(new Term(Term.Aspect.READER, value.name, Source.hash(value.address)));
      }
    }
    return found;
  }

  private long hash(Source value, StepTerms terms) {
    long hash = Mix.mix(value.condition.hash(), value.key);
    PlanNode node = value.node;
    if (!decisive.contains(value.key) && value.isTask()) {
      return hash;
    }
    if (node != null && node.work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      hash = Mix.mix(hash, terms.timeout(node.id()));
    }
    String kind = node == null ? "" : node.kind() + node.optional();
    kind += node != null && value.plan.handlesRefusal(node.id()) ? " on refusal" : "";
    return Mix.mix(Mix.mix(hash, Source.hash(value.data)), kind);
  }

  /** Names a step that runs without waiting for one of these in another version, or null. */
  @Nullable String bypass(ValueFlow other) {
    for (Source step : steps(all).toList()) {
      Source same = other.get(step.key);
      String lost = same == null ? null : StepOrder.lostFollower(step.plan, node(step), same.plan);
      if (lost != null) {
        return lost;
      }
    }
    return null;
  }

  /**
   * Returns whether a retry repeats a reader of an answer, and the readers have changed.
   *
   * @param earlier the guard in the version in which the instance has passed it
   */
  static boolean repeatsChanged(
      Protection earlier, WorkflowPlan plan, BitSet anew, Protections current) {
    List<Term> readers =
        earlier.terms().stream()
            .filter(it -> it.aspect() == Term.Aspect.GATE || it.aspect() == Term.Aspect.READER)
            .toList();
    Protection now = current.get(earlier.key());
    if (now != null && now.terms().containsAll(readers)) {
      return false;
    }
    // The terms also name the outermost steps around the readers.
    return anew.stream()
        .mapToObj(ordinal -> plan.node(ordinal).id())
        .anyMatch(id -> readers.stream().anyMatch(it -> it.step().equals(id)));
  }

  /** Returns whether these steps have let an instance go on. */
  boolean arePassed(InstanceState instance) {
    WorkflowPlan plan = instance.header.plan;
    for (PlanNode node : plan.nodes) {
      String key = Protection.key(plan.workflow, node.id());
      TaskState task = instance.tasks.get(node.ordinal());
      boolean beginsOnly = node.work() instanceof PlanNode.RunTask && !decisive.contains(key);
      if (node.part() == PlanNode.Part.MAIN
          && all.contains(key)
          && (task == null
              || !(beginsOnly ? StepOrder.isBehind(node, task) : task.isFinished(node)))) {
        return false;
      }
    }
    return true;
  }
}
