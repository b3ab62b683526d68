package io.distric.dsl.ast;

import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters with which an HTTP task uses a connection. */
public final class TaskConnection {

  /** The parameter with the name of the connection. */
  public static final String PARAMETER = "connection";

  /** The parameter that continues the URL of the connection. */
  public static final String PATH = "path";

  /** The workflow engine decides by this list, so a change needs a new engine level. */
  private static final List<String> TYPES =
      List.of(
          "http.get",
          "http.post",
          "http.request",
          "http.put",
          "http.patch",
          "http.delete",
          "http.head",
          "http.options");

  private static final List<String> RESERVED = List.of("http.get", "http.post", "http.request");

  private TaskConnection() {}

  /** Whether tasks of a type can use a connection. */
  public static boolean isSupportedBy(String type) {
    return TYPES.contains(type);
  }

  /** Returns the value of the parameter {@code connection}. A task with a URL has no connection. */
  public static Optional<Expr> of(String type, List<Expr.Entry> params) {
    return isSupportedBy(type) && find(params, "url").isEmpty()
        ? find(params, PARAMETER)
        : Optional.empty();
  }

  /**
   * Whether only workers that support connections may get a task. A user's own type can hide the
   * types that are not reserved, and all workers with the built-in ones support connections.
   */
  public static boolean needsSupport(String type, List<Expr.Entry> params) {
    return RESERVED.contains(type) && of(type, params).isPresent();
  }

  /** Returns the value of a parameter. */
  public static Optional<Expr> find(List<Expr.Entry> params, String key) {
    return params.stream().filter(it -> it.key().equals(key)).map(Expr.Entry::value).findFirst();
  }

  /** Returns the values among which an expression chooses with {@code ? :}, or else itself. */
  public static List<Expr> choices(Expr value) {
    return value instanceof Expr.Conditional(_, Expr then, Expr otherwise, _)
        ? Stream.concat(choices(then).stream(), choices(otherwise).stream()).toList()
        : List.of(value);
  }

  /** Returns the names of the connections that a task can use. */
  public static List<String> names(String type, List<Expr.Entry> params) {
    return of(type, params).stream()
        .flatMap(value -> choices(value).stream())
        .flatMap(
            choice ->
                choice instanceof Expr.Literal(Value.Text(String name), _)
                    ? Stream.of(name)
                    : Stream.empty())
        .toList();
  }
}
