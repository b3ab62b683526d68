package io.distric.dsl.compile;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.expand.ReadPaths;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the rules that use changed constants, lists, tables, macros or schemas, directly or
 * indirectly. A new or removed name counts as changed, because it can hide a field.
 */
final class Dependents {

  /** Constants, lists and tables. */
  private final Set<String> names = new HashSet<>();

  private final Set<String> macros = new HashSet<>();
  private final Set<String> schemas = new HashSet<>();

  Dependents(Model before, Model after) {
    addChanged(values(before), values(after), names);
    addChanged(named(before.macros(), Macro::name), named(after.macros(), Macro::name), macros);
    addChanged(
        named(before.schemas(), Schema::name), named(after.schemas(), Schema::name), schemas);
    addUsers(after);
  }

  private static <T> Map<String, Object> named(List<T> declarations, Function<T, String> name) {
    Map<String, Object> named = new LinkedHashMap<>();
    declarations.forEach(declaration -> named.put(name.apply(declaration), declaration));
    return named;
  }

  private static Map<String, Object> values(Model model) {
    Map<String, Object> values = named(model.tables(), Table::name);
    model.decisions().forEach(decision -> values.put(decision.name(), decision));
    model.models().forEach(trained -> values.put(trained.name(), trained));
    model.constants().forEach(entry -> values.put(entry.key(), entry.value()));
    model.lists().forEach(entry -> values.put(entry.key(), entry.value()));
    return values;
  }

  private static void addChanged(
      Map<String, Object> before, Map<String, Object> after, Set<String> changed) {
    Set<String> all = new HashSet<>(before.keySet());
    all.addAll(after.keySet());
    all.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    changed.addAll(all);
    // Declarations can use earlier ones, so a new order can change their meaning.
    List<String> first = new ArrayList<>(before.keySet());
    first.retainAll(after.keySet());
    List<String> second = new ArrayList<>(after.keySet());
    second.retainAll(before.keySet());
    if (!first.equals(second)) {
      changed.addAll(second);
    }
  }

  /** Adds declarations that use a changed one, also indirectly. */
  private void addUsers(Model model) {
    int before;
    do {
      before = names.size() + macros.size();
      model.constants().forEach(entry -> addUser(entry.key(), entry.value(), names));
      model.lists().forEach(entry -> addUser(entry.key(), entry.value(), names));
      model
          .decisionsAndModels()
          .forEach(
              it ->
                  new DecisionCall(it)
                      .arguments()
                      .forEach(input -> addUser(it.name(), input, names)));
      model.macros().forEach(macro -> addUser(macro.name(), macro.body(), macros));
    } while (names.size() + macros.size() > before);
  }

  private void addUser(String name, Expr value, Set<String> changed) {
    if (!changed.contains(name) && usesChanged(value)) {
      changed.add(name);
    }
  }

  private boolean usesChanged(Expr expr) {
    return ReadPaths.of(expr).stream().anyMatch(this::isChanged)
        || !macros.isEmpty()
            && Calls.in(expr).stream().anyMatch(call -> macros.contains(call.function()));
  }

  /** Whether a rule uses a changed declaration and must be compiled again. */
  boolean usesChanged(Rule rule) {
    return rule.on().filter(schemas::contains).isPresent()
        || !names.isEmpty() && ReadPaths.of(rule).stream().anyMatch(this::isChanged)
        || !macros.isEmpty() && Calls.names(rule).stream().anyMatch(macros::contains);
  }

  private boolean isChanged(Expr.Path path) {
    return names.contains(path.head());
  }
}
