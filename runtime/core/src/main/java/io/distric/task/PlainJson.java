package io.distric.task;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import io.distric.dsl.json.JsonIndex;
import io.distric.dsl.json.JsonStyle;
import io.distric.dsl.json.JsonView;
import io.distric.dsl.json.ListView;
import io.distric.dsl.json.ObjectView;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON to maps, lists, strings, decimals, booleans and nulls, which task plugins use. The
 * maps and lists of a longer text are views of its bytes, so these must not change afterwards.
 */
public final class PlainJson {

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNestingDepth(Json.TRUSTED_DEPTH_MAX).build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(Json.TRUSTED_DEPTH_MAX).build())
          .build();
  private static final byte[] EMPTY_OBJECT = {'{', '}'};
  private static final int FIELDS_SHOWN_MAX = 8;

  /** Lets a generator and views write into the same buffer. */
  private static final class Output extends OutputStream {
    final JsonWriter json = new JsonWriter();

    @Override
    public void write(int next) {
      json.raw((char) next);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      json.raw(bytes, offset, offset + length);
    }
  }

  private PlainJson() {}

  public static JsonFactory factory() {
    return FACTORY;
  }

  /** Parses a JSON object. The result is unmodifiable. */
  public static Map<String, Object> readObject(byte[] json) throws IOException {
    if (json.length <= EMPTY_OBJECT.length) {
      return Map.of();
    }
    JsonIndex index = index(json);
    if (index != null && index.kind(JsonIndex.ROOT) == '{') {
      return view(index, JsonIndex.ROOT);
    }
    try (JsonParser parser = FACTORY.createParser(json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("expected a JSON object, such as {\"total\": 5}");
      }
      return object(parser);
    }
  }

  /** Parses a JSON value. */
  public static @Nullable Object readValue(byte[] json) throws IOException {
    JsonIndex index = index(json);
    return index == null ? readTree(json) : decode(index, JsonIndex.ROOT);
  }

  static @Nullable Object readTree(byte[] json) throws IOException {
    try (JsonParser parser = FACTORY.createParser(json)) {
      parser.nextToken();
      Object value = value(parser);
      if (parser.nextToken() != null) {
        throw new IOException("expected one JSON value, but more text follows it");
      }
      return value;
    }
  }

  /**
   * Writes a value as JSON, with bytes as Base64.
   *
   * @throws IllegalArgumentException if the value contains an object of another class
   */
  public static byte[] write(@Nullable Object value) {
    if (value instanceof Map<?, ?> map && map.isEmpty()) {
      return EMPTY_OBJECT.clone();
    }
    if (value instanceof JsonView view) {
      return JsonStyle.TASKS.bytes(view.index(), view.token());
    }
    Output out = new Output();
    try (JsonGenerator generator = FACTORY.createGenerator(out)) {
      writeWhole(generator, value);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return out.json.toByteArray();
  }

  /** Adds the field of a value that cannot be written to the error. */
  private static void writeWhole(JsonGenerator generator, @Nullable Object value) {
    try {
      write(generator, value);
    } catch (IOException | IllegalArgumentException e) {
      List<String> names = new ArrayList<>();
      for (JsonStreamContext at = generator.getOutputContext(); at != null; at = at.getParent()) {
        if (at.hasCurrentName()) {
          names.add(at.getCurrentName());
        }
      }
      String field = String.join(".", names.reversed().stream().limit(FIELDS_SHOWN_MAX).toList());
      throw new IllegalArgumentException(
          e.getMessage() + (names.isEmpty() ? "" : " (in the field " + field + ")"), e);
    }
  }

  /** Returns null for a text that is left to Jackson, which also accepts duplicate keys. */
  private static @Nullable JsonIndex index(byte[] json) {
    return json.length < JsonIndex.USEFUL_BYTES_MIN
            || json.length > FACTORY.streamReadConstraints().getMaxStringLength()
        ? null
        : JsonIndex.of(json);
  }

  @SuppressWarnings("NullAway") // a null in JSON is a null in the map
  private static Map<String, Object> view(JsonIndex index, int object) {
    return new ObjectView<>(index, object, PlainJson::decode);
  }

  private static @Nullable Object decode(JsonIndex index, int token) {
    return switch (index.kind(token)) {
      case '{' -> view(index, token);
      case '[' -> new ListView<@Nullable Object>(index, token, PlainJson::decode);
      case '"' -> index.text(token);
      case 't' -> true;
      case 'f' -> false;
      case 'n' -> null;
      default -> index.number(token);
    };
  }

  private static Map<String, Object> object(JsonParser parser) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      put(fields, name, value(parser));
    }
    return Collections.unmodifiableMap(fields);
  }

  @SuppressWarnings("NullAway") // a null in JSON is a null in the map
  private static void put(Map<String, Object> fields, String name, @Nullable Object value) {
    fields.put(name, value);
  }

  @SuppressWarnings("NullAway") // a null in JSON is a null in the list
  private static List<Object> list(JsonParser parser) throws IOException {
    List<Object> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(value(parser));
    }
    return Collections.unmodifiableList(elements);
  }

  private static @Nullable Object value(JsonParser parser) throws IOException {
    JsonToken token = parser.currentToken();
    if (token == null) {
      throw new IOException("expected a JSON value, but found nothing");
    }
    return switch (token) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> list(parser);
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new IOException("unexpected " + token);
    };
  }

  private static void write(JsonGenerator generator, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> generator.writeNull();
      case CharSequence text -> generator.writeString(text.toString());
      case byte[] bytes -> generator.writeBinary(bytes);
      case Boolean bool -> generator.writeBoolean(bool);
      case Number number -> writeNumber(generator, number);
      case JsonView view when hasDepthForView(generator) -> writeView(generator, view);
      case Map<?, ?> map -> writeMap(generator, map.entrySet());
      case Iterable<?> fields when isJsonObject(fields.getClass()) -> writeMap(generator, fields);
      case Iterable<?> elements -> writeList(generator, elements);
      default ->
          throw new IllegalArgumentException(
              "expected a map, list, text, number, boolean or bytes, but found "
                  + value.getClass().getName());
    }
  }

  private static boolean hasDepthForView(JsonGenerator generator) {
    return generator.getOutputContext().getNestingDepth() + Json.DEPTH_MAX
        <= Json.TRUSTED_DEPTH_MAX;
  }

  private static void writeView(JsonGenerator generator, JsonView view) throws IOException {
    // The generator takes no raw bytes, so it writes only the comma or colon before them.
    generator.writeRawValue("");
    generator.flush();
    JsonStyle.TASKS.write(view.index(), view.token(), ((Output) generator.getOutputTarget()).json);
  }

  private static void writeNumber(JsonGenerator generator, Number number) throws IOException {
    switch (number) {
      case BigDecimal decimal -> generator.writeNumber(decimal);
      case BigInteger integer -> generator.writeNumber(integer);
      case Double real -> generator.writeNumber(BigDecimal.valueOf(real));
      case Float real -> generator.writeNumber(new BigDecimal(real.toString()));
      default -> generator.writeNumber(number.longValue());
    }
  }

  /** Compares names, because a plugin can have its own copy of Vert.x. */
  private static boolean isJsonObject(@Nullable Class<?> type) {
    return type != null
        && (type.getName().equals("io.vertx.core.json.JsonObject")
            || isJsonObject(type.getSuperclass()));
  }

  private static void writeMap(JsonGenerator generator, Iterable<?> entries) throws IOException {
    generator.writeStartObject();
    for (Object entry : entries) {
      Map.Entry<?, ?> field = (Map.Entry<?, ?>) entry;
      generator.writeFieldName(String.valueOf(field.getKey()));
      write(generator, field.getValue());
    }
    generator.writeEndObject();
  }

  private static void writeList(JsonGenerator generator, Iterable<?> elements) throws IOException {
    generator.writeStartArray();
    for (Object element : elements) {
      write(generator, element);
    }
    generator.writeEndArray();
  }
}
