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
  private final Use use;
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

  /** The uses of an expression, which decide what a fault is. */
  public enum Use {
    /** Its value must be true or false. */
    CONDITION,
    /** It can have any value but null. */
    VALUE,
    /** Its value is passed on. So it can be null, or contain null. */
    PARAMETERS,
    /** Only the conditions inside it count, such as those of {@code filter} and {@code ? :}. */
    INNER_CONDITIONS
  }

  /**
   * Prepares an expression.
   *
   * @param printer returns the text of a part
   */
  public Inspection(Expr expr, Use use, Function<Expr, String> printer) {
    InspectionCode writer = new InspectionCode(printer);
    this.use = use;
    code = use == Use.CONDITION ? writer.condition(expr) : writer.part(expr);
    invariants = writer.invariants();
  }

  /** Returns whether an expression has a {@code ? :} or a list function with a condition. */
  public static boolean hasInnerCondition(Expr expr) {
    return expr instanceof Expr.Conditional
        || (expr instanceof Expr.Call call
            && ListExpression.isOne(call)
            && InspectionCode.tests(call))
        || SubExpressions.of(expr).stream().anyMatch(Inspection::hasInnerCondition);
  }

  public Result evaluate(Scope scope) {
    InspectionRun run = new InspectionRun(scope, invariants, use);
    return new Result(code.value(run), run.faults());
  }
}
