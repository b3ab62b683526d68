package io.distric.dsl.compile;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.RuleTimes;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.match.message.ConstantSet;
import io.distric.dsl.match.rule.CompiledDecision;
import io.distric.dsl.match.rule.CompiledModel;
import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The constants, lists, tables and schemas of a model, which all its rules share. */
final class Environment {

  private final Model shared;
  private final List<Schema> schemas;
  private final List<Decision> tables;
  private final Set<String> messages = new TreeSet<>();
  private final Dialects dialects;
  private final RuleTimes times;
  private final boolean validates;
  private final boolean upgraded;
  private final Map<String, Value> values = new HashMap<>();
  private final Map<String, CompiledDecision> decisions = new ConcurrentHashMap<>();
  private final Map<String, CompiledModel> models = new HashMap<>();
  private final IdentityHashMap<Value.Items, ConstantSet> sets = new IdentityHashMap<>();
  private final Map<Value.Items, ElementSet> elementSets =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /**
   * Evaluates the declarations of a model whose macros are not expanded yet.
   *
   * @param validates whether messages are checked against their schemas
   * @param upgraded false for a catalog below engine level 13
   */
  Environment(Model model, Dialects dialects, boolean validates, boolean upgraded) {
    this.upgraded = upgraded;
    this.dialects = dialects;
    this.validates = validates;
    this.shared = shared(model);
    Model expanded = expanded(shared);
    this.tables = expanded.decisions();
    this.schemas = expanded.schemas();
    schemas.stream().filter(Schema::isMessage).map(Schema::name).forEach(messages::add);
    this.times = new RuleTimes(shared);
    Scope scope = name -> values.getOrDefault(name, Value.Missing.MISSING);
    shared.tables().forEach(table -> values.put(table.name(), TableRows.of(table)));
    for (TrainedModel trained : shared.models()) {
      models.put(FactNames.ofDecision(trained.name()), new CompiledModel(trained));
    }
    evaluate(expanded.constants(), scope);
    evaluate(expanded.lists(), scope);
    for (Value value : values.values()) {
      if (value instanceof Value.Items items) {
        sets.put(items, new ConstantSet(items));
      }
    }
  }

  RuleTimes times() {
    return times;
  }

  /** Each entry can use the previous ones. */
  private void evaluate(List<Expr.Entry> entries, Scope scope) {
    for (Expr.Entry entry : entries) {
      values.put(entry.key(), ExpressionCompiler.compile(entry.value()).evaluate(scope));
    }
  }

  private static Model shared(Model model) {
    return Model.EMPTY
        .withConstants(model.constants())
        .withLists(model.lists())
        .withTables(model.tables())
        .withDecisions(model.decisions())
        .withModels(model.models())
        .withSchemas(model.schemas())
        .withMacros(model.macros());
  }

  /** Whether a model has the same constants, lists, tables, macros and schemas. */
  boolean hasDeclarationsOf(Model model) {
    return shared.equals(shared(model));
  }

  Dialects dialects() {
    return dialects;
  }

  /** Returns a model as it is compiled. */
  Model expanded(Model model) {
    return Expansion.of(upgraded ? Quotients.settled(model) : model);
  }

  boolean isUpgraded() {
    return upgraded;
  }

  boolean validates() {
    return validates;
  }

  /** The model with only the shared declarations, before macros are expanded. */
  Model shared() {
    return shared;
  }

  /** The schemas, with the macros in their conditions expanded. */
  List<Schema> schemas() {
    return schemas;
  }

  /** The names of the schemas that are declared with {@code message}. */
  Set<String> messages() {
    return messages;
  }

  /** Returns a constant, list or table, or null. */
  @Nullable Value constant(String name) {
    return values.get(name);
  }

  /** Returns the decision table of a call. Its index is built when the first rule reads it. */
  CompiledDecision decision(String function) {
    return decisions.computeIfAbsent(FactNames.written(function), this::compiled);
  }

  private CompiledDecision compiled(String name) {
    Decision decision =
        tables.stream()
            .flatMap(it -> it.tables().stream())
            .filter(it -> it.name().equals(name))
            .findFirst()
            .orElseThrow();
    return new CompiledDecision(decision);
  }

  /** Returns the trained model of a call; null for a decision table. */
  @Nullable CompiledModel model(String function) {
    return models.get(function);
  }

  /** Prepares a list for {@code in}. Rules share the result for declared lists. */
  ConstantSet set(Value.Items items) {
    ConstantSet named = sets.get(items);
    return named == null ? new ConstantSet(items) : named;
  }

  /** Does the same for tests inside list expressions. */
  ElementSet elementSet(Value.Items items) {
    return sets.containsKey(items)
        ? elementSets.computeIfAbsent(items, ElementSet::new)
        : new ElementSet(items);
  }

  /** The type that a schema declares for a field, or null. */
  Schema.@Nullable Type type(String schema, List<Expr.Segment> path) {
    return schemas().stream()
        .filter(candidate -> candidate.name().equals(schema))
        .findFirst()
        .flatMap(found -> FieldPaths.type(found.fields(), path))
        .orElse(null);
  }
}
