package io.distric.workflow.decide.values;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.PlanAge;

/**
 * Finds the scheduling options that an instance cannot compute, because it began with a plan that
 * ignored them. Such a plan does not keep the values that they read, or wait for their steps.
 */
public final class OldValues {

  /** A partition has this value if its old plans have run at a level that enforces labels. */
  private static final String ENFORCED = "plans/labels-enforced";

  private OldValues() {}

  /** Returns the value to store if the level before an upgrade has enforced computed labels. */
  public static Command.SetValue enforced() {
    return new Command.SetValue(ENFORCED, new byte[] {1}, null);
  }

  /** Returns whether an instance ignores a label that it can compute, if the value is invalid. */
  static boolean ignoresInvalid(InstanceDraft instance) {
    return hasOldPlan(instance) && !instance.context().values().containsKey(ENFORCED);
  }

  private static boolean hasOldPlan(InstanceDraft instance) {
    if (!instance.has(EngineFeature.RENEWED_PLANS)) {
      return false;
    }
    WorkflowPlan plan = instance.plan();
    DefinitionTable.Use use = instance.context().definitions().get(plan.workflow, plan.version);
    return use != null && use.at(instance.header().fields).hasOldPlan;
  }

  /** Returns whether the rule of an older release has passed on labels without computing them. */
  static boolean isUncomputed(InstanceDraft instance, Expr.Entry ofRule) {
    return instance.has(EngineFeature.RENEWED_PLANS)
        && Locality.labelsOf(ofRule.value()).stream()
            .map(Expr.Entry::value)
            .anyMatch(it -> !(it instanceof Expr.ListOf || it instanceof Expr.Literal));
  }

  /**
   * Returns whether an option reads a value that the instance has not kept. The result of the
   * option does not show this: {@code message.host ?? "spare"} would choose the wrong host.
   */
  static boolean lacksAny(InstanceDraft instance, PlanNode task, Expr.Entry option) {
    boolean isMovedLabel =
        option.key().equals(Locality.OPTION)
            && PlanAge.of(instance.header().fields) == PlanAge.MOVED_FROM_OLD;
    return (hasOldPlan(instance) || isMovedLabel)
        && ReadPaths.of(SchedulingOptions.expression(option)).stream()
            .anyMatch(path -> lacks(instance, task, path));
  }

  private static boolean lacks(InstanceDraft instance, PlanNode task, Expr.Path path) {
    String name = path.head();
    Value value = UndoValues.scope(instance, task).lookup(name);
    if (name.equals(WorkflowPlan.MESSAGE)) {
      return value instanceof Value.Missing;
    }
    if (!hasOldPlan(instance) || isComplete(instance, name)) {
      return false;
    }
    for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
      value = part(value, segment);
    }
    return value instanceof Value.Missing;
  }

  /** Loops keep only the parts of elements and results that their plan reads. */
  private static boolean isComplete(InstanceDraft instance, String name) {
    PlanNode step = instance.plan().named(name);
    return InstanceScope.isOfInstance(name)
        || InstanceScope.isFixed(instance.plan(), name)
        || (step != null
            && instance.plan().body == null
            && !(step.work() instanceof PlanNode.RunNested)
            && instance.ended(step.ordinal()));
  }

  private static Value part(Value whole, Expr.Segment segment) {
    return switch (segment) {
      case Expr.Segment.Name(String name) ->
          whole instanceof Value.Fields(var fields)
              ? fields.getOrDefault(name, Value.Missing.MISSING)
              : Value.Missing.MISSING;
      case Expr.Segment.Index(int position) -> element(whole, position);
      case Expr.Segment.Any _ -> element(whole, 0);
    };
  }

  private static Value element(Value list, int position) {
    return list instanceof Value.Items(var items) && position >= 0 && position < items.size()
        ? items.get(position)
        : Value.Missing.MISSING;
  }
}
