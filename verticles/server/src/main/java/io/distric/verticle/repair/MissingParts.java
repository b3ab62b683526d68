package io.distric.verticle.repair;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the parts of a step's result that expressions read, but that the result lacks. */
final class MissingParts {

  private final List<Segment> prefix;
  private final @Nullable Value result;

  /** The result is JSON; null: the step has none. */
  MissingParts(String step, @Nullable String result) {
    this.prefix = List.of(new Segment.Name(step), new Segment.Name("result"));
    this.result = result == null ? null : Json.trusted(result.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the paths as they are written, such as {@code refund.result.body.ref}. */
  List<String> in(Workflow workflow) {
    return WorkflowConstants.expressions(workflow).stream()
        .flatMap(MissingParts::needed)
        .filter(
            path -> path.size() >= prefix.size() && path.subList(0, prefix.size()).equals(prefix))
        .filter(path -> !has(result, path.subList(prefix.size(), path.size())))
        .map(
            path ->
                path.stream().map(MissingParts::text).collect(Collectors.joining()).substring(1))
        .distinct()
        .toList();
  }

  /** Leaves out the paths that have an alternative, or whose presence is tested. */
  private static Stream<List<Segment>> needed(Expr expression) {
    if (expression instanceof Expr.Path path) {
      return Stream.of(path.segments());
    }
    if (expression instanceof Expr.Binary binary
        && binary.operator() == Expr.BinaryOperator.COALESCE) {
      return needed(binary.right());
    }
    return expression instanceof Expr.Is
        ? Stream.empty()
        : SubExpressions.of(expression).stream().flatMap(MissingParts::needed);
  }

  private static boolean has(@Nullable Value value, List<Segment> path) {
    if (value == null || path.isEmpty()) {
      return value != null;
    }
    List<Segment> rest = path.subList(1, path.size());
    return switch (path.getFirst()) {
      case Segment.Name(String name) ->
          value instanceof Value.Fields(var fields) && has(fields.get(name), rest);
      case Segment.Index(int position) ->
          value instanceof Value.Items(var items)
              && position < items.size()
              && (position < 0 || has(items.get(position), rest));
      case Segment.Any _ ->
          value instanceof Value.Items(var items)
              ? items.stream().allMatch(item -> has(item, rest))
              : value instanceof Value.Fields;
    };
  }

  private static String text(Segment segment) {
    return switch (segment) {
      case Segment.Name(String name) -> "." + name;
      case Segment.Index(int position) -> "[" + position + "]";
      case Segment.Any _ -> "[*]";
    };
  }
}
