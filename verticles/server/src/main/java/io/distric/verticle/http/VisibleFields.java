package io.distric.verticle.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The parts of a JSON value that a client without the right to read data gets. The schema of each
 * object lists its visible fields in {@code x-visible}, and all others are hidden. Immutable.
 */
public sealed interface VisibleFields {

  /** The treatment of a value as a whole. */
  enum Whole implements VisibleFields {
    SHOWN,
    /** Becomes the text {@code [hidden]}. */
    HIDDEN_TEXT,
    /** Becomes <code>{"hidden": true}</code>, because the schema demands an object. */
    HIDDEN_OBJECT,
    /** The schema allows neither replacement. */
    LEFT_OUT
  }

  /**
   * An object, or each object of a list.
   *
   * @param fields the fields that its schema has; others become hidden texts
   * @param conditions hidden fields that are visible in some objects: {@code x-visible-if}
   */
  record Listed(Map<String, VisibleFields> fields, Map<String, Condition> conditions)
      implements VisibleFields {}

  /** Holds if an earlier field of the same object has one of some texts. */
  record Condition(String field, List<String> texts) {}

  /** Returns valid JSON without the hidden values. A null stays, because it has no data. */
  default byte[] filter(byte[] json) {
    return new FieldFilter(json).apply(this);
  }

  /**
   * Reads the schema of an answer or event.
   *
   * @param document the OpenAPI or AsyncAPI document that has the schema
   * @throws IllegalStateException if a visible object does not list its visible fields
   */
  static VisibleFields of(JsonObject schema, JsonObject document) {
    JsonObject own = resolve(schema, document);
    if (own.containsKey("items")) {
      return of(own.getJsonObject("items"), document);
    }
    JsonArray visible = own.getJsonArray("x-visible");
    JsonObject properties = own.getJsonObject("properties", new JsonObject());
    if (visible == null && !properties.isEmpty()) {
      throw new IllegalStateException(
          "the schema with the fields " + properties.fieldNames() + " has no x-visible");
    }
    if (visible == null) {
      return Whole.SHOWN;
    }
    Map<String, VisibleFields> fields = new HashMap<>();
    for (String name : properties.fieldNames()) {
      fields.put(name, hidden(resolve(properties.getJsonObject(name), document)));
    }
    for (String name : texts(visible)) {
      fields.put(name, of(properties.getJsonObject(name, new JsonObject()), document));
    }
    return new Listed(Map.copyOf(fields), conditions(own));
  }

  /** Follows a reference, and the choice between a schema and null. */
  private static JsonObject resolve(JsonObject schema, JsonObject document) {
    JsonArray choices = schema.getJsonArray("oneOf");
    if (choices != null) {
      if (choices.size() != 2 || !"null".equals(choices.getJsonObject(1).getValue("type"))) {
        throw new IllegalStateException("x-visible cannot apply to the choice " + choices);
      }
      return resolve(choices.getJsonObject(0), document);
    }
    String reference = schema.getString("$ref");
    if (reference == null) {
      return schema;
    }
    JsonObject named = document.getJsonObject("components").getJsonObject("schemas");
    String name = reference.substring(reference.lastIndexOf('/') + 1);
    return resolve(Objects.requireNonNull(named.getJsonObject(name), reference), document);
  }

  private static Whole hidden(JsonObject schema) {
    Object type = schema.getValue("type", "string");
    List<String> types = type instanceof JsonArray all ? texts(all) : List.of(type.toString());
    if (types.contains("string") && !schema.containsKey("enum") && !schema.containsKey("format")) {
      return Whole.HIDDEN_TEXT;
    }
    boolean anyObject = types.contains("object") && !schema.containsKey("properties");
    return anyObject ? Whole.HIDDEN_OBJECT : Whole.LEFT_OUT;
  }

  private static Map<String, Condition> conditions(JsonObject schema) {
    JsonObject given = schema.getJsonObject("x-visible-if", new JsonObject());
    Map<String, Condition> conditions = new HashMap<>();
    for (String name : given.fieldNames()) {
      JsonObject condition = given.getJsonObject(name);
      String other = condition.fieldNames().iterator().next();
      conditions.put(name, new Condition(other, texts(condition.getJsonArray(other))));
    }
    return Map.copyOf(conditions);
  }

  private static List<String> texts(JsonArray list) {
    return list.stream().map(Object::toString).toList();
  }
}
