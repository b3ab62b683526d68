package io.distric.workflow.decide.guards;

import io.distric.command.ChildWorkflows;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Protection.Kind;
import io.distric.workflow.state.steps.Term;
import io.distric.workflow.state.steps.Term.Aspect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the steps of a workflow that restrict who may answer them, also in its loops and child
 * workflows. Describes each as a {@link Protection}. Used once, on the apply thread.
 */
final class GuardedSteps {

  private static final String INPUT = "input";

  final WorkflowPlan root;
  private final boolean followsAnswers;
  final ChildPlans children;

  private final GuardTerms terms;

  /** The outermost guarded steps of each child workflow. */
  private final Map<String, List<Guarded>> byWorkflow = new TreeMap<>();

  final SortedMap<String, Guarded> byKey = new TreeMap<>();

  /** The list {@code allow.signal} of each workflow, also of those that have none. */
  final SortedMap<String, Protection> allowed = new TreeMap<>();

  /** For each workflow: its list {@code allow.signal}, and those of all that can contain it. */
  private final Map<String, List<List<String>>> signalRoles = new TreeMap<>();

  /** For each guarded wait: the steps that depend on its answer. */
  final SortedMap<String, AnswerReaders> readers = new TreeMap<>();

  final List<Guarded> outermost;
  private @Nullable ValueFlow flow;

  /**
   * A wait that restricts its senders, or a step that contains such waits.
   *
   * @param gates the steps of the same plan whose conditions read this step
   * @param inner the guarded steps directly inside it
   * @param reads the steps whose results decide whether it runs, or which waits it has
   * @param sources the names on which it, its gates and its waits depend, also through other steps
   * @param unsteadyInside whether results of steps decide whether a wait inside it runs
   */
  record Guarded(
      Protection protection,
      WorkflowPlan plan,
      PlanNode node,
      List<PlanNode> gates,
      List<Guarded> inner,
      Set<String> reads,
      Set<String> sources,
      boolean unsteadyInside) {

    boolean isUnsteady() {
      return !reads.isEmpty() || unsteadyInside;
    }
  }

  /**
   * Finds the guards.
   *
   * @param around the lists {@code allow.signal} of the instances that contain this one
   */
  GuardedSteps(InstanceHeader header, List<List<String>> around, EntryContext context) {

    this.root = header.plan;
    this.followsAnswers = context.has(EngineFeature.APPROVED_VALUES);
    this.children = context.definitions().childrenOf(header.fields);
    this.terms = new GuardTerms(root.workflow, children, context.language());
    around.forEach(roles -> addSignalRoles(header.plan, roles));
    addSignalRoles(header.plan);
    if (!ChildWorkflows.of(header.fields).versions().isEmpty()) {
      terms.started(header.plan).values().forEach(this::addSignalRoles);
    }
    this.outermost = workflow(header.plan);
  }

  private void addSignalRoles(WorkflowPlan plan) {
    plan.source.allow().signal().ifPresent(roles -> addSignalRoles(plan, roles));
  }

  private void addSignalRoles(WorkflowPlan plan, List<String> roles) {
    Set<String> inside = terms.reachable(terms.of(plan).children()).keySet();
    Stream.concat(Stream.of(plan.workflow), inside.stream())
        .forEach(it -> signalRoles.computeIfAbsent(it, _ -> new ArrayList<>()).add(roles));
  }

  private List<Guarded> workflow(WorkflowPlan plan) {
    List<List<String>> needs = plan.source.allow().signal().stream().toList();
    allowed.put(plan.workflow, Protection.signalRoles(plan.workflow, needs));
    return steps(plan);
  }

  private List<Guarded> child(String workflow) {
    // The empty list ends the recursion if versions of two workflows run each other.
    List<Guarded> known = byWorkflow.putIfAbsent(workflow, List.of());
    if (known != null) {
      return known;
    }
    WorkflowPlan plan = children.child(workflow);
    List<Guarded> found = plan == null ? List.of() : workflow(plan);
    byWorkflow.put(workflow, found);
    return found;
  }

  private List<Guarded> steps(WorkflowPlan plan) {
    List<Guarded> found = new ArrayList<>(0);
    for (PlanNode node : plan.nodes) {
      List<Guarded> inner =
          switch (node.work()) {
            case PlanNode.WithBody step -> steps(step.body());
            case PlanNode.RunWorkflow child -> child(child.workflow());
            case PlanNode.Detach start -> child(start.workflow());
            case PlanNode.RunTask _, PlanNode.Wait _, PlanNode.Choose _ -> List.of();
            case PlanNode.Fail _, PlanNode.Finish _ -> List.of();
          };
      if (!inner.isEmpty() || restrictsSenders(plan, node)) {
        Guarded guarded = guarded(plan, node, inner);
        byKey.put(guarded.protection.key(), guarded);
        found.add(guarded);
      }
    }
    return found;
  }

  private boolean restrictsSenders(WorkflowPlan plan, PlanNode node) {
    return node.work() instanceof PlanNode.Wait wait
        && (wait.rule().isApproval()
            || (!wait.signals().isEmpty() && signalRoles.containsKey(plan.workflow)));
  }

  private Guarded guarded(WorkflowPlan plan, PlanNode node, List<Guarded> inner) {
    StepTerms steps = terms.of(plan);
    String id = stepId(plan, node);
    List<Term> kept = ownTerms(plan, node, inner);
    Set<String> names = ownNames(steps, id, node, inner);
    terms.earlyEnds(plan, node).forEach(end -> names.addAll(steps.conditionNames(end)));
    List<PlanNode> gates = gates(plan, id, kept, names);
    Set<String> sources = steps.sources(names, id);
    plan.followers(node.ordinal()).stream()
        .forEach(behind -> steps.withInner(plan.node(behind).id()).forEach(sources::remove));
    sources.stream().filter(steps::isStep).forEach(it -> kept.add(terms.source(plan, it)));
    if (followsAnswers && node.work() instanceof PlanNode.Wait) {
      String key = Protection.key(plan.workflow, id);
      AnswerReaders found = new AnswerReaders(flow(), key, kind(node) == Kind.APPROVAL);
      readers.put(key, found);
      kept.addAll(found.terms(terms));
    }
    Set<String> reads = new TreeSet<>(steps.conditionReads(id));
    reads.addAll(steps.inputReads(id));
    terms.earlyEnds(plan, node).forEach(end -> reads.addAll(steps.conditionReads(end)));
    boolean unsteady = inner.stream().anyMatch(Guarded::isUnsteady);
    return new Guarded(
        protection(plan, node, inner, kept), plan, node, gates, inner, reads, sources, unsteady);
  }

  /**
   * Returns the steps whose conditions read a step. Adds their terms and the names that they read.
   */
  private List<PlanNode> gates(WorkflowPlan plan, String id, List<Term> kept, Set<String> names) {
    StepTerms steps = terms.of(plan);
    List<String> own = steps.withInner(id);
    List<PlanNode> gates = new ArrayList<>();
    for (PlanNode other : plan.nodes) {
      List<String> inside = steps.withInner(other.id());
      List<String> reading =
          inside.stream()
              .filter(
                  it -> !own.contains(it) && !Collections.disjoint(steps.conditionReads(it), own))
              .toList();
      reading.forEach(reader -> kept.add(gate(steps, reader, inside, names)));
      if (!reading.isEmpty()) {
        gates.add(other);
      }
    }
    return gates;
  }

  private static Term gate(StepTerms steps, String reader, List<String> inside, Set<String> names) {
    long hash = steps.condition(reader);
    names.addAll(steps.conditionNames(reader));
    // An empty list or a shorter wait would keep the step from stopping the instance.
    for (String around : steps.aroundFail(reader)) {
      if (inside.contains(around)) {
        hash = Mix.mix(Mix.mix(hash, steps.condition(around)), steps.settings(around));
        hash = Mix.mix(hash, steps.timeout(around));
        names.addAll(steps.conditionNames(around));
        names.addAll(steps.settingNames(around));
      }
    }
    return new Term(Aspect.GATE, reader, hash);
  }

  /** The wait decides whether its block runs, and for how long. */
  private static String stepId(WorkflowPlan plan, PlanNode node) {
    return node.work() instanceof PlanNode.Block block ? plan.node(block.owner()).id() : node.id();
  }

  private List<Term> ownTerms(WorkflowPlan plan, PlanNode node, List<Guarded> inner) {
    StepTerms steps = terms.of(plan);
    String id = stepId(plan, node);
    List<Term> own = new ArrayList<>();
    own.add(new Term(Aspect.CONDITION, id, steps.condition(id)));
    own.add(new Term(Aspect.SETTINGS, id, steps.settings(id)));
    if (kind(node) == Kind.APPROVAL || node.work() instanceof PlanNode.Block) {
      own.add(new Term(Aspect.TIMEOUT, id, steps.timeout(id)));
    }
    if (node.work() instanceof PlanNode.Wait wait && wait.hasHandler()) {
      own.add(new Term(Aspect.ON_TIMEOUT, id, steps.onTimeout(id)));
    }
    if (node.work() instanceof PlanNode.Wait wait && wait.rule().exact()) {
      own.add(new Term(Aspect.EXACT, id, 0));
      steps.shown(id).forEach(hash -> own.add(new Term(Aspect.SHOWN, id, hash)));
    }
    if (GuardTerms.startsWorkflow(node) && readsInput(inner)) {
      own.add(new Term(Aspect.DEFAULTS, id, terms.of(inner.getFirst().plan).defaults()));
    }
    return own;
  }

  /** Returns the names that decide whether a step runs, and whether the waits inside it run. */
  private static Set<String> ownNames(
      StepTerms steps, String id, PlanNode node, List<Guarded> inner) {
    Set<String> names = new TreeSet<>(steps.conditionNames(id));
    boolean isChild = GuardTerms.startsWorkflow(node);
    if (!isChild || readsInput(inner)) {
      names.addAll(steps.settingNames(id));
    }
    if (!isChild) {
      inner.forEach(each -> names.addAll(each.sources));
    }
    return names;
  }

  private static boolean readsInput(List<Guarded> steps) {
    return steps.stream().anyMatch(it -> it.sources.contains(INPUT));
  }

  private static Kind kind(PlanNode node) {
    if (node.work() instanceof PlanNode.Wait wait) {
      return wait.rule().isApproval() ? Kind.APPROVAL : Kind.WAIT;
    }
    return Kind.CONTAINER;
  }

  private Protection protection(
      WorkflowPlan plan, PlanNode node, List<Guarded> inner, List<Term> kept) {
    List<List<String>> needs = new ArrayList<>();
    Set<String> separate = new TreeSet<>();
    if (node.work() instanceof PlanNode.Wait wait) {
      if (!wait.rule().roles().isEmpty()) {
        needs.add(wait.rule().roles());
      }
      if (wait.rule().barsStarter()) {
        separate.add(Protection.STARTER);
      }
      if (wait.rule().separateInRound()) {
        separate.add(ApprovalHistory.eachRound(plan.workflow, node.id()));
      }
      if (wait.rule().separate()) {
        separate.add(Protection.key(plan.workflow, node.id()));
      }
    }
    for (Guarded each : inner) {
      needs.addAll(each.protection.needs());
      separate.addAll(each.protection.separate());
    }
    if (!separate.stream()
            .allMatch(it -> ApprovalHistory.isEachRound(it) || it.equals(Protection.STARTER))
        && (node.work() instanceof PlanNode.Foreach || node.work() instanceof PlanNode.Repeat)) {
      // Each element and round needs another sender, so the loop counts as a further wait.
      separate.add(Protection.key(plan.workflow, node.id()));
    }
    needs.addAll(signalRoles.getOrDefault(plan.workflow, List.of()));
    return new Protection(
        plan.workflow,
        node.id(),
        kind(node),
        needs.stream().distinct().toList(),
        List.copyOf(separate),
        kept,
        holdsSteps(node, inner) ? terms.beside(plan, node, readers) : null);
  }

  /** An optional wait without roles only delays steps, and a detached workflow holds none. */
  private static boolean holdsSteps(PlanNode node, List<Guarded> inner) {
    return switch (kind(node)) {
      case APPROVAL, SIGNAL_ROLES -> true;
      case WAIT -> !node.optional() || ((PlanNode.Wait) node.work()).hasHandler();
      case CONTAINER ->
          !(node.work() instanceof PlanNode.Detach)
              && inner.stream().anyMatch(it -> it.protection.beside() != null);
    };
  }

  ValueFlow flow() {
    if (flow == null) {
      flow = new ValueFlow(root, children, terms);
    }
    return flow;
  }
}
