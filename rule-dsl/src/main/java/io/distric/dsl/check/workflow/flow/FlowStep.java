package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.task.TaskTraits;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A step with its place in the order of its workflow. Only {@link FlowOrder} changes it. */
final class FlowStep {

  final Step source;

  /** Position in {@link Workflow#allSteps}. */
  final int index;

  /** The step that directly contains this one. */
  final @Nullable FlowStep parent;

  /** Position of its list in {@link Step#inside} of the parent. */
  final int branch;

  /** The loop or wait in whose nested instances it runs. */
  final @Nullable FlowStep owner;

  final boolean onFailure;

  /** The steps with the same owner for which it waits directly. */
  final List<FlowStep> awaited = new ArrayList<>();

  /** The indexes of all steps that have ended when it starts. */
  final BitSet before = new BitSet();

  /** Whether the step is a task with {@code on refusal}. */
  boolean handlesRefusal;

  /** The index after those of the steps inside it. */
  int end;

  FlowStep(Step source, int index, @Nullable FlowStep parent, int branch, boolean onFailure) {
    this.source = source;
    this.index = index;
    this.parent = parent;
    this.branch = branch;
    this.owner = parent != null && parent.isSwitch() ? parent.owner : parent;
    this.onFailure = onFailure;
  }

  String id() {
    return source.id();
  }

  /** Returns whether the step ends the workflow if it runs, so that its followers never start. */
  boolean endsWorkflow() {
    return source instanceof Step.Fail || source instanceof Step.Finish;
  }

  /** Returns whether the step is a {@code fail}. No other end undoes tasks. */
  boolean failsWorkflow() {
    return source instanceof Step.Fail failure && !failure.escalates();
  }

  boolean isSwitch() {
    return source instanceof Step.Switch;
  }

  /** Returns whether it stands for an {@code if}, a handler or a {@code commit}. */
  boolean isUnnamed() {
    return Unnamed.is(source);
  }

  boolean isInBranch() {
    return parent != null && parent.isSwitch();
  }

  boolean isApproval() {
    return source instanceof Step.Wait wait && wait.answer().isApproval();
  }

  boolean isTaskOrStart() {
    return source instanceof Step.Task || startsWorkflow();
  }

  /** Returns whether the step ends by a worker, a signal or a timer. */
  boolean takesTime() {
    return source instanceof Step.Task
        || (source instanceof Step.Wait wait && wait.block().isEmpty());
  }

  private boolean startsWorkflow() {
    return source instanceof Step.Child || source instanceof Step.Detached;
  }

  /** Returns whether the step can change something outside its instance. */
  boolean hasEffect() {
    return source instanceof Step.Task task ? hasEffect(task) : startsWorkflow();
  }

  static boolean hasEffect(Step.Task task) {
    return !TaskTraits.onlyReads(task.type(), task.options());
  }

  boolean contains(FlowStep other) {
    return other.index > index && other.index < end;
  }

  boolean follows(FlowStep other) {
    return before.get(other.index);
  }

  /** Returns whether the step is in {@code on refusal} of a task, which then has no effect. */
  boolean isInRefusalOf(FlowStep task) {
    return parent != null
        && ((Unnamed.REFUSAL.marks(parent.source) && parent.source.after().contains(task.id()))
            || parent.isInRefusalOf(task));
  }

  /** Returns whether two steps are in different cases of a switch. */
  boolean isAlternativeOf(FlowStep other) {
    FlowStep own = outermostWithout(other);
    return own.isInBranch() && own.branch != other.outermostWithout(this).branch;
  }

  /** Returns the outermost step that is or contains this one, and does not contain another. */
  FlowStep outermostWithout(FlowStep other) {
    return parent == null || parent.contains(other) ? this : parent.outermostWithout(other);
  }

  /** Returns whether a loop around the step gives its elements this name. */
  boolean hasElement(String name) {
    for (FlowStep around = owner; around != null; around = around.owner) {
      if (around.source instanceof Step.Foreach loop && loop.as().equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns its condition, and for a switch also its value. */
  List<Expr> tests() {
    Stream<Expr> on = source instanceof Step.Switch choice ? Stream.of(choice.on()) : Stream.of();
    return Stream.concat(source.condition().stream(), on).toList();
  }

  /** Returns its condition and its other expressions, without those of the steps inside it. */
  Stream<Expr> expressions() {
    return Stream.concat(source.condition().stream(), WorkflowConstants.expressions(source));
  }

  /** Returns the paths in its condition, and in those of the steps around it. */
  List<Expr.Path> testedPaths() {
    List<Expr.Path> paths = new ArrayList<>();
    for (FlowStep own = this; own != null; own = own.parent) {
      own.tests().forEach(test -> paths.addAll(ReadPaths.of(test)));
    }
    return paths;
  }

  /** Returns the loops and waits around it, the nearest first. */
  List<FlowStep> owners() {
    List<FlowStep> owners = new ArrayList<>();
    for (FlowStep around = owner; around != null; around = around.owner) {
      owners.add(around);
    }
    return owners;
  }
}
