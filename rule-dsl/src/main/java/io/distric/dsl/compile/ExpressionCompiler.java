package io.distric.dsl.compile;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Compiles the expressions of workflows, which find their names in a {@link Scope}. Expressions
 * that are compiled in one call share a class, so compile all expressions of a workflow together.
 */
public final class ExpressionCompiler {

  private ExpressionCompiler() {}

  /** The generated code of several expressions. */
  interface ScopeCode {
    Value value(int expression, Scope scope);
  }

  public static CompiledExpression compile(Expr expr) {
    return compile(List.of(expr)).getFirst();
  }

  /** Compiles expressions into one class. The results have the order of the arguments. */
  public static List<CompiledExpression> compile(List<Expr> exprs) {
    NameWriter names = new ScopeNameWriter();
    DispatchClassWriter classWriter = new DispatchClassWriter(ClassDescriptors.SCOPE);
    List<Function<ScopeCode, CompiledExpression>> compiled = new ArrayList<>();
    for (Expr expr : exprs) {
      Value known = names.known(expr);
      if (known == null) {
        int position = classWriter.value(names, method -> method.returning(expr));
        compiled.add(code -> scope -> code.value(position, scope));
      } else {
        compiled.add(_ -> _ -> known);
      }
    }
    ScopeCode code =
        classWriter.isEmpty()
            ? (_, _) -> Value.Missing.MISSING
            : classWriter.define(ScopeCode.class);
    return compiled.stream().map(expression -> expression.apply(code)).toList();
  }
}
