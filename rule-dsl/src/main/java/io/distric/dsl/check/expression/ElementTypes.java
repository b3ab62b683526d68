package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.ListExpression;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Finds the declared types of the elements in list expressions. Used while one expression is
 * checked.
 */
final class ElementTypes {

  private record Named(String name, Optional<Schema.Type> type) {}

  private final Scope scope;
  private final ItemDiagnostics diagnostics;

  /** The elements of the surrounding lambdas, the innermost first. */
  private final Deque<Named> elements = new ArrayDeque<>();

  ElementTypes(Scope scope, ItemDiagnostics diagnostics) {
    this.scope = scope;
    this.diagnostics = diagnostics;
  }

  /** Begins the body of a lambda for the elements of a list. */
  void enter(String name, Expr list) {
    elements.push(new Named(name, elementOf(list)));
  }

  void leave() {
    elements.pop();
  }

  private Optional<Schema.Type> elementOf(Expr list) {
    if (list instanceof Expr.Call call
        && ListExpression.isOne(call)
        && (call.function().equals("filter") || call.function().equals("sort"))) {
      return elementOf(call.arguments().getFirst());
    }
    Optional<Schema.Type> type = list instanceof Expr.Path path ? scope.type(path) : type(list);
    if (ExpressionChecker.isAnyElement(list)) {
      return type;
    }
    return type.orElse(null) instanceof Schema.Type.ListType(var element)
        ? Optional.of(element)
        : Optional.empty();
  }

  /**
   * The kind of an element or of its field. A time or duration is a text that operators convert, so
   * it fits the uses of both. Its {@code ValueShape} finds the wrong ones.
   */
  Kind kind(Expr expr) {
    Kind kind = type(expr).map(Kind::of).orElse(Kind.ANY);
    return kind.isTemporal() ? Kind.ANY : kind;
  }

  /** Warns about a field that the type of an element does not declare. */
  void checkField(Expr.Member member) {
    if (type(member.target()).orElse(null) instanceof Schema.Type.ObjectType(var fields)
        && type(member).isEmpty()) {
      diagnostics.unknownName(
          DiagnosticCode.UNKNOWN_FIELD,
          member.span(),
          "the type of %s has no field '%s'"
              .formatted(ExpressionPrinter.shown(member.target()), member.name()),
          Suggestion.hint(member.name(), fields.stream().map(Schema.Field::name).toList()));
    }
  }

  private Optional<Schema.Type> type(Expr expr) {
    if (expr instanceof Expr.Member(var target, var name, _)) {
      return type(target).flatMap(outer -> FieldPaths.type(outer, new Expr.Segment.Name(name)));
    }
    return expr instanceof Expr.Element(var name, _)
        ? elements.stream()
            .filter(element -> element.name().equals(name))
            .findFirst()
            .flatMap(Named::type)
        : Optional.empty();
  }
}
