package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.SubExpressions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the variables in expressions. The path {@code input.id} reads the variable input. */
final class ExprNames {

  /** The end of a path that needs all elements or fields of a value, but nothing inside them. */
  private static final List<Expr.Segment> NO_CONTENT =
      List.of(Expr.Segment.Any.ANY, new Expr.Segment.Name(""));

  private final SortedSet<String> names = new TreeSet<>();
  private final List<List<Expr.Segment>> paths = new ArrayList<>();
  private boolean calls;

  SortedSet<String> names() {
    return names;
  }

  /** Returns the parts of the variables that the expressions read. */
  ReadParts parts() {
    return new ReadParts(List.copyOf(paths));
  }

  /** Returns the paths that the expressions read, each up to its first element of a list. */
  List<List<String>> fields() {
    return paths.stream().map(ExprNames::fields).distinct().toList();
  }

  private static List<String> fields(List<Expr.Segment> path) {
    return path.stream()
        .takeWhile(Expr.Segment.Name.class::isInstance)
        .map(segment -> ((Expr.Segment.Name) segment).name())
        .toList();
  }

  /** Returns whether the expressions contain neither variables nor function calls. */
  boolean constant() {
    return names.isEmpty() && !calls;
  }

  void addAll(ExprNames other) {
    names.addAll(other.names);
    paths.addAll(other.paths);
  }

  void addNames(Collection<String> more) {
    names.addAll(more);
  }

  ExprNames addEntries(Collection<Expr.Entry> entries) {
    entries.forEach(entry -> add(entry.value()));
    return this;
  }

  ExprNames add(Expr expression) {
    if (expression instanceof Expr.Path path) {
      names.add(first(path));
      paths.add(path.segments());
    }
    calls |= expression instanceof Expr.Call;
    if (expression instanceof Expr.Call(String function, List<Expr> arguments, var _)
        && function.equals("length")
        && arguments.size() == 1
        && arguments.getFirst() instanceof Expr.Path counted) {
      names.add(first(counted));
      paths.add(Stream.concat(counted.segments().stream(), NO_CONTENT.stream()).toList());
      return this;
    }
    SubExpressions.of(expression).forEach(this::add);
    return this;
  }

  private static String first(Expr.Path path) {
    return switch (path.segments().getFirst()) {
      case Expr.Segment.Name(String name) -> name;
      case Expr.Segment.Index _, Expr.Segment.Any _ ->
          throw new BadDefinitionException("a path must begin with a name: " + path);
    };
  }

  Set<String> without(Set<String> excluded) {
    Set<String> rest = new TreeSet<>(names());
    rest.removeAll(excluded);
    return rest;
  }
}
