package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.function.Function;

/**
 * Evaluates an expression of a workflow, and finds the missing values that it reads and the values
 * of different types that it compares. The compiled code cannot tell, because it has only a result.
 *
 * <p>Operands are read from left to right, up to the one that decides. A missing value is no fault
 * on the left of {@code ??}, in a test for presence, or if such a test decides its {@code and} or
 * {@code or}. Null counts as missing.
 *
 * <p>Replicas store the faults, so a change of them needs a new engine level. Immutable.
 */
public final class Inspection {

  private final InspectionCode.Part code;
  private final int invariants;

  /**
   * A fault of an evaluation.
   *
   * @param isMissing whether a value is missing; otherwise it has the wrong type
   * @param expression the part of the expression that has the fault
   * @param predicate continues a sentence that begins with the expression. It has no values
   */
  public record Fault(boolean isMissing, String expression, String predicate) {}

  /**
   * The result of an evaluation.
   *
   * @param faults in the order of their occurrence
   */
  public record Result(Value value, List<Fault> faults) {}

  /**
   * Prepares an expression.
   *
   * @param isCondition whether its value must be true or false
   * @param printer returns the text of a part
   */
  public Inspection(Expr expr, boolean isCondition, Function<Expr, String> printer) {
    InspectionCode writer = new InspectionCode(printer);
    code = isCondition ? writer.condition(expr) : writer.part(expr);
    invariants = writer.invariants();
  }

  public Result evaluate(Scope scope) {
    InspectionRun run = new InspectionRun(scope, invariants);
    return new Result(code.value(run), run.faults());
  }
}
