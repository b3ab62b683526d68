package io.distric.workflow.decide.guards;

import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.guards.ParameterChanges.Change;
import io.distric.workflow.decide.guards.Protections.Loss;
import io.distric.workflow.decide.guards.ReplacedTasks.Replacement;
import io.distric.workflow.decide.guards.ValueFlow.Source;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.Term;
import io.distric.workflow.state.steps.Term.Aspect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides about an operation that changes the parameters of tasks behind an answered approval, see
 * {@link EngineFeature#APPROVED_VALUES}. The verdict lists each change. If the approval has roles,
 * a change of more than the address counts as an answer to it. Used once, on the apply thread.
 */
public final class ApprovedValues {

  private final Decision decision;
  private final InstanceState instance;
  private final Requester sender;
  private final Verdict earlier;
  private final Guards guards;
  private final Protections protections;

  private final List<MoveEffect> listed = new ArrayList<>();
  private final List<Loss> lost = new ArrayList<>();

  /** See {@link Aspect#APPROVED} and {@link Aspect#PARAMETERS}. */
  private final List<Protection> remembered = new ArrayList<>();

  private final List<Protection> forgotten = new ArrayList<>();

  /**
   * Prepares a further check of an operation.
   *
   * @param instance the outermost instance
   * @param earlier the verdict of the other checks
   */
  public ApprovedValues(
      Decision decision, InstanceState instance, Requester sender, Verdict earlier) {
    this.decision = decision;
    this.instance = instance;
    this.sender = sender;
    this.earlier = earlier;
    this.guards = new Guards(decision.context());
    this.protections = guards.protections(instance.header);
  }

  /**
   * Decides about a repair, which the instance already has.
   *
   * @param repaired the {@link Protection#key}s of the steps
   * @param supplies whether the sender has chosen a result
   */
  public Verdict repair(Set<String> repaired, boolean supplies) {
    Verdict verdict = earlier;
    if (applies()) {
      ValueFlow flow = protections.flow();
      ParameterChanges changes = new ParameterChanges(flow, flow.withInner(repaired));
      ApprovedTasks tasks = tasks(new BitSet());
      covered(tasks).forEach((task, all) -> note(tasks.place(task), changes.of(task), all, true));
      verdict = verdict("this repair");
    }
    return supplies && verdict.refusal() == null && decision.has(EngineFeature.APPROVED_VALUES)
        ? verdict.with(verdict.approvals().withSupplier(sender.name(), sender.isUnidentified()))
        : verdict;
  }

  /**
   * Decides about a retry from a step. An approver may have seen the results of the steps that are
   * not behind the approval. The others were always unknown, so each operator may repeat them.
   */
  public static Verdict ofRetry(
      Decision decision, InstanceState failed, BitSet anew, Requester sender, Verdict earlier) {
    if (anew.isEmpty() || !decision.has(EngineFeature.APPROVED_VALUES)) {
      return earlier;
    }
    InstanceState next = HeldAnswers.dropped(decision, failed, anew);
    return new ApprovedValues(decision, next, sender, earlier).retry(anew);
  }

  private Verdict retry(BitSet anew) {
    if (!applies()) {
      return earlier;
    }
    ValueFlow flow = protections.flow();
    ApprovedTasks tasks = tasks(anew);
    Set<String> repeated = flow.withInner(keys(anew.stream().boxed()));
    // Each retry runs the unfinished steps.
    ApprovedTasks plain = tasks(new BitSet());
    repeated.removeIf(it -> plain.unfinished.contains(it) && !plain.kept.contains(it));
    ParameterChanges changes = new ParameterChanges(flow, repeated);
    Map<String, ParameterChanges> ofSeen = new TreeMap<>();
    covered(tasks)
        .forEach(
            (task, approvals) -> {
              note(tasks.place(task), changes.of(task), approvals, false);
              for (Protection approval : approvals) {
                Change seen =
                    ofSeen.computeIfAbsent(approval.key(), it -> notBehind(it, repeated)).of(task);
                lose(seen, text(tasks.place(task), seen), List.of(approval));
              }
              noteMoved(tasks.place(task), stored(Aspect.PARAMETERS, task), approvals);
            });
    return verdict("a retry from this step");
  }

  /** Notes a completed task that runs again, if a move has changed it since its approvals. */
  private void noteMoved(String place, List<Protection> moved, List<Protection> approvals) {
    List<Protection> standing =
        moved.stream()
            .filter(it -> approvals.stream().anyMatch(each -> each.key().equals(it.key())))
            .toList();
    list(place, "changed by a move", standing);
    String change = "it repeats the task '" + place + "' behind it, which a move has changed";
    withRoles(standing).forEach(it -> lost.add(new Loss(it, change)));
  }

  private ParameterChanges notBehind(String approval, Set<String> repeated) {
    ValueFlow flow = protections.flow();
    Set<String> outer = flow.withOuter(List.of(approval));
    WorkflowPlan plan = instance.header.plan;
    Set<String> seen = new TreeSet<>(repeated);
    for (PlanNode node : plan.nodes) {
      if (outer.contains(Protection.key(plan.workflow, node.id()))) {
        seen.removeAll(flow.withInner(keys(StepOrder.behind(plan, node).stream().boxed())));
      }
    }
    return new ParameterChanges(flow, seen);
  }

  private List<String> keys(Stream<Integer> ordinals) {
    WorkflowPlan plan = instance.header.plan;
    return ordinals.map(it -> Protection.key(plan.workflow, plan.node(it).id())).toList();
  }

  /**
   * Decides about a move.
   *
   * @param family the instance first, and then its nested ones
   */
  public Verdict move(List<OpenInstances.Moved> family) {
    if (!applies()) {
      return earlier;
    }
    InstanceState moved = family.getFirst().after();
    Map<UUID, InstanceState> byId = new TreeMap<>();
    family.forEach(it -> byId.put(it.after().header.id(), it.after()));
    Protections next = guards.protections(moved.header);
    ApprovedTasks before = tasks(new BitSet());
    ApprovedTasks after = new ApprovedTasks(moved, new BitSet(), next.children(), byId::get);
    ParameterChanges changes =
        new ParameterChanges(protections.flow(), next.flow(), inputs(moved), before.unfinished);
    List<String> added =
        after.unfinished.stream()
            .filter(it -> isTask(next.flow().get(it)) && !isTask(protections.flow().get(it)))
            .toList();
    SortedMap<String, List<Protection>> covered = covered(before);
    boolean remembers = decision.has(EngineFeature.REPLACED_TASKS);
    covered.forEach(
        (task, approvals) -> {
          note(before.place(task), changes.of(task), approvals, true);
          if (!remembers && !added.isEmpty() && isDropped(task, next.flow())) {
            noteReplaced(before.place(task), after.place(added.getFirst()), "", approvals);
          }
        });
    if (remembers) {
      noteReplaced(
          new ReplacedTasks(instance, protections.flow(), next.flow(), changes).find(covered),
          before,
          after);
    }
    List<String> refusing = added.isEmpty() ? List.of() : mayHaveRefused(family);
    added.forEach(task -> noteAdded(task, after, next, refusing));
    noteFinishes(after, next, family);
    rememberForLater(before, after, next, changes);
    return verdict("that version");
  }

  private void noteReplaced(
      ReplacedTasks.Findings replaced, ApprovedTasks before, ApprovedTasks after) {
    Map<String, List<Replacement>> byTask =
        replaced.replacements().stream()
            .collect(
                Collectors.groupingBy(Replacement::dropped, TreeMap::new, Collectors.toList()));
    byTask.forEach(
        (task, all) -> {
          Replacement first = all.getFirst();
          noteReplaced(
              before.place(task),
              after.place(first.added()),
              first.byOneMove() ? "" : ", together with an earlier move",
              all.stream().map(Replacement::approval).toList());
        });
    remembered.addAll(replaced.remembered());
    forgotten.addAll(replaced.obsolete());
  }

  private void noteReplaced(String place, String added, String how, List<Protection> approvals) {
    String change = "it replaces '" + place + "' by '" + added + "'" + how;
    list(place, "replaced", approvals);
    withRoles(approvals).forEach(it -> lost.add(new Loss(it, change)));
  }

  private List<String> inputs(InstanceState moved) {
    WorkflowLanguage language = decision.context().language();
    String input = Protection.key(moved.header.plan.workflow, ValueFlow.INPUT);
    return InputChecks.differences(
            language.parse(instance.header.input), language.parse(moved.header.input))
        .stream()
        .flatMap(field -> Stream.of(input, input + "." + field))
        .toList();
  }

  private static boolean isTask(@Nullable Source step) {
    return step != null && step.isTask();
  }

  /** Another condition can keep a task from running. */
  private boolean isDropped(String task, ValueFlow next) {
    Source old = protections.flow().get(task);
    Source now = next.get(task);
    return old != null
        && (now == null || !now.isTask() || now.condition.hash() != old.condition.hash());
  }

  /** Returns the approvals that are not passed, and whose refusal may have caused a failure. */
  private List<String> mayHaveRefused(List<OpenInstances.Moved> family) {
    // A retry removes the error, and the step that has failed may wait for a pause or a worker.
    List<String> repeated = new ArrayList<>();
    for (OpenInstances.Moved member : family) {
      InstanceState each = member.before();
      WorkflowPlan plan = each.header.plan;
      each.attempts.past().forEach(it -> repeated.add(Protection.key(plan.workflow, it.step())));
      for (PlanNode node : plan.nodes) {
        TaskState task = each.tasks.get(node.ordinal());
        if (task != null && task.stage() == TaskState.Stage.RESET) {
          repeated.add(Protection.key(plan.workflow, node.id()));
        }
      }
    }
    List<Protection> failedBefore = protections.overriddenBy(repeated).toList();
    return protections.ahead(instance).stream()
        .filter(it -> instance.error != null || failedBefore.contains(it))
        .map(Protection::key)
        .toList();
  }

  /** A new task could go around the refusal at which an instance has failed. */
  private void noteAdded(
      String task, ApprovedTasks after, Protections next, List<String> refusing) {
    List<Protection> approvals = guards(next, after.open.get(task));
    list(after.place(task), "a new task", approvals);
    withRoles(approvals)
        .filter(it -> refusing.contains(it.key()))
        .forEach(
            it ->
                lost.add(
                    new Loss(
                        it, "the new task '" + after.place(task) + "' can ignore its answer")));
  }

  /** A new {@code finish} in a child could do so too, because the parent goes on after it. */
  private void noteFinishes(
      ApprovedTasks after, Protections next, List<OpenInstances.Moved> family) {
    after.finishes.forEach(
        (key, approvals) -> {
          Source old = protections.flow().get(key);
          if (old == null || old.node == null || !(old.node.work() instanceof PlanNode.Finish)) {
            List<String> refusing = mayHaveRefused(family);
            String change = "the new step '" + after.place(key) + "' can ignore its answer";
            withRoles(guards(next, approvals))
                .filter(it -> refusing.contains(it.key()))
                .forEach(it -> lost.add(new Loss(it, change)));
          }
        });
  }

  /** Keeps two moves, or a move and a retry, from doing what one move may not do. */
  private void rememberForLater(
      ApprovedTasks before, ApprovedTasks after, Protections next, ParameterChanges changes) {
    for (var tasks : List.of(before.open, before.ended)) {
      tasks.forEach(
          (task, keys) -> {
            List<Protection> kept = new ArrayList<>(guards(next, after.open.get(task)));
            kept.addAll(guards(next, after.ended.get(task)));
            guards(protections, keys).stream()
                .filter(it -> isTask(next.flow().get(task)) && !kept.contains(it))
                .forEach(it -> remember(it, Aspect.APPROVED, task));
          });
    }
    before.ended.forEach(
        (task, keys) -> {
          if (!before.open.containsKey(task) && !changes.of(task).onlyAddress()) {
            guards(protections, keys).forEach(it -> remember(it, Aspect.PARAMETERS, task));
          }
        });
  }

  private void remember(Protection approval, Aspect aspect, String task) {
    remembered.add(approval.only(List.of(new Term(aspect, task, 0))));
  }

  private List<Protection> stored(Aspect aspect, String task) {
    return earlier.approvals().passed().stream()
        .filter(it -> it.terms().contains(new Term(aspect, task, 0)))
        .map(it -> it.only(List.of()))
        .toList();
  }

  private boolean applies() {
    return decision.has(EngineFeature.APPROVED_VALUES)
        && earlier.refusal() == null
        && !instance.compensating
        && (protections.hasApproval() || !earlier.approvals().passed().isEmpty());
  }

  private ApprovedTasks tasks(BitSet anew) {
    return new ApprovedTasks(instance, anew, protections.children(), decision.instances::get);
  }

  /** Returns the approvals before each task that has yet to complete. */
  private SortedMap<String, List<Protection>> covered(ApprovedTasks tasks) {
    SortedMap<String, List<Protection>> found = new TreeMap<>();
    for (String task : tasks.unfinished) {
      List<Protection> approvals =
          Stream.concat(
                  guards(protections, tasks.open.get(task)).stream(),
                  stored(Aspect.APPROVED, task).stream())
              .distinct()
              .toList();
      if (!approvals.isEmpty()) {
        found.put(task, approvals);
      }
    }
    return found;
  }

  private static List<Protection> guards(Protections all, @Nullable SortedSet<String> keys) {
    return (keys == null ? Stream.<String>empty() : keys.stream())
        .flatMap(key -> Stream.ofNullable(all.get(key)))
        .map(it -> it.only(List.of()))
        .toList();
  }

  private void note(String place, Change change, List<Protection> approvals, boolean needsSender) {
    if (!change.names().isEmpty()) {
      list(place, String.join(", ", change.names()), approvals);
    }
    if (needsSender) {
      lose(change, text(place, change), approvals);
    }
  }

  private static String text(String place, Change change) {
    return "it changes the task '" + place + "' (" + String.join(", ", change.names()) + ")";
  }

  private void lose(Change change, String text, List<Protection> approvals) {
    if (!change.onlyAddress()) {
      withRoles(approvals).forEach(it -> lost.add(new Loss(it, text + " behind it")));
    }
  }

  private static Stream<Protection> withRoles(Collection<Protection> approvals) {
    return approvals.stream().filter(it -> !it.needs().isEmpty());
  }

  private void list(String place, String what, List<Protection> approvals) {
    if (!approvals.isEmpty()) {
      List<String> names = approvals.stream().map(it -> "'" + it.step() + "'").distinct().toList();
      String detail = what + "; behind the approval " + String.join(", ", names);
      listed.add(new MoveEffect(MoveEffect.Kind.PARAMETERS, place, detail));
    }
  }

  private Verdict verdict(String subject) {
    ApprovalHistory approvals = earlier.approvals().withoutPassed(forgotten).withPassed(remembered);
    List<Loss> own =
        lost.stream()
            .map(it -> new Loss(approvals.asAnsweredBy(sender.name(), it.guard()), it.change()))
            .toList();
    Verdict verdict = Guards.avoid(instance.header, approvals, own, sender, subject);
    if (verdict.refusal() != null) {
      return verdict;
    }
    Verdict.Changes changes = listed.isEmpty() ? null : new Verdict.Changes(sender.name(), listed);
    return new Verdict(null, verdict.approvals(), earlier.weakening(), changes);
  }
}
