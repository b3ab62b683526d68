package io.distric.client.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON types of Vert.x. They are found by name, because this library needs only the JDK. */
final class VertxJson {

  private static final String OBJECT = "io.vertx.core.json.JsonObject";
  private static final String ARRAY = "io.vertx.core.json.JsonArray";
  private static final Map<String, String> GETTERS =
      Map.of(
          OBJECT, "getMap", ARRAY, "getList", "io.vertx.core.buffer.impl.BufferImpl", "getBytes");

  private VertxJson() {}

  /** Returns the map, list or bytes in a value of Vert.x, and any other value unchanged. */
  static @Nullable Object unwrap(@Nullable Object value) {
    String getter = value == null ? null : GETTERS.get(value.getClass().getName());
    try {
      return value == null || getter == null
          ? value
          : value.getClass().getMethod(getter).invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot read a value of Vert.x: " + e, e);
    }
  }

  /** Returns a mutable copy of a value; empty unless the type is the one of Vert.x for it. */
  static Optional<Object> wrap(Object value, Class<?> type) {
    try {
      if (value instanceof Map && type.getName().equals(OBJECT)) {
        return Optional.of(type.getConstructor(Map.class).newInstance(copy(value)));
      }
      if (value instanceof List && type.getName().equals(ARRAY)) {
        return Optional.of(type.getConstructor(List.class).newInstance(copy(value)));
      }
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot create a " + type.getName(), e);
    }
  }

  private static @Nullable Object copy(@Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      Map<Object, @Nullable Object> map = new LinkedHashMap<>();
      fields.forEach((name, field) -> map.put(name, copy(field)));
      return map;
    }
    if (value instanceof List<?> items) {
      List<@Nullable Object> list = new ArrayList<>();
      items.forEach(item -> list.add(copy(item)));
      return list;
    }
    return value;
  }
}
