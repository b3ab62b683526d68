package io.distric.workflow.decide;

import io.distric.command.ChildWorkflows;
import io.distric.command.EngineFeature;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.Protection;
import io.distric.workflow.state.Protection.Kind;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.Term;
import io.distric.workflow.state.Term.Aspect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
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
 * The guards of an instance, also those in its loops and child workflows. Finds the guards that an
 * operation would weaken or skip; {@link Guards} decides who may do so. Used once, on the apply
 * thread.
 */
final class Protections {

  private static final String INPUT = "input";

  private final WorkflowPlan root;
  private final boolean followsAnswers;
  private final ChildPlans children;
  private final GuardTerms terms;

  /** The outermost guarded steps of each child workflow. */
  private final Map<String, List<Guarded>> byWorkflow = new TreeMap<>();

  private final SortedMap<String, Guarded> byKey = new TreeMap<>();

  /** The list {@code allow.signal} of each workflow, also of those that have none. */
  private final SortedMap<String, Protection> allowed = new TreeMap<>();

  /** For each workflow: its list {@code allow.signal}, and those of all that can contain it. */
  private final Map<String, List<List<String>>> signalRoles = new TreeMap<>();

  /** For each guarded wait: the steps that depend on its answer. */
  private final SortedMap<String, AnswerReaders> readers = new TreeMap<>();

  private final List<Guarded> outermost;
  private @Nullable ValueFlow flow;

  /**
   * A guard that an operation weakens or can skip.
   *
   * @param change says how, in a clause such as "it removes 'separate'"
   */
  record Loss(Protection guard, String change) {
    String text() {
      return guard.text() + ": " + change;
    }
  }

  /**
   * A wait that restricts its senders, or a step that contains such waits.
   *
   * @param gates the steps of the same plan whose conditions read this step
   * @param inner the guarded steps directly inside it
   * @param reads the steps whose results decide whether it runs, or which waits it has
   * @param sources the names on which it, its gates and its waits depend, also through other steps
   * @param unsteadyInside whether results of steps decide whether a wait inside it runs
   */
  private record Guarded(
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
  Protections(
      InstanceHeader header,
      List<List<String>> around,
      NestedStarts.Definitions definitions,
      EntryContext context) {
    this.root = header.plan;
    this.followsAnswers = context.has(EngineFeature.APPROVED_VALUES);
    Map<String, Long> versions = ChildWorkflows.of(header.fields).versions();
    this.children =
        workflow -> {
          Long version = versions.get(workflow);
          DefinitionTable.Use use = version == null ? null : definitions.get(workflow, version);
          return use == null ? null : use.plan;
        };
    this.terms = new GuardTerms(root.workflow, children, context.language());
    around.forEach(roles -> addSignalRoles(header.plan, roles));
    addSignalRoles(header.plan);
    if (!versions.isEmpty()) {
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
            case PlanNode.Foreach loop -> steps(loop.body());
            case PlanNode.Repeat loop -> steps(loop.body());
            case PlanNode.Block block -> steps(block.body());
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
    List<String> own = steps.withInner(id);
    List<PlanNode> gates = new ArrayList<>();
    for (PlanNode other : plan.nodes) {
      List<String> inside = steps.withInner(other.id());
      List<String> readers =
          inside.stream()
              .filter(
                  it -> !own.contains(it) && !Collections.disjoint(steps.conditionReads(it), own))
              .toList();
      for (String reader : readers) {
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
        kept.add(new Term(Aspect.GATE, reader, hash));
      }
      if (!readers.isEmpty()) {
        gates.add(other);
      }
    }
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
      if (wait.rule().separate()) {
        separate.add(Protection.key(plan.workflow, node.id()));
      }
    }
    for (Guarded each : inner) {
      needs.addAll(each.protection.needs());
      separate.addAll(each.protection.separate());
    }
    if (!separate.isEmpty()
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
      case WAIT -> !node.optional();
      case CONTAINER ->
          !(node.work() instanceof PlanNode.Detach)
              && inner.stream().anyMatch(it -> it.protection.beside() != null);
    };
  }

  ChildPlans children() {
    return children;
  }

  ValueFlow flow() {
    if (flow == null) {
      flow = new ValueFlow(root, children, terms);
    }
    return flow;
  }

  /** Returns the guard of a step by its {@link Protection#key}, or null. */
  @Nullable Protection get(String key) {
    Guarded step = byKey.get(key);
    return step == null ? null : step.protection;
  }

  boolean hasApproval() {
    return byKey.values().stream().anyMatch(it -> it.protection.kind() == Kind.APPROVAL);
  }

  /** Returns the guards whose refusal has no effect if some steps are skipped. */
  Stream<Protection> overriddenBy(Collection<String> skipped) {
    return readers.entrySet().stream()
        .filter(it -> it.getValue().dependOn(skipped))
        .flatMap(it -> Stream.ofNullable(get(it.getKey())));
  }

  /** Returns whether a wait has {@code separate}. */
  boolean hasSeparate() {
    return outermost.stream().anyMatch(it -> !it.protection.separate().isEmpty());
  }

  /** Tests a guarded step together with the steps whose conditions read it. */
  @FunctionalInterface
  interface Selector {
    boolean test(WorkflowPlan plan, PlanNode guarded, List<PlanNode> gates);
  }

  /** Returns the guards of some steps, also in loops and child workflows. */
  List<Protection> select(Selector selector) {
    return byKey.values().stream()
        .filter(it -> selector.test(it.plan, it.node, it.gates))
        .map(Guarded::protection)
        .toList();
  }

  /** Returns the approvals in one step of the instance. */
  List<Protection> inStep(int ordinal) {
    return protections(outermost.stream().filter(it -> it.node.ordinal() == ordinal));
  }

  /** Returns the approvals that the instance has not passed. */
  List<Protection> ahead(InstanceState instance) {
    return protections(outermost.stream().filter(it -> !hasPassed(instance, it)));
  }

  /** Returns the guards that a new start has to keep if it repeats an ended instance. */
  List<Protection> forNewStart(InstanceState ended) {
    Stream<Protection> unsteady =
        outermost.stream()
            .filter(it -> it.isUnsteady() && hasBegun(ended, it) && !hasPassed(ended, it))
            .map(it -> it.protection.unrepeatable());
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
    return outermost.stream()
        .filter(it -> anew.get(it.node.ordinal()) && hasBegun(instance, it))
        .filter(
            it -> it.unsteadyInside || it.reads.stream().anyMatch(id -> isIn(it.plan, id, anew)))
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
        outermost.stream().filter(it -> it.sources.contains(step.id()) && !hasPassed(instance, it));
    List<Protection> own = inStep(step.ordinal());
    Stream<Protection> answered =
        overriddenBy(List.of(Protection.key(root.workflow, step.id())))
            .filter(it -> !own.contains(it));
    return Stream.concat(protections(reading).stream(), answered).distinct().toList();
  }

  /** Returns the guards that another version weakens, or that its steps do not wait for. */
  List<Loss> weakenedBy(Protections other) {
    List<Loss> lost = new ArrayList<>(other.weakened(restrictions().toList()));
    for (Guarded step : byKey.values()) {
      Guarded same = other.byKey.get(step.protection.key());
      String change = other.weakening(step.protection);
      change = change == null && same != null ? bypass(step, same.plan) : change;
      AnswerReaders later = readers.get(step.protection.key());
      change = change == null && later != null ? later.bypass(other.flow()) : change;
      if (change != null) {
        lost.add(new Loss(step.protection, change));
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
      Protection own = allowed.get(earlier.workflow());
      // A child workflow that does not run needs no guard.
      return own == null ? null : earlier.weakening(own);
    }
    Guarded own = byKey.get(earlier.key());
    return own == null
        ? "it removes or renames '" + earlier.step() + "', or lets everybody answer"
        : earlier.weakening(own.protection);
  }

  private Stream<Protection> restrictions() {
    return allowed.values().stream().filter(it -> !it.needs().isEmpty());
  }

  private static @Nullable String bypass(Guarded before, WorkflowPlan after) {
    return Stream.concat(Stream.of(before.node), before.gates.stream())
        .flatMap(gate -> Stream.ofNullable(StepOrder.lostFollower(before.plan, gate, after)))
        .findFirst()
        .orElse(null);
  }

  private static List<Protection> protections(Stream<Guarded> steps) {
    SortedMap<String, Protection> all = new TreeMap<>();
    steps.forEach(step -> collect(step, all));
    return List.copyOf(all.values());
  }

  private static void collect(Guarded step, Map<String, Protection> all) {
    if (all.putIfAbsent(step.protection.key(), step.protection) == null) {
      step.inner.forEach(inner -> collect(inner, all));
    }
  }

  private static boolean hasBegun(InstanceState instance, Guarded step) {
    TaskState task = instance.tasks[step.node.ordinal()];
    return task != null && (task.startedAt() != 0 || task.runs() != null);
  }

  /** An answer can be a refusal. So the conditions that read it must have let the instance pass. */
  private boolean hasPassed(InstanceState instance, Guarded step) {
    TaskState task = instance.tasks[step.node.ordinal()];
    return task != null
        && step.node.part() == PlanNode.Part.MAIN
        && Resets.isFinished(step.node, task)
        && step.gates.stream()
            .filter(gate -> gate.part() == PlanNode.Part.MAIN)
            .allMatch(gate -> StepOrder.isBehind(gate, instance.tasks[gate.ordinal()]))
        && protections(Stream.of(step)).stream()
            .flatMap(guard -> Stream.ofNullable(readers.get(guard.key())))
            .allMatch(it -> it.arePassed(instance));
  }
}
