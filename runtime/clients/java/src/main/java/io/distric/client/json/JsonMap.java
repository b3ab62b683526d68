package io.distric.client.json;

import java.time.Instant;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable JSON object, with its fields in their order. {@link Json} lists the types of the
 * values.
 *
 * <p>The typed methods treat a field with the value null as missing. They throw an {@link
 * IllegalArgumentException} if a field has another type, or if a required field is missing.
 */
public final class JsonMap extends AbstractMap<String, @Nullable Object> {

  private static final JsonMap EMPTY = Json.parseObject("{}");

  private final Map<String, @Nullable Object> fields;
  private final String source;
  private final int start;
  private final int end;

  JsonMap(Map<String, @Nullable Object> fields, String source, int start, int end) {
    this.fields = Collections.<String, @Nullable Object>unmodifiableMap(fields);
    this.source = source;
    this.start = start;
    this.end = end;
  }

  /** Returns a required text. */
  public String text(String name) {
    return findText(name).orElseThrow(() -> missing(name));
  }

  /** Returns an optional text. */
  public Optional<String> findText(String name) {
    return find(name, String.class);
  }

  /** Returns a required whole number. */
  public long number(String name) {
    return findNumber(name).orElseThrow(() -> missing(name));
  }

  /** Returns an optional whole number. */
  public OptionalLong findNumber(String name) {
    return find(name, Long.class).map(OptionalLong::of).orElseGet(OptionalLong::empty);
  }

  /** Returns a truth value; false if it is missing. */
  public boolean flag(String name) {
    return find(name, Boolean.class).orElse(false);
  }

  /** Returns a required time. */
  public Instant time(String name) {
    return findTime(name).orElseThrow(() -> missing(name));
  }

  /** Returns an optional time. */
  public Optional<Instant> findTime(String name) {
    return find(name, Instant.class);
  }

  /** Returns an object; an empty one if it is missing. */
  public JsonMap object(String name) {
    return findObject(name).orElse(EMPTY);
  }

  /** Returns an optional object. */
  public Optional<JsonMap> findObject(String name) {
    return find(name, JsonMap.class);
  }

  /** Returns a list of texts; an empty one if it is missing. */
  public List<String> texts(String name) {
    return items(name).map(item -> Json.convert(item, String.class)).toList();
  }

  /** Returns a list of objects, each converted by a function; an empty one if it is missing. */
  public <T> List<T> objects(String name, Function<JsonMap, T> as) {
    return items(name).map(item -> as.apply(Json.convert(item, JsonMap.class))).toList();
  }

  private Stream<?> items(String name) {
    Object list = JsonBinding.convert(get(name), List.class, "/" + name);
    return list == null ? Stream.empty() : ((List<?>) list).stream();
  }

  private <T> Optional<T> find(String name, Class<T> type) {
    return Optional.ofNullable(JsonBinding.convert(get(name), type, "/" + name)).map(type::cast);
  }

  private IllegalArgumentException missing(String name) {
    return new IllegalArgumentException(
        "the field '%s' is missing; the object has the fields %s".formatted(name, keySet()));
  }

  @Override
  public @Nullable Object get(@Nullable Object name) {
    return fields.get(name);
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return fields.containsKey(name);
  }

  @Override
  public Set<Map.Entry<String, @Nullable Object>> entrySet() {
    return fields.entrySet();
  }

  /** Returns the JSON text from which this object was read, unchanged. */
  @Override
  public String toString() {
    return source.substring(start, end);
  }
}
