package io.distric.dsl.input;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Expr.Presence;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.SubExpressions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Rewrites {@code is present} and {@code is missing}, so that null counts as missing in a declared
 * optional field.
 *
 * @param fields the declared fields
 * @param variables the variables and elements in scope, with the fields that they stand for
 */
public record OptionalFields(
    List<Schema.Field> fields, Map<String, Optional<Schema.Field>> variables) {

  /** Distinguishes the elements of list expressions from variables with the same name. */
  private static final String ELEMENT = "=>";

  public OptionalFields(List<Schema.Field> fields) {
    this(fields, Map.of());
  }

  /** Takes the declared inputs of a workflow. */
  public static OptionalFields ofInputs(List<Schema.Field> inputs) {
    Schema.Type type = new Schema.Type.ObjectType(inputs);
    return new OptionalFields(List.of(new Schema.Field("input", type, false, Optional.empty())));
  }

  /** Returns the rewritten rule, or the same one if it tests no such field. */
  public Rule rule(Rule rule) {
    if (fields.isEmpty()) {
      return rule;
    }
    OptionalFields scope = this;
    List<Expr.Entry> lets = new ArrayList<>();
    for (Expr.Entry let : rule.lets()) {
      lets.add(new Expr.Entry(let.key(), scope.rewritten(let.value())));
      scope = scope.with(let.key(), scope.field(let.value()));
    }
    Rule changed =
        new ExpressionRewriter(scope::rewritten).rule(rule.withLets(List.of())).withLets(lets);
    return changed.equals(rule) ? rule : changed;
  }

  /** Returns the rewritten expression, or the same one if it tests no such field. */
  public Expr rewritten(Expr expr) {
    boolean tests = SubExpressions.deep(expr).stream().anyMatch(Expr.Is.class::isInstance);
    Expr changed = tests ? rewrite(expr) : expr;
    return changed.equals(expr) ? expr : changed;
  }

  /** Whether a valid message always has a field, and the objects around it. */
  public boolean isRequired(Expr.Path path) {
    return IntStream.rangeClosed(1, path.segments().size())
        .mapToObj(size -> field(new Expr.Path(path.segments().subList(0, size), path.span())))
        .allMatch(field -> field.filter(it -> !it.optional()).isPresent());
  }

  private Expr rewrite(Expr expr) {
    if (expr instanceof Expr.Is(var operand, var state, boolean negated, var span)
        && state != Presence.NULL
        && field(operand).filter(it -> it.optional() || it.fallback().isPresent()).isPresent()) {
      boolean needsValue = (state == Presence.PRESENT) != negated;
      Expr isNull = new Expr.Is(operand, Presence.NULL, needsValue, span);
      return new Expr.Binary(
          needsValue ? BinaryOperator.AND : BinaryOperator.OR, expr, isNull, span);
    }
    if (expr instanceof Expr.Call(_, var arguments, _)
        && arguments.size() == 2
        && arguments.getLast() instanceof Expr.Lambda lambda) {
      OptionalFields inner =
          with(ELEMENT + lambda.name(), at(field(arguments.getFirst()), new Segment.Index(0)));
      return ExpressionRewriter.parts(
          expr, part -> (part instanceof Expr.Lambda ? inner : this).rewrite(part));
    }
    return ExpressionRewriter.parts(expr, this::rewrite);
  }

  private OptionalFields with(String name, Optional<Schema.Field> field) {
    Map<String, Optional<Schema.Field>> more = new HashMap<>(variables);
    more.put(name, field);
    return new OptionalFields(fields, more);
  }

  private Optional<Schema.Field> field(Expr expr) {
    return switch (expr) {
      case Expr.Path path -> {
        boolean isVariable = variables.containsKey(path.head());
        Optional<Schema.Field> field =
            variables.getOrDefault(path.head(), required(new Schema.Type.ObjectType(fields)));
        for (Segment step :
            isVariable ? path.segments().subList(1, path.segments().size()) : path.field()) {
          field = at(field, step);
        }
        yield field;
      }
      case Expr.Element(var name, _) -> variables.getOrDefault(ELEMENT + name, Optional.empty());
      case Expr.Member(var target, var name, _) -> at(field(target), new Segment.Name(name));
      default -> Optional.empty();
    };
  }

  /** Ends at {@code [*]}, because the two tests could hold for different elements. */
  private static Optional<Schema.Field> at(Optional<Schema.Field> outer, Segment step) {
    if (outer.isEmpty() || step instanceof Segment.Any) {
      return Optional.empty();
    }
    return outer.get().type() instanceof Schema.Type.ObjectType(var inner)
        ? inner.stream().filter(it -> step.equals(new Segment.Name(it.name()))).findFirst()
        : FieldPaths.type(outer.get().type(), step).flatMap(OptionalFields::required);
  }

  private static Optional<Schema.Field> required(Schema.Type type) {
    return Optional.of(new Schema.Field("", type, false, Optional.empty()));
  }
}
