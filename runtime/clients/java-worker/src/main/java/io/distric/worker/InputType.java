package io.distric.worker;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Parameter;
import io.distric.grpc.v1.Parameter.Shape;
import io.distric.grpc.v1.Signature;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The parameters of a task type, which are the components of a record. Immutable. */
final class InputType<I> {

  private static final Map<Shape, Set<Class<?>>> SHAPES =
      Map.of(
          Shape.SHAPE_ANY, Set.of(Object.class),
          Shape.SHAPE_BOOLEAN, Set.of(boolean.class, Boolean.class),
          Shape.SHAPE_LIST, Set.of(List.class, Set.class),
          Shape.SHAPE_MAP, Set.of(Map.class, JsonMap.class),
          Shape.SHAPE_NUMBER,
              Set.of(
                  int.class,
                  Integer.class,
                  long.class,
                  Long.class,
                  double.class,
                  Double.class,
                  BigInteger.class,
                  BigDecimal.class),
          Shape.SHAPE_TEXT,
              Set.of(
                  String.class,
                  UUID.class,
                  byte[].class,
                  Instant.class,
                  LocalDate.class,
                  OffsetDateTime.class));

  private static final String VERTX_OBJECT = "io.vertx.core.json.JsonObject";
  private static final Map<String, Shape> VERTX_SHAPES =
      Map.of(VERTX_OBJECT, Shape.SHAPE_MAP, "io.vertx.core.json.JsonArray", Shape.SHAPE_LIST);

  private final Class<I> type;
  private final List<Parameter> parameters;
  private final List<String> names;

  /**
   * Reads the parameters.
   *
   * @param type a record, or {@code JsonMap} for any parameters
   */
  InputType(Class<I> type) {
    if (!type.isRecord() && !type.equals(JsonMap.class) && !type.getName().equals(VERTX_OBJECT)) {
      throw new IllegalArgumentException(
          "the input of a task must be a record, JsonMap or the JsonObject of Vert.x, not "
              + type.getName());
    }
    this.type = type;
    this.parameters =
        type.isRecord()
            ? Stream.of(type.getRecordComponents()).map(InputType::parameter).toList()
            : List.of();
    this.names = parameters.stream().map(Parameter::getName).toList();
  }

  private static Parameter parameter(RecordComponent component) {
    // Several libraries have an annotation with this name.
    boolean nullable =
        Stream.of(component.getAnnotatedType(), component.getAccessor())
            .flatMap(annotated -> Stream.of(annotated.getAnnotations()))
            .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
    return Parameter.newBuilder()
        .setName(component.getName())
        .setShape(shape(component.getGenericType()).orElseThrow(() -> unreadable(component)))
        .setRequired(!nullable && !component.getType().equals(Optional.class))
        .build();
  }

  /** Returns the kind of JSON value for a type; empty if JSON cannot be read into it. */
  static Optional<Shape> shape(Type type) {
    if (type instanceof ParameterizedType generic) {
      boolean optional = generic.getRawType().equals(Optional.class);
      return shape(optional ? generic.getActualTypeArguments()[0] : generic.getRawType());
    }
    if (type instanceof Class<?> plain && (plain.isRecord() || plain.isEnum())) {
      return Optional.of(plain.isRecord() ? Shape.SHAPE_MAP : Shape.SHAPE_TEXT);
    }
    for (Map.Entry<Shape, Set<Class<?>>> shape : SHAPES.entrySet()) {
      if (type instanceof Class<?> plain && shape.getValue().contains(plain)) {
        return Optional.of(shape.getKey());
      }
    }
    return Optional.ofNullable(VERTX_SHAPES.get(type.getTypeName()));
  }

  private static IllegalArgumentException unreadable(RecordComponent component) {
    return new IllegalArgumentException(
        ("the component '%s' of %s has the type %s, which cannot be read from JSON; use String,"
                + " long, BigDecimal, boolean, List, Map or a record")
            .formatted(
                component.getName(),
                component.getDeclaringRecord().getName(),
                component.getGenericType().getTypeName()));
  }

  Signature signature(String summary) {
    return Signature.newBuilder()
        .setSummary(summary)
        .addAllParameters(parameters)
        .setAcceptsOthers(!type.isRecord())
        .build();
  }

  /**
   * Fills the record.
   *
   * @throws TaskException with the code {@code bad_input} if the input does not fit
   */
  I read(JsonMap input) {
    for (Parameter parameter : parameters) {
      String name = parameter.getName();
      boolean given =
          parameter.getShape() == Shape.SHAPE_ANY
              ? input.containsKey(name)
              : input.get(name) != null;
      if (parameter.getRequired() && !given) {
        throw unfit("the parameter '%s' is missing or null".formatted(name));
      }
    }
    for (String name : input.keySet()) {
      if (type.isRecord() && !names.contains(name)) {
        throw unfit("the task has no parameter '%s'; it has %s".formatted(name, names));
      }
    }
    try {
      return Json.convert(input, type);
    } catch (IllegalArgumentException e) {
      throw unfit(String.valueOf(e.getMessage()));
    }
  }

  private static TaskException unfit(String problem) {
    return new TaskException("bad_input", problem);
  }
}
