package io.distric.workflow.plan;

import io.distric.api.Event;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.ValueBudget;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Finds the missing values and wrong types that an expression reads, such as a misspelt field in an
 * {@code if}. The expression is a condition, the value of a switch, or the values of a {@code
 * fail}. Confined to the apply thread because of a cache.
 */
public final class Probe {

  /** The code of the failure of a strict step. */
  public static final String INVALID = "value_invalid";

  /** Id of the step that has the expression. */
  public final String step;

  /** Whether a fault fails the step. */
  public final boolean isStrict;

  private final Expr source;
  private final boolean isCondition;
  private final PlanTypes types;
  private final List<VariableTypes.Loop> loops;

  /**
   * The expression for each set of types. Which variables are times or durations depends on the
   * versions of child workflows, so it can differ from one instance to the next.
   */
  private final LinkedHashMap<VariableTypes, Inspection> variants = new LinkedHashMap<>();

  Probe(
      String step,
      boolean isStrict,
      Expr source,
      boolean isCondition,
      PlanTypes types,
      List<VariableTypes.Loop> loops) {
    this.step = step;
    this.isStrict = isStrict;
    this.source = source;
    this.isCondition = isCondition;
    this.types = types;
    this.loops = loops;
  }

  /** Evaluates the expression for an instance, and returns each missing value and wrong type. */
  public List<Inspection.Fault> faults(Scope scope) {
    Inspection inspection = variants.computeIfAbsent(types.in(scope), this::prepare);
    if (variants.size() > PlanTypes.VARIANTS_MAX) {
      variants.pollFirstEntry();
    }
    return ValueBudget.call(StepBudget.bytesMax(), () -> inspection.evaluate(scope)).faults();
  }

  private Inspection prepare(VariableTypes variables) {
    Expr rewritten = variables.rewriter(loops).rewritten(source);
    return new Inspection(
        rewritten, isCondition, it -> ExpressionPrinter.print(ClockCalls.restore(it)));
  }

  /** Returns the failure of a strict step. */
  public Event.Failure failure(String fault) {
    return new Event.Failure(INVALID, beginning() + fault);
  }

  /** Returns whether a failure comes from this expression, and not from inside its step. */
  boolean hasCaused(Event.Failure cause) {
    return isStrict && cause.code().equals(INVALID) && cause.message().startsWith(beginning());
  }

  private String beginning() {
    return "the condition of '" + step + "' cannot be decided: ";
  }
}
