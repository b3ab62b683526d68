package io.distric.workflow.plan;

import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.compile.ExpressionCompiler;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.function.Supplier;

/**
 * The functions of the rule language that the engine uses. The same input must have the same result
 * on all replicas and in all later releases.
 */
@FunctionalInterface
public interface WorkflowLanguage {

  /**
   * Parses a workflow definition in canonical JSON.
   *
   * @throws BadDefinitionException if the definition is invalid
   */
  Workflow read(Entry.Definition definition);

  /**
   * Compiles the expressions of one definition and returns them in the same order. Unknown
   * variables have the value {@link Value.Missing}.
   */
  default List<CompiledExpression> compile(List<Expr> expressions) {
    return ExpressionCompiler.compile(expressions);
  }

  /** Returns the plan of a definition. The many engines of an exploration share their plans. */
  default WorkflowPlan plan(Entry.Definition definition, int level, Supplier<WorkflowPlan> build) {
    return build.get();
  }

  /** Parses JSON that never changes. Returns {@link Value.Missing} if it is invalid. */
  default Value parse(byte[] json) {
    try {
      return LazyJson.parse(json, Json.DEPTH_MAX);
    } catch (MalformedJson _) {
      return Value.Missing.MISSING;
    }
  }

  /** Writes JSON without missing fields. */
  default byte[] print(Value value) {
    return Json.write(value);
  }
}
