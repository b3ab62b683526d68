package io.distric.client.json;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts JSON values to the types of an application. */
final class JsonBinding {

  private static final Map<Class<?>, Function<BigDecimal, Object>> NUMBERS =
      Map.of(
          int.class, BigDecimal::intValueExact,
          Integer.class, BigDecimal::intValueExact,
          long.class, BigDecimal::longValueExact,
          Long.class, BigDecimal::longValueExact,
          double.class, JsonBinding::finiteDouble,
          Double.class, JsonBinding::finiteDouble,
          BigInteger.class, BigDecimal::toBigIntegerExact,
          BigDecimal.class, number -> number);

  private static final Map<Class<?>, Function<String, Object>> TEXTS =
      Map.of(
          Instant.class, Instant::parse,
          LocalDate.class, LocalDate::parse,
          OffsetDateTime.class, OffsetDateTime::parse,
          UUID.class, UUID::fromString,
          byte[].class, JsonBinding::bytes);

  private JsonBinding() {}

  /** Also accepts the URL alphabet, which Vert.x writes. */
  private static byte[] bytes(String base64) {
    return Base64.getDecoder().decode(base64.replace('-', '+').replace('_', '/'));
  }

  /**
   * Converts a value.
   *
   * @param pointer position of the value, for error messages
   */
  static @Nullable Object convert(@Nullable Object value, Type type, String pointer) {
    if (type instanceof ParameterizedType generic) {
      return container(value, generic, pointer);
    }
    if (!(type instanceof Class<?> wanted) || value == null && wanted.isPrimitive()) {
      throw mismatch(value, type, pointer);
    }
    if (value == null || wanted.isInstance(value)) {
      return value;
    }
    if (value instanceof JsonMap object && wanted.isRecord()) {
      return record(object, wanted, pointer);
    }
    return scalar(value, wanted)
        .or(() -> VertxJson.wrap(value, wanted))
        .orElseThrow(() -> mismatch(value, type, pointer));
  }

  private static Optional<Object> scalar(Object value, Class<?> wanted) {
    try {
      if (value instanceof Number) {
        return Optional.ofNullable(NUMBERS.get(wanted))
            .map(exact -> exact.apply(new BigDecimal(value.toString())));
      }
      if (value instanceof String text && wanted.isEnum()) {
        return Stream.<Object>of((Object[]) wanted.getEnumConstants())
            .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(text))
            .findFirst();
      }
      if (value instanceof String text) {
        return Optional.ofNullable(TEXTS.get(wanted)).map(parser -> parser.apply(text));
      }
      return Optional.of(value).filter(it -> it instanceof Boolean && wanted == boolean.class);
    } catch (ArithmeticException | DateTimeException | IllegalArgumentException unfit) {
      return Optional.empty();
    }
  }

  private static @Nullable Object container(
      @Nullable Object value, ParameterizedType type, String pointer) {
    Type[] arguments = type.getActualTypeArguments();
    Type element = arguments[arguments.length - 1];
    if (type.getRawType().equals(Optional.class)) {
      return Optional.ofNullable(value).map(present -> convert(present, element, pointer));
    }
    if (value == null) {
      return null;
    }
    boolean isSet = type.getRawType().equals(Set.class);
    if (value instanceof List<?> items && (isSet || type.getRawType().equals(List.class))) {
      List<@Nullable Object> list = new ArrayList<>();
      items.forEach(item -> list.add(convert(item, element, pointer + "/" + list.size())));
      return isSet ? new LinkedHashSet<>(list) : list;
    }
    if (value instanceof JsonMap object && type.getRawType().equals(Map.class)) {
      Map<String, @Nullable Object> map = new LinkedHashMap<>();
      object.forEach((name, field) -> map.put(name, convert(field, element, pointer + "/" + name)));
      return map;
    }
    throw mismatch(value, type, pointer);
  }

  private static Object record(JsonMap object, Class<?> type, String pointer) {
    RecordShape shape = RecordShape.of(type);
    @Nullable Object[] values = new Object[shape.components().size()];
    for (int i = 0; i < values.length; i++) {
      RecordComponent component = shape.components().get(i);
      String name = component.getName();
      values[i] = convert(object.get(name), component.getGenericType(), pointer + "/" + name);
    }
    try {
      return shape.constructor().newInstance(values);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(
          "the record %s rejects the JSON at '%s': %s"
              .formatted(type.getName(), pointer, e.getCause()),
          e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "cannot create the record %s from the JSON at '%s'".formatted(type.getName(), pointer),
          e);
    }
  }

  private static IllegalArgumentException mismatch(
      @Nullable Object value, Type type, String pointer) {
    return new IllegalArgumentException(
        "the JSON value %.100s at '%s' does not fit the type %s"
            .formatted(Json.write(value), pointer, type.getTypeName()));
  }

  private static double finiteDouble(BigDecimal number) {
    double value = number.doubleValue();
    if (Double.isInfinite(value)) {
      throw new ArithmeticException("Overflow");
    }
    return value;
  }
}
