package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.rule.UndeclaredFieldChecker;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the shapes in one rule, whose macros are expanded. Confined to one thread. */
final class RuleShapes implements ShapeNames {

  private final Rule rule;
  private final CatalogShapes catalog;
  private final ShapeWarnings warnings;
  private final List<Schema.Field> fields;

  /** The values to which the {@code match} of the schema restricts fields. */
  private final Map<List<Expr.Segment>, List<Value>> matched;

  private final Map<String, ValueShape> lets = new HashMap<>();

  RuleShapes(Rule rule, CatalogShapes catalog, ShapeWarnings warnings) {
    this.rule = rule;
    this.catalog = catalog;
    this.warnings = warnings;
    Optional<Schema> schema = rule.on().flatMap(catalog.declared()::schema);
    this.fields = schema.map(Schema::fields).orElse(List.of());
    this.matched =
        AbsentValues.allowed(
            schema.flatMap(Schema::match), path -> catalog.named(path.head()).isEmpty());
  }

  void check() {
    ShapeInference shapes = new ShapeInference(this, warnings);
    for (Expr.Entry let : rule.lets()) {
      ValueShape shape = shapes.of(let.value());
      lets.put(
          let.key(), ExpressionChecker.isAnyElement(let.value()) ? ValueShape.Unknown.ANY : shape);
    }
    rule.when().ifPresent(shapes::condition);
    rule.excepts().forEach(except -> shapes.condition(except.when()));
    List<Expr> all = SubExpressions.of(rule, StartOptions::isComputed);
    int checked = rule.lets().size() + (rule.when().isPresent() ? 1 : 0) + rule.excepts().size();
    all.subList(checked, all.size()).forEach(shapes::of);
    PassedValues passed = new PassedValues(shapes, catalog, warnings);
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.Run run) {
        passed.toWorkflow(run);
      } else if (effect instanceof Effect.Signal signal) {
        passed.toWaits(signal);
      }
    }
  }

  @Override
  public ValueShape named(String name) {
    return declared(name).orElseGet(() -> field(name));
  }

  private Optional<ValueShape> declared(String name) {
    return Optional.ofNullable(lets.get(name)).or(() -> catalog.named(name));
  }

  private ValueShape field(String name) {
    if (catalog.isSet(name) || name.equals(RuleScope.MESSAGE)) {
      return ValueShape.Unknown.ANY;
    }
    return fields.stream()
        .filter(field -> field.name().equals(name))
        .findFirst()
        .map(field -> field(field.type(), ValueShape.Others.ANY))
        .orElse(ValueShape.Unknown.DATA);
  }

  /**
   * A duration outside of a list is converted only if a path names it, so it is unknown as a part
   * of an object. A time stays a text if it is only a date.
   *
   * @param others {@code ANY} for a path, whose names {@link UndeclaredFieldChecker} checks
   */
  private static ValueShape field(Schema.Type type, ValueShape.Others others) {
    if (type instanceof Schema.Type.ObjectType(var inner)
        && !inner.isEmpty()
        && others != ValueShape.Others.ANY) {
      Map<String, ValueShape> known = new LinkedHashMap<>();
      for (Schema.Field field : inner) {
        boolean isTime = Kind.of(field.type()).isTemporal();
        known.put(field.name(), isTime ? ValueShape.Unknown.ANY : field(field.type(), others));
      }
      return new ValueShape.Fields(known, others, false);
    }
    Kind kind = Kind.of(type);
    return kind.isOneOf(Kind.MAP, Kind.DURATION)
        ? ValueShape.of(kind)
        : ValueShape.of(type, others);
  }

  @Override
  public Optional<ValueShape> whole(Expr read) {
    if (read instanceof Expr.Member(Expr.At(Expr.Path window, _, _, _), var label, _)
        && window.segments().size() == 1) {
      return windowValue(window.head(), label);
    }
    if (read instanceof Expr.Call call && FactNames.isDecision(call.function())) {
      return catalog.decided(FactNames.written(call.function()));
    }
    if (!(read instanceof Expr.Path path)) {
      return Optional.empty();
    }
    if (declared(path.head()).isEmpty()) {
      return ofMessage(path);
    }
    if (path.segments().size() == 1
        || lets.containsKey(path.head())
        || !catalog.isKeyed(path.head())) {
      return Optional.empty();
    }
    // A name or number after a window or table can be a key.
    return path.segments().size() == 2
            && path.segments().getLast() instanceof Expr.Segment.Name(var label)
        ? windowValue(path.head(), label)
        : Optional.of(ValueShape.Unknown.ANY);
  }

  private Optional<ValueShape> windowValue(String window, String label) {
    return lets.containsKey(window) ? Optional.empty() : catalog.windowValue(window, label);
  }

  private Optional<ValueShape> ofMessage(Expr.Path path) {
    List<Expr.Segment> field = path.field();
    if (field.isEmpty()) {
      return Optional.of(
          warnings.missing(
              path,
              "a rule reads only fields with constant names, and not the whole message",
              "write msg.NAME; a workflow reads the whole message as message"));
    }
    if (field.getFirst() instanceof Expr.Segment.Name(var name) && catalog.isSet(name)) {
      return Optional.of(ValueShape.Unknown.ANY);
    }
    Optional<Schema.Type> type = FieldPaths.type(fields, field);
    Optional<ValueShape> shape =
        matchedWords(field)
            .filter(_ -> type.map(Kind::of).orElse(Kind.ANY).isOneOf(Kind.ANY, Kind.TEXT))
            .or(() -> type.map(it -> field(it, ValueShape.Others.UNDECLARED)));
    return ExpressionChecker.isAnyElement(path) ? shape.map(ValueShape::asJson) : shape;
  }

  private Optional<ValueShape> matchedWords(List<Expr.Segment> field) {
    List<String> words = new ArrayList<>();
    for (Value value : matched.getOrDefault(field, List.of())) {
      if (!(value instanceof Value.Text(var text))) {
        return Optional.empty();
      }
      words.add(text);
    }
    return words.isEmpty() ? Optional.empty() : Optional.of(new ValueShape.Words(words));
  }
}
