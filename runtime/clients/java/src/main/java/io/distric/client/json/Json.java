package io.distric.client.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON and Java values.
 *
 * <table>
 *   <caption>Values that are read</caption>
 *   <tr><th>JSON</th><th>Java</th></tr>
 *   <tr><td>object</td><td>{@link JsonMap}</td></tr>
 *   <tr><td>array</td><td>{@code List}</td></tr>
 *   <tr><td>whole number</td><td>{@code Long}, or {@code BigInteger} if it is larger</td></tr>
 *   <tr><td>other number</td><td>{@code BigDecimal}</td></tr>
 *   <tr><td>text, true, false, null</td><td>{@code String}, {@code Boolean}, null</td></tr>
 * </table>
 *
 * <p>Values that are written can also be other maps, collections and numbers, arrays, records,
 * enums, {@code Optional}, {@code UUID} and times of {@code java.time}. A {@code byte[]} is a text
 * in Base64. {@code JsonObject} and {@code JsonArray} of Vert.x work in both directions.
 */
public final class Json {

  /** Maximum nesting of objects and arrays. */
  static final int DEPTH_MAX = 512;

  private Json() {}

  /**
   * JSON that is written unchanged and unchecked, for example the output of another JSON library.
   *
   * @param text one JSON value
   */
  public record Raw(String text) {}

  /** Marks a text as JSON. Without this, a {@code String} is written as a JSON string. */
  public static Raw raw(String text) {
    return new Raw(text);
  }

  /**
   * Reads one value.
   *
   * @throws IllegalArgumentException if the text is not JSON
   */
  public static @Nullable Object parse(String text) {
    JsonParser parser = new JsonParser(text);
    Object value = parser.value(0);
    parser.requireEnd();
    return value;
  }

  /**
   * Reads one object.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  public static JsonMap parseObject(String text) {
    if (parse(text) instanceof JsonMap object) {
      return object;
    }
    throw new IllegalArgumentException("the JSON value is not an object");
  }

  /**
   * Reads values that follow each other, as in NDJSON.
   *
   * @throws IllegalArgumentException if a value is not JSON
   */
  public static List<@Nullable Object> parseAll(String text) {
    JsonParser parser = new JsonParser(text);
    List<@Nullable Object> values = new ArrayList<>();
    while (parser.hasMore()) {
      values.add(parser.value(0));
    }
    return values;
  }

  /**
   * Writes a value.
   *
   * @throws IllegalArgumentException if a part of the value has no form in JSON, such as NaN
   */
  public static String write(@Nullable Object value) {
    JsonPrinter printer = new JsonPrinter();
    printer.value(value, 0);
    return printer.toString();
  }

  /**
   * Converts a value that was read to a record, a number, an enum, a {@code UUID}, a {@code
   * byte[]}, an {@code Instant}, a {@code LocalDate} or an {@code OffsetDateTime}. Components of
   * records get the fields with their names, and can also be lists, sets, maps and optional values.
   * Other fields are ignored.
   *
   * @throws IllegalArgumentException if the value is null, or does not fit the type. Whole numbers
   *     are never rounded or cut off
   */
  @SuppressWarnings("unchecked") // Class.cast does not accept the boxes of primitive types
  public static <T> T convert(@Nullable Object value, Class<T> type) {
    Object converted = JsonBinding.convert(value, type, "");
    if (converted == null) {
      throw new IllegalArgumentException("the JSON value is null, and not a " + type.getName());
    }
    return (T) converted;
  }
}
