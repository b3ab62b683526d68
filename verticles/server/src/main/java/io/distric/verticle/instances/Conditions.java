package io.distric.verticle.instances;

import io.distric.verticle.route.Parameters;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The named conditions of a filter, from the query of a list or the body of a bulk action.
 *
 * @param values returns the values of a name; none if it is missing
 */
public record Conditions(Function<String, List<String>> values) {
  /** Returns the parameters of a query. */
  public static Conditions of(HttpServerRequest request) {
    return new Conditions(
        name -> request.getParam(name) == null ? List.of() : request.params().getAll(name));
  }

  /** Returns the first value, or null. */
  @Nullable String get(String name) {
    List<String> all = values.apply(name);
    return all.isEmpty() ? null : all.getFirst();
  }

  public boolean flag(String name) {
    return Parameters.flag(name, get(name));
  }

  boolean isFalse(String name) {
    return get(name) != null && !flag(name);
  }
}
