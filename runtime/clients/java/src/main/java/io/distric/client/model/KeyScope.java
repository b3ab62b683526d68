package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits what the roles of an access key allow. A name can end with {@code *}, and an empty list
 * allows all names.
 *
 * @param workflows for the roles {@code client}, {@code viewer} and {@code operator}
 * @param taskTypes for the role {@code worker}
 * @param tables live tables, for the role {@code data}
 * @param rate limit for messages, starts and signals, such as {@code 100/1s}; null: none
 */
public record KeyScope(
    List<String> workflows, List<String> taskTypes, List<String> tables, @Nullable String rate) {

  /** Limits nothing. */
  public static final KeyScope NONE = new KeyScope(List.of(), List.of(), List.of(), null);

  public KeyScope {
    workflows = List.copyOf(workflows);
    taskTypes = List.copyOf(taskTypes);
    tables = List.copyOf(tables);
  }

  static KeyScope of(JsonMap json) {
    return new KeyScope(
        names(json, "workflows"),
        names(json, "task_types"),
        names(json, "tables"),
        json.findText("rate").orElse(null));
  }

  /** Returns whether the scope of a key or an identity removes the right to read data. */
  static boolean hidesData(JsonMap owner) {
    return owner
        .findObject("scope")
        .filter(it -> Boolean.TRUE.equals(it.get("hide_data")))
        .isPresent();
  }

  private static List<String> names(JsonMap json, String field) {
    return json.containsKey(field) ? json.texts(field) : List.of();
  }

  /** Returns the parts that limit something, with their names in the HTTP API. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("workflows", workflows);
    fields.put("task_types", taskTypes);
    fields.put("tables", tables);
    fields.values().removeIf(List.of()::equals);
    if (rate != null) {
      fields.put("rate", rate);
    }
    return fields;
  }
}
