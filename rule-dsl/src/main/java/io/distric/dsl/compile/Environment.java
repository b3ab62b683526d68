package io.distric.dsl.compile;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.RuleTimes;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.input.OptionalFields;
import io.distric.dsl.input.Quotients;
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
import java.util.Optional;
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
  private final Map<String, List<Schema.Field>> fields = new HashMap<>();
  private final Dialects dialects;
  private final RuleTimes times;
  private final Validation validation;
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
   * @param upgraded false for a catalog below engine level 13
   */
  Environment(Model model, Dialects dialects, Validation validation, boolean upgraded) {
    this.upgraded = upgraded;
    this.dialects = dialects;
    this.validation = validation;
    this.shared = shared(model);
    Model expanded = expanded(shared);
    this.tables = expanded.decisions();
    this.schemas = expanded.schemas();
    schemas.stream().filter(Schema::isMessage).map(Schema::name).forEach(messages::add);
    schemas.forEach(it -> fields.putIfAbsent(it.name(), it.fields()));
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
    return Expansion.of(upgraded ? Quotients.settled(model) : model, upgraded);
  }

  boolean isUpgraded() {
    return upgraded;
  }

  boolean validates() {
    return validation != Validation.OFF;
  }

  Validation validation() {
    return validation;
  }

  /** Returns an expanded rule with the meanings that its schema gives to its fields. */
  Rule prepared(Rule rule) {
    return times.rule(upgraded ? new OptionalFields(fields(rule.on())).rule(rule) : rule);
  }

  /** Does the same for a condition. */
  Expr prepared(Optional<String> schema, Expr condition) {
    return times.expression(
        schema, upgraded ? new OptionalFields(fields(schema)).rewritten(condition) : condition);
  }

  /** The fields that a schema declares. */
  List<Schema.Field> fields(Optional<String> schema) {
    return schema.map(fields::get).orElse(List.of());
  }

  /** The declarations that a message can have besides the one that its sender names. */
  List<String> marked() {
    return schemas.stream()
        .filter(it -> it.isMessage() || (upgraded && it.match().isPresent()))
        .map(Schema::name)
        .sorted()
        .toList();
  }

  /** Whether a call must have inputs of the right types. The tables of DMN have their own rules. */
  boolean checksInputsOf(String function) {
    String name = FactNames.written(function);
    return upgraded
        && (models.containsKey(function)
            || shared.decisions().stream()
                .anyMatch(it -> it.dmn().isEmpty() && it.name().equals(name)));
  }

  /** The constants, lists and tables. */
  Map<String, Value> values() {
    return values;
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
    return fields.containsKey(schema)
        ? FieldPaths.type(fields.get(schema), path).orElse(null)
        : null;
  }
}
