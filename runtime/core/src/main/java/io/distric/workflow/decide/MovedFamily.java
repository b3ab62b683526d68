package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.workflow.plan.ClockCalls;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.AttemptHistory;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.InstanceTable;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.RunPlace;
import io.distric.workflow.state.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the states that an instance and its open and held nested instances have in another
 * version, see {@link EngineFeature#SAFE_MOVES}. Changes no state. Used once.
 */
final class MovedFamily {

  /** Maximum number of nested instances in a move, which takes one log entry. */
  static final int NESTED_MAX = 10_000;

  static final String TOO_MANY =
      "it has more than "
          + NESTED_MAX
          + " elements, rounds and child workflows that run or may have to be undone";

  /** The new steps that do not run in their place. */
  final Interventions inserted = new Interventions();

  /** The inputs that get a default. */
  final Interventions defaults = new Interventions();

  private final EngineState state;
  private final Decision decision;
  private final List<String> run;
  private final boolean open;
  private final NestedStarts starts;

  /** Has the moved instances, from which expressions in loops read. */
  private final Decision next;

  private final List<OpenInstances.Moved> members = new ArrayList<>();
  private @Nullable String obstacle;

  /**
   * Prepares a move. The decision must have the new definitions.
   *
   * @param run ids of new steps that run although the instance has passed their place
   * @param open false for a dead letter
   */
  MovedFamily(EngineState state, Decision decision, List<String> run, boolean open) {
    this.state = state;
    this.decision = decision;
    this.run = run;
    this.open = open;
    this.starts = new NestedStarts(state, decision.context.definitions());
    this.next = new Decision(decision.context, new InstanceTable(), 0);
  }

  /** Returns an instance and its nested ones, each after its outer one. */
  static List<InstanceState> of(InstanceState outermost, InstanceTable instances) {
    List<InstanceState> all = new ArrayList<>(List.of(outermost));
    for (int i = 0; i < all.size() && all.size() <= NESTED_MAX + 1; i++) {
      for (TaskState task : all.get(i).tasks) {
        all.addAll(nested(task, instances));
      }
    }
    return all;
  }

  private static List<InstanceState> nested(@Nullable TaskState task, InstanceTable instances) {
    NestedRuns runs = task == null ? null : task.runs();
    if (runs == null) {
      return List.of();
    }
    List<UUID> ids = new ArrayList<>();
    runs.held().forEach(ids::add);
    ids.addAll(runs.open());
    return ids.stream().distinct().flatMap(id -> Stream.ofNullable(instances.get(id))).toList();
  }

  /** Returns the instances before and after the move, the outermost one first. */
  List<OpenInstances.Moved> members() {
    return members;
  }

  /**
   * Moves the instances. Returns why this is impossible, or null.
   *
   * @param children the field that names the child workflows of the new version
   */
  @Nullable String move(InstanceState instance, WorkflowPlan plan, TaggedFields children) {
    if (of(instance, state.instances).size() > NESTED_MAX + 1) {
      return TOO_MANY;
    }
    InstanceHeader old = instance.header;
    byte[] input = plan.inputDefaults.complete(old.input, decision.context.language());
    add(instance, old.movedTo(plan, children, old.history).withInput(input));
    if (obstacle == null) {
      checkNamedSteps(new InstanceDraft(next, members.getFirst().after()));
    }
    if (obstacle == null) {
      obstacle = EffectRules.of(instance.effects).move(decision, starts, members);
    }
    return obstacle;
  }

  /** Adds an instance with its nested ones. The header has the new plan, input and place. */
  private void add(InstanceState before, InstanceHeader target) {
    InstanceHeader header = checked(before.header, target);
    refuse(before, Moves.stepObstacle(state, before, header.plan, open));
    if (before.effects == null && needsRecord(header)) {
      refuse(
          before,
          "it began before an upgrade and has no record of its effects, which finish, detached and"
              + " clock() need; let it end in its version");
    }
    if (open && isEnding(before) && header.compensates() != before.header.compensates()) {
      refuse(before, "it is ending, and that version differs in 'compensate'");
    }
    if (obstacle != null) {
      return;
    }
    InstanceDraft old = new InstanceDraft(decision, before);
    InstanceDraft moved = new InstanceDraft(next, Moves.moved(decision, before, header, open));
    Event.Failure invalid = InputChecks.refusal(moved);
    invalid = invalid == null ? TimeOptions.refusal(moved) : invalid;
    if (invalid != null) {
      refuse(before, invalid.message());
    }
    skipInserted(old, moved);
    updateSteps(old, moved);
    moved.keep(SentValues.changedByMove(old, moved));
    InstanceState after = moved.toState();
    next.instances.put(after);
    members.add(new OpenInstances.Moved(before, after));
    for (PlanNode node : before.header.plan.nodes) {
      for (InstanceState nested : nested(before.tasks[node.ordinal()], state.instances)) {
        if (obstacle == null) {
          addNested(nested, moved, Objects.requireNonNull(Moves.find(moved.plan, node)));
        }
      }
    }
  }

  private boolean needsRecord(InstanceHeader header) {
    Stream<WorkflowPlan> children =
        ChildWorkflows.of(header.fields).versions().entrySet().stream()
            .map(it -> decision.context.definitions().get(it.getKey(), it.getValue()))
            .flatMap(use -> Stream.ofNullable(use == null ? null : use.plan));
    return Stream.concat(Stream.of(header.plan), children)
        .flatMap(plan -> plan.source.allSteps().stream())
        .anyMatch(
            step ->
                step instanceof Step.Finish
                    || step instanceof Step.Detached
                    || Stream.concat(step.condition().stream(), WorkflowConstants.expressions(step))
                        .anyMatch(ClockCalls::isIn));
  }

  private static boolean isEnding(InstanceState instance) {
    return instance.error != null;
  }

  /** Returns the header with its deadline and the violations of its input. */
  private InstanceHeader checked(InstanceHeader old, InstanceHeader target) {
    EntryContext context = decision.context;
    WorkflowPlan plan = target.plan;
    if (plan.body != null) {
      return target;
    }
    defaults.changeInput(
        plan.workflow, context.language().parse(old.input), context.language().parse(target.input));
    TaggedFields fields = target.fields.without(TaggedFields.Field.VIOLATIONS);
    return target
        .with(
            MovedTimers.deadline(old, target),
            InputChecks.withViolations(fields, context, plan, target.input))
        .relabelled(context.level(), context.language());
  }

  private void addNested(InstanceState nested, InstanceDraft outer, PlanNode node) {
    InstanceHeader old = nested.header;
    int number = Objects.requireNonNull(old.nesting).number();
    // An instance that has opened again for its undos keeps the input of its run.
    RunPlace place =
        nested.effects != null && nested.effects.isReopened() ? nested.effects.place() : null;
    InstanceHeader fresh =
        place == null
            ? starts.header(outer, node.ordinal(), number, old.id())
            : starts.header(outer, place, old.id(), old.input);
    if (fresh == null || !fresh.plan.workflow.equals(old.plan.workflow)) {
      refuse(nested, "that version does not run workflow '" + old.plan.workflow + "'");
      return;
    }
    // A child workflow keeps its business key. Elements and rounds have the fields of their loop.
    String children = outer.header.fields.text(TaggedFields.Field.CHILD_WORKFLOWS);
    TaggedFields fields =
        fresh.plan.body == null
            ? old.fields.with(TaggedFields.Field.CHILD_WORKFLOWS, children)
            : fresh.fields;
    add(nested, old.movedLike(fresh, fields));
  }

  private void skipInserted(InstanceDraft old, InstanceDraft moved) {
    StepSet own = new StepSet(moved.plan, moved.tasks, AttemptHistory.NONE);
    for (PlanNode node : moved.plan.nodes) {
      own.added.set(node.ordinal(), Moves.find(old.plan, node) == null);
    }
    long now = decision.context.now();
    own.edit(
        moved.scope(),
        steps -> {
          boolean running = steps.outer == null && open && moved.phase == Phase.MAIN;
          InsertedSteps main = new InsertedSteps(steps, Part.MAIN, running);
          main.skip(run, now, inserted);
          if (steps.outer == null) {
            refuse(old.toState(), main.brokenOrder(old.plan));
          }
        });
    if (open && moved.phase == Phase.ON_FAILURE) {
      new InsertedSteps(own, Part.ON_FAILURE, true).skip(run, now, inserted);
    }
    moved.ended = Resets.renumber(moved.tasks);
  }

  private void updateSteps(InstanceDraft old, InstanceDraft moved) {
    for (PlanNode oldNode : old.plan.nodes) {
      PlanNode node = old.begun(oldNode.ordinal()) ? Moves.find(moved.plan, oldNode) : null;
      if (node != null && node.kind().equals(oldNode.kind())) {
        noteCompletedRuns(old, oldNode, moved, node);
        long began = old.task(oldNode.ordinal()).startedAt();
        if (began != 0 || !old.ended(oldNode.ordinal())) {
          moved.noteClock(node, began == 0 ? decision.context.now() : began);
        }
        String fault = MovedProgress.update(old, oldNode, moved, node);
        fault = fault == null ? MovedTimers.update(old, oldNode, moved, node) : fault;
        if (fault != null) {
          refuse(old.toState(), fault);
        }
      }
    }
  }

  /** Elements, rounds and children that have completed do not run their new steps either. */
  private void noteCompletedRuns(
      InstanceDraft old, PlanNode oldNode, InstanceDraft moved, PlanNode node) {
    TaskState task = old.task(oldNode.ordinal());
    NestedRuns runs = task.runs();
    WorkflowPlan before = StepSet.innerPlan(oldNode, old.scope());
    WorkflowPlan after = StepSet.innerPlan(node, moved.scope());
    // A block also has results after a failure, and its retry runs new steps.
    boolean someCompleted =
        runs != null && runs.results().size() > 0 && !(node.work() instanceof PlanNode.Block);
    if (before != null
        && after != null
        && (someCompleted || task.stage() == TaskState.Stage.COMPLETED)) {
      inserted.skipAdded(before, old.scope(), after, moved.scope());
    }
  }

  /** A misspelt id would let the step be skipped. */
  private void checkNamedSteps(InstanceDraft moved) {
    if (run.isEmpty()) {
      return;
    }
    Set<String> unknown = new TreeSet<>(run);
    Stream<WorkflowPlan> children =
        ChildWorkflows.of(moved.header.fields).versions().keySet().stream()
            .flatMap(child -> Stream.ofNullable(moved.scope().child(child)));
    Stream.concat(Stream.of(moved.plan), children)
        .flatMap(plan -> plan.source.allSteps().stream())
        .forEach(step -> unknown.remove(step.id()));
    if (!unknown.isEmpty()) {
      obstacle = "that version has no step '" + unknown.iterator().next() + "' that could run";
    }
  }

  /** Keeps the first reason. */
  private void refuse(InstanceState instance, @Nullable String why) {
    Nesting nesting = instance.header.nesting;
    if (obstacle == null && why != null) {
      obstacle = nesting == null ? why : "in '" + nesting.step() + "', " + why;
    }
  }
}
