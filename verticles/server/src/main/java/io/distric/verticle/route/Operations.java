package io.distric.verticle.route;

import io.distric.access.AuditText;
import io.distric.access.Role;
import io.distric.verticle.http.OperationScope;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operations that the OpenAPI document describes. Immutable. */
public final class Operations {

  static final Operations NONE = new Operations();

  /** All paths that begin with this need a key. */
  static final String WITH_KEY = "/api/";

  /** The query parameters that can have personal data, which an erasure removes from records. */
  static final Set<String> FREE_TEXTS = Set.of("carry", "reason");

  private static final String OF_INSTANCE = "/api/v1/instances/{id}/";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final String SHARED = "#/components/parameters/";

  private final List<Operation> all = new ArrayList<>();

  /**
   * An operation of the HTTP API.
   *
   * @param id its {@code operationId}
   * @param method HTTP method in upper case
   * @param path its path, with parameters such as <code>{id}</code>
   * @param parameters names of its query parameters
   * @param roles roles that may use it: {@code x-roles}
   * @param scope how the scope of a key applies: {@code x-scope}
   * @param data how it treats a client that may not read data: {@code x-data}
   * @param audit text for the audit log, with parameters of the path and the query: {@code
   *     x-audit}. Null if it changes nothing, or if its result has an audit record anyway
   */
  public record Operation(
      String id,
      String method,
      String path,
      Set<String> parameters,
      Set<Role> roles,
      OperationScope scope,
      DataAccess data,
      @Nullable String audit) {

    public boolean reads() {
      return method.equals("GET");
    }

    boolean needsKey() {
      return path.startsWith(WITH_KEY);
    }

    /** Returns the methods of its requests. HEAD answers like GET, without a body. */
    List<String> methods() {
      return reads() ? List.of(method, "HEAD") : List.of(method);
    }

    /**
     * Returns the text for the audit log with the values from a request.
     *
     * @param inPath values of the parameters in the path
     * @param query returns the value of a query parameter, or null
     */
    AuditText audit(Map<String, String> inPath, Function<String, @Nullable String> query) {
      String text = String.valueOf(audit);
      Function<String, String> value =
          name -> inPath.getOrDefault(name, Objects.requireNonNullElse(query.apply(name), "none"));
      StringBuilder line =
          new StringBuilder(
              PLACEHOLDER
                  .matcher(text)
                  .replaceAll(found -> Matcher.quoteReplacement(value.apply(found.group(1)))));
      // A mistaken id can be the key of a customer. One seal covers all free texts of a request.
      boolean mistaken = path.startsWith(OF_INSTANCE) && !PathIds.isValid(value.apply("id"));
      int start = mistaken ? text.indexOf("{id}") : -1;
      int end = mistaken ? start + value.apply("id").length() : -1;
      int withoutOthers = line.length();
      for (String name : parameters) {
        String given = query.apply(name);
        if (given != null && !text.contains("{" + name + "}")) {
          line.append(line.length() == withoutOthers ? " (" : ", ").append(name).append(" '");
          if (FREE_TEXTS.contains(name)) {
            start = start < 0 ? line.length() : start;
            end = line.length() + given.length();
          }
          line.append(given).append('\'');
        }
      }
      String whole = line + (line.length() == withoutOthers ? "" : ")");
      return start < 0 ? AuditText.of(whole) : AuditText.withFreeText(whole, start, end);
    }
  }

  private Operations() {}

  public Operations(JsonObject openApi) {
    JsonObject paths = openApi.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject methods = paths.getJsonObject(path);
      for (String method : methods.fieldNames()) {
        all.add(operation(method, path, methods.getJsonObject(method), openApi));
      }
    }
  }

  private static Operation operation(
      String method, String path, JsonObject operation, JsonObject openApi) {
    JsonObject shared = openApi.getJsonObject("components").getJsonObject("parameters");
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
    String id = operation.getString("operationId");
    String scope =
        Objects.requireNonNull(
            operation.getString("x-scope"), () -> "the operation " + id + " has no x-scope");
    return new Operation(
        id,
        method.toUpperCase(Locale.ROOT),
        path,
        parameters,
        roles,
        OperationScope.valueOf(scope.toUpperCase(Locale.ROOT)),
        DataAccess.of(operation, openApi),
        operation.getString("x-audit"));
  }

  public List<Operation> all() {
    return List.copyOf(all);
  }

  /** Returns the path of an operation, with parameters such as <code>{id}</code>. */
  String path(String id) {
    return all.stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow().path();
  }
}
