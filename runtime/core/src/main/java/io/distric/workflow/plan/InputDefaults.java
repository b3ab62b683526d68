package io.distric.workflow.plan;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Default values of the inputs of a workflow. Immutable.
 *
 * @param names names of the inputs that have a default value
 * @param values one expression for each name
 */
public record InputDefaults(List<String> names, List<CompiledExpression> values) {

  /** Adds default values for the inputs that the rule has not set. */
  public byte[] complete(byte[] input, WorkflowLanguage language) {
    return complete(input, language, _ -> Value.Missing.MISSING);
  }

  /** Adds the default values of a child, which reads dates as the instance of a scope does. */
  byte[] complete(byte[] input, WorkflowLanguage language, Scope parent) {
    if (names.isEmpty() || !(language.parse(input) instanceof Value.Fields(var given))) {
      return input;
    }
    Scope onlyAge =
        name -> name.equals(StepBudget.AGE) ? parent.lookup(name) : Value.Missing.MISSING;
    LinkedHashMap<String, Value> complete = new LinkedHashMap<>(given);
    for (int i = 0; i < names.size(); i++) {
      if (!given.containsKey(names.get(i))) {
        complete.put(names.get(i), values.get(i).evaluate(onlyAge));
      }
    }
    return complete.size() == given.size() ? input : language.print(new Value.Fields(complete));
  }

  /** Adds the default values of some inputs to the expressions of their plan. */
  static Supplier<InputDefaults> add(List<Schema.Field> inputs, Expressions expressions) {
    List<Schema.Field> withDefault =
        inputs.stream().filter(input -> input.fallback().isPresent()).toList();
    List<String> names = withDefault.stream().map(Schema.Field::name).toList();
    List<Supplier<CompiledExpression>> values =
        withDefault.stream().map(input -> expressions.add(input.fallback().orElseThrow())).toList();
    return () -> new InputDefaults(names, values.stream().map(Supplier::get).toList());
  }
}
