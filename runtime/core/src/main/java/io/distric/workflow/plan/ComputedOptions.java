package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.task.SchedulingOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the options of one task that are expressions to a plan. Call the suppliers only after {@link
 * Expressions#compile}.
 *
 * @param own the options of the task
 * @param defaults those of its workflow
 * @param planNames the names that the whole plan reads
 */
record ComputedOptions(
    Options own,
    Options defaults,
    int level,
    PlanDraft task,
    ExprNames planNames,
    Expressions expressions) {

  List<Supplier<PlanNode.Computed>> times() {
    List<Supplier<PlanNode.Computed>> times = new ArrayList<>(0);
    for (String name : ComputedTimes.NAMES) {
      boolean isDefault = !ComputedTimes.isSet(own, name);
      Optional<Expr> source = (isDefault ? defaults : own).find(name);
      if (source.isPresent() && !name.equals(ComputedTimes.DEADLINE)) {
        task.names.add(source.get());
        planNames.add(source.get());
        times.add(add(name, source.get(), isDefault));
      }
    }
    return times;
  }

  /**
   * Adds the affinity. A task does not wait for the tasks that its affinity reads: otherwise, the
   * order of steps would change in instances that are open when the engine level is raised.
   */
  @Nullable Supplier<CompiledExpression> affinity() {
    if (!EngineFeature.TASK_AFFINITY.isIn(level)) {
      return null;
    }
    Optional<Expr> affinity = own.affinity().or(defaults::affinity);
    affinity.ifPresent(planNames::add);
    return expressions.add(affinity).orElse(null);
  }

  List<Supplier<PlanNode.Computed>> scheduling() {
    List<Supplier<PlanNode.Computed>> all = new ArrayList<>(0);
    SchedulingOptions.computed(own).forEach(option -> all.add(scheduling(option, false)));
    SchedulingOptions.computed(defaults).forEach(option -> all.add(scheduling(option, true)));
    return all;
  }

  /**
   * A plan of an older level gets the expression too, for the tasks that start after an upgrade.
   * There it must change nothing else, such as the order of the steps.
   */
  private Supplier<PlanNode.Computed> scheduling(Expr.Entry option, boolean isDefault) {
    if (!EngineFeature.COMPUTED_SCHEDULING.isIn(level)) {
      return add(option.key(), ClockCalls.replace(option.value(), ""), isDefault);
    }
    if (!isDefault) {
      task.names.add(option.value());
    }
    planNames.add(option.value());
    return add(option.key(), option.value(), isDefault);
  }

  private Supplier<PlanNode.Computed> add(String name, Expr source, boolean isDefault) {
    Supplier<CompiledExpression> value = expressions.add(source);
    return () -> new PlanNode.Computed(name, value.get(), isDefault);
  }
}
