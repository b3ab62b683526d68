package io.distric.workflow.decide.draft;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.WorkflowLanguage;
import java.util.List;

/**
 * Also reads JSON that is too deep for another language, see {@link EngineFeature#DEEP_VALUES}. The
 * {@link ParseCache} is below this class, so that its content does not depend on the engine level.
 */
record DeepValues(WorkflowLanguage language) implements WorkflowLanguage {

  @Override
  public Workflow read(Entry.Definition definition) {
    return language.read(definition);
  }

  @Override
  public List<CompiledExpression> compile(List<Expr> expressions) {
    return language.compile(expressions);
  }

  @Override
  public Value parse(byte[] json) {
    Value value = language.parse(json);
    if (!(value instanceof Value.Missing)) {
      return value;
    }
    try {
      return Json.parse(json, 0, json.length, Json.TRUSTED_DEPTH_MAX);
    } catch (MalformedJson _) {
      return value;
    }
  }

  @Override
  public byte[] print(Value value) {
    return language.print(value);
  }
}
