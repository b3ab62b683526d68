package io.distric.workflow.decide.flow;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.FailedElements;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a retry run the {@link FailedElements} of loops before a stop takes effect, which would skip
 * them or fail again at once. As in a pause, the steps that are held back have not begun meanwhile.
 *
 * <p>A {@code finish} is held back until these elements have run. A block whose wait has ended runs
 * once more, but all its steps are held back, apart from these elements and the steps around them.
 * It is then stopped again.
 */
final class CatchUps {

  private final InstanceDraft own;

  /** The instance, and those around it. */
  private final List<InstanceDraft> lineage = new ArrayList<>();

  CatchUps(InstanceDraft instance) {
    this.own = instance;
    for (InstanceDraft each = instance; each != null; ) {
      lineage.add(each);
      Nesting nesting = each.header().nesting;
      each = nesting == null ? null : open(nesting.outer());
    }
  }

  private @Nullable InstanceDraft open(UUID id) {
    if (id.equals(own.id())) {
      return own;
    }
    InstanceState state = own.decision().instances.get(id);
    return state == null ? null : own.decision().view(state);
  }

  /** Returns whether a loop in an instance can have failed. Its failure leaves a commit. */
  static boolean arePossibleIn(InstanceDraft instance) {
    return instance.has(EngineFeature.KEEP_GOING)
        && instance.effects() != null
        && instance.record().hasCommit();
  }

  /** Returns whether a {@code finish} of the instance has to wait. */
  boolean holdsFinish() {
    if (own.decidesOnce() && isInFailedElement()) {
      // The failed elements of two loops would wait for each other.
      return false;
    }
    for (InstanceDraft each : lineage) {
      if (arePossibleIn(each) && contains(each, FailedElements::comeFirst)) {
        return true;
      }
      if (each.plan().body == null) {
        break;
      }
    }
    return false;
  }

  private boolean isInFailedElement() {
    for (int i = 1; i < lineage.size() && lineage.get(i - 1).plan().body != null; i++) {
      Nesting nesting = Objects.requireNonNull(lineage.get(i - 1).header().nesting);
      NestedRuns runs = NestedRuns.of(lineage.get(i).find(nesting.ordinal()));
      if (runs != null && runs.failedElements().comeFirst()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the steps of a block have to run for a retry, also if its wait has ended. */
  static boolean needsRun(InstanceDraft instance, PlanNode block) {
    return instance.has(EngineFeature.KEEP_GOING)
        && instance.error() == null
        && !Blocks.hasUndoSignal(instance, block)
        && new CatchUps(instance).hasFailedElements(instance, block);
  }

  /** Returns whether a step must not start, because a wait around it has ended. */
  static boolean holdsStep(InstanceDraft instance, PlanNode node) {
    FollowUp.AdvanceBlock block = node.part() == PlanNode.Part.MAIN ? endedBlock(instance) : null;
    if (block == null) {
      return false;
    }
    CatchUps catchUps = new CatchUps(instance);
    if (instance.plan().followers(node.ordinal()).stream()
        .anyMatch(it -> catchUps.hasFailedElements(instance, instance.node(it)))) {
      return false;
    }
    // The block stops its steps if they have no failed elements left.
    instance.follow(block);
    return true;
  }

  /** Returns the progress with which a loop continues after a retry. */
  static NestedRuns resumed(InstanceDraft instance, NestedRuns runs) {
    return runs.failedElements().size() > 0 && endedBlock(instance) != null
        ? runs.with(runs.failedElements().comingFirst(true))
        : runs;
  }

  /**
   * Finds a block around an instance whose wait has ended. A failed element runs as a whole, and so
   * does the {@code on_failure} of a child.
   */
  private static FollowUp.@Nullable AdvanceBlock endedBlock(InstanceDraft instance) {
    if (!instance.header().isInBlock() || !instance.has(EngineFeature.KEEP_GOING)) {
      return null;
    }
    for (Nesting nesting = instance.header().nesting; nesting != null && nesting.inBlock(); ) {
      InstanceState outer = instance.decision().instances.get(nesting.outer());
      NestedRuns runs = outer == null ? null : NestedRuns.of(outer.tasks.get(nesting.ordinal()));
      if (outer == null
          || outer.phase != Phase.MAIN
          || runs == null
          || runs.failedElements().contains(nesting.number())) {
        return null;
      }
      PlanNode node = outer.header.plan.node(nesting.ordinal());
      if (node.work() instanceof PlanNode.Block
          && Blocks.hasEnded(instance.decision().view(outer), node)) {
        return new FollowUp.AdvanceBlock(nesting.outer(), nesting.ordinal());
      }
      nesting = outer.header.nesting;
    }
    return null;
  }

  private boolean hasFailedElements(InstanceDraft instance, PlanNode node) {
    return contains(node, instance.find(node.ordinal()), failed -> failed.size() > 0);
  }

  private boolean contains(InstanceDraft instance, Predicate<FailedElements> wanted) {
    return Arrays.stream(instance.plan().nodes)
        .filter(node -> !instance.ended(node.ordinal()))
        .anyMatch(node -> contains(node, instance.find(node.ordinal()), wanted));
  }

  /** Returns whether a step is going to run failed elements, at any depth. */
  private boolean contains(
      @Nullable PlanNode node, @Nullable TaskState task, Predicate<FailedElements> wanted) {
    NestedRuns runs = NestedRuns.of(task);
    if (node == null || task == null || runs == null || task.isFinished(node)) {
      return false;
    }
    // A running loop can also have new failures, which only the next retry repeats.
    FailedElements failed = runs.failedElements();
    if ((task.stage() == TaskState.Stage.NESTED ? failed.comeFirst() : wanted.test(failed))
        && lineage.stream().noneMatch(it -> runs.open().contains(it.id()))) {
      return true;
    }
    // A block starts its steps in a follow-up.
    boolean hasStarted =
        task.stage() == TaskState.Stage.NESTED
            && !(node.work() instanceof PlanNode.Block && runs.next() == Blocks.RUN);
    WorkflowPlan inner = node.innerPlan(own.scope());
    for (int number = 0; inner != null && number < runs.stopped().byNumber().size(); number++) {
      StoppedRun run = runs.stopped().get(number);
      if (run != null
          && (!hasStarted || runs.open().contains(run.id()))
          && run.steps().stream()
              .anyMatch(it -> contains(inner.withId(it.id()), it.task(), wanted))) {
        return true;
      }
    }
    for (UUID id : runs.open()) {
      InstanceDraft nested = open(id);
      if (nested != null && contains(nested, wanted)) {
        return true;
      }
    }
    return false;
  }

  /** Lets each {@code finish} and each stop in the family of the instance try again. */
  void release() {
    release(lineage.getLast());
  }

  private void release(InstanceDraft instance) {
    if (Arrays.stream(instance.plan().nodes).anyMatch(it -> it.work() instanceof PlanNode.Finish)) {
      own.follow(new FollowUp.StartRunnable(instance.id()));
    }
    for (PlanNode node : instance.plan().nodes) {
      NestedRuns runs = NestedRuns.of(instance.find(node.ordinal()));
      for (UUID id : runs == null ? List.<UUID>of() : runs.open()) {
        if (node.work() instanceof PlanNode.Block && Blocks.hasEnded(instance, node)) {
          own.follow(new FollowUp.AdvanceBlock(instance.id(), node.ordinal()));
        }
        InstanceDraft nested = open(id);
        if (nested != null) {
          release(nested);
        }
      }
    }
  }
}
