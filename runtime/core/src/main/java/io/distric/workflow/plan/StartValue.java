package io.distric.workflow.plan;

import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Value;

/** An option in the defaults of a workflow that follows from the start of an instance. */
public record StartValue(CompiledExpression expression, WorkflowLanguage language) {

  /** Returns the value for an instance, which can have any type. */
  public Value evaluate(WorkflowPlan plan, DeclaredKey.Start start) {
    return expression.evaluate(new DeclaredKey(plan, language, start));
  }
}
