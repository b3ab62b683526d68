package io.distric.dsl.order;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which values an output needs. It needs all that a parameter would need, with one exception:
 * a plain field is left out if it is declared as optional, or if its step has no result.
 */
public record OutputValues(Workflow workflow) {

  /** Returns expressions that read a missing value only if the output needs it. */
  public List<Expr> needed(List<Expr.Entry> output) {
    return output.stream().flatMap(it -> needed(it.value())).toList();
  }

  /** Returns whether a field of an output needs a value that an instance can lack. */
  public boolean canLackValue(Expr.Entry field) {
    return needed(field.value()).anyMatch(this::canBeMissing);
  }

  private boolean canBeMissing(Expr value) {
    return switch (value) {
      case Expr.Is _ -> false;
      case Expr.Binary binary when binary.operator() == Expr.BinaryOperator.COALESCE ->
          canBeMissing(binary.operands().getLast());
      case Expr.Path path ->
          path.segments().size() > 2
              || path.head().equals("message")
              || (path.head().equals("input") && workflow.inputs().isEmpty());
      default -> SubExpressions.of(value).stream().anyMatch(this::canBeMissing);
    };
  }

  private Stream<Expr> needed(Expr value) {
    return switch (value) {
      case Expr.MapOf map -> needed(map.entries()).stream();
      case Expr.Path path -> needed(path);
      default -> Stream.of(value);
    };
  }

  private Stream<Expr> needed(Expr.Path path) {
    if (path.head().equals("input")) {
      return isOptional(workflow.inputs(), path, 1) ? Stream.empty() : Stream.of(path);
    }
    Step step =
        workflow.allSteps().stream()
            .filter(it -> it.id().equals(path.head()))
            .findFirst()
            .orElse(null);
    if (step == null) {
      return Stream.of(path);
    }
    if (path.segments().size() <= 2
        || (step instanceof Step.Wait wait && isOptional(wait.answer().payload(), path, 2))) {
      return Stream.empty();
    }
    Expr result = new Expr.Path(path.segments().subList(0, 2), Span.NONE);
    Expr hasResult = new Expr.Is(result, Expr.Presence.PRESENT, false, Span.NONE);
    Expr nothing = new Expr.Literal(Value.Null.NULL, Span.NONE);
    return Stream.of(new Expr.Conditional(hasResult, path, nothing, Span.NONE));
  }

  /** Returns whether a path, from one of its segments on, goes through an optional field. */
  private static boolean isOptional(List<Schema.Field> fields, Expr.Path path, int from) {
    return from < path.segments().size()
        && fields.stream()
            .filter(it -> path.segments().get(from).equals(new Segment.Name(it.name())))
            .anyMatch(
                it ->
                    it.optional()
                        || (it.type() instanceof Schema.Type.ObjectType(var inner)
                            && isOptional(inner, path, from + 1)));
  }
}
