package io.distric.dsl.story;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ExpressionRewriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The paths of {@code always}. A workflow hides a window or a table with its name there. */
public record StoryPaths(Collection<String> workflows) {

  /** Returns the names of a path up to its first index, with dots between them. */
  public static String name(Expr.Path path) {
    return path.segments().stream()
        .takeWhile(Expr.Segment.Name.class::isInstance)
        .map(it -> ((Expr.Segment.Name) it).name())
        .collect(Collectors.joining("."));
  }

  /** Returns whether a path reads the results of a story. */
  public boolean contains(Expr.Path path) {
    String name = name(path);
    return path.head().equals(Expectation.Always.REPLIES)
        || workflows.stream().anyMatch(id -> name.startsWith(id + "."));
  }

  /** Returns an expression that reads the results as the fields of a message. */
  public Expr asFields(Expr expr) {
    if (!(expr instanceof Expr.Path path && contains(path))) {
      return ExpressionRewriter.parts(expr, this::asFields);
    }
    List<Expr.Segment> segments = new ArrayList<>(path.segments());
    segments.addFirst(new Expr.Segment.Name("msg"));
    return new Expr.Path(segments, path.span());
  }
}
