package io.distric.verticle.http;

import io.distric.access.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations that the OpenAPI document describes. Immutable. */
public final class Operations {

  private static final String SHARED = "#/components/parameters/";

  private final List<Operation> all = new ArrayList<>();

  /**
   * An operation of the HTTP API.
   *
   * @param method HTTP method in upper case
   * @param path its path, with parameters such as <code>{id}</code>
   * @param parameters names of its query parameters
   * @param roles roles that may use it: {@code x-roles}
   * @param audit text for the audit log, with parameters of the path and the query: {@code
   *     x-audit}. Null if it changes nothing, or if its result has an audit record anyway
   */
  public record Operation(
      String method, String path, Set<String> parameters, Set<Role> roles, @Nullable String audit) {

    public boolean reads() {
      return method.equals("GET");
    }

    /**
     * Returns the text for the audit log with the values from a request.
     *
     * @param given path of the request
     * @param query returns the value of a query parameter, or null
     */
    String audit(String given, Function<String, @Nullable String> query) {
      String text = String.valueOf(audit);
      String[] names = path.split("/", -1);
      String[] values = given.split("/", -1);
      for (int i = 0; i < names.length; i++) {
        if (names[i].startsWith("{")) {
          text = text.replace(names[i], values[i]);
        }
      }
      StringJoiner others = new StringJoiner(", ", " (", ")").setEmptyValue("");
      for (String name : parameters) {
        String value = query.apply(name);
        if (text.contains("{" + name + "}")) {
          text = text.replace("{" + name + "}", value == null ? "none" : value);
        } else if (value != null) {
          others.add(name + " '" + value + "'");
        }
      }
      return text + others;
    }
  }

  public Operations(JsonObject openApi) {
    JsonObject shared = openApi.getJsonObject("components").getJsonObject("parameters");
    JsonObject paths = openApi.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject methods = paths.getJsonObject(path);
      for (String method : methods.fieldNames()) {
        all.add(operation(method, path, methods.getJsonObject(method), shared));
      }
    }
  }

  private static Operation operation(
      String method, String path, JsonObject operation, JsonObject shared) {
    Set<String> parameters = new TreeSet<>();
    for (Object each : operation.getJsonArray("parameters", new JsonArray())) {
      JsonObject parameter = (JsonObject) each;
      String reference = parameter.getString("$ref");
      if (reference != null) {
        parameter = shared.getJsonObject(reference.substring(SHARED.length()));
      }
      if ("query".equals(parameter.getString("in"))) {
        parameters.add(parameter.getString("name"));
      }
    }
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (Object word : operation.getJsonArray("x-roles", new JsonArray())) {
      roles.add(Role.find(word.toString()).orElseThrow());
    }
    String name = method.toUpperCase(Locale.ROOT);
    return new Operation(name, path, parameters, roles, operation.getString("x-audit"));
  }

  public List<Operation> all() {
    return List.copyOf(all);
  }

  /** Returns whether a path has an operation with any method. */
  boolean hasPath(String path) {
    return all.stream().anyMatch(operation -> fits(operation.path(), path));
  }

  /** Finds the operation for a request. HEAD requests are like GET requests. */
  Optional<Operation> find(String method, String path) {
    String described = method.equals("HEAD") ? "GET" : method;
    return all.stream()
        .filter(operation -> operation.method().equals(described))
        .filter(operation -> fits(operation.path(), path))
        .findFirst();
  }

  /**
   * Returns true if a path matches a pattern with parameters such as {@code :id} or <code>{id}
   * </code>.
   */
  public static boolean fits(String pattern, String path) {
    String[] expected = pattern.split("/", -1);
    String[] given = path.split("/", -1);
    if (expected.length != given.length) {
      return false;
    }
    for (int i = 0; i < expected.length; i++) {
      boolean any = expected[i].startsWith(":") || expected[i].startsWith("{");
      if (!any && !expected[i].equals(given[i])) {
        return false;
      }
    }
    return true;
  }
}
