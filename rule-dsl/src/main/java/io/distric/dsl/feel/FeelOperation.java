package io.distric.dsl.feel;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import java.util.Arrays;

/**
 * An operation with a fixed number of arguments. Its result is missing if they do not fit. Dates,
 * times and durations are texts, see {@link Temporals}.
 */
public enum FeelOperation {
  EQUAL,

  /** Whether an input passes a test that is just a value. */
  PASSES,
  IS_LIST,

  /** A field of a structure, or of each structure in a list. */
  FIELD,
  LIST_CONTAINS,
  COUNT,
  COUNT_DISTINCT,
  SUM,
  STRING,
  STRING_LENGTH,
  ADD,
  SUBTRACT,
  POWER,
  DECIMAL,
  MODULO,

  /** Whether a value has the temporal type that a text names. */
  IS_TEMPORAL,
  TEMPORAL_EQUAL,

  /** Gives -1, 0 or 1. */
  TEMPORAL_ORDER,
  TEMPORAL_ADD,
  TEMPORAL_SUBTRACT,
  TEMPORAL_MULTIPLY,
  TEMPORAL_DIVIDE,
  TEMPORAL_PROPERTY,
  TEMPORAL_STRING,

  /** Converts a value to the temporal type that a text names. */
  TO_TEMPORAL,
  DATE_OF_NUMBERS,
  DATE_WITH_TIME,
  MONTHS_BETWEEN,

  /** Converts a value to the type of Camunda 7 that a text names. */
  TO_CAMUNDA_TYPE,

  /** Gives the times in the result of a decision their standard form. */
  SHOWN_TIMES;

  /** Computes the operation for arguments that can be {@link ZonedTimes}. */
  Value applyWithZones(Value[] values, DmnEngine engine) {
    Value first = values[0];
    Value last = values[values.length - 1];
    if (this == SHOWN_TIMES) {
      return ZonedTimes.shown(first);
    }
    Value result =
        apply(Arrays.stream(values).map(ZonedTimes::withoutZone).toArray(Value[]::new), engine);
    if (this == STRING || this == TEMPORAL_STRING) {
      return ZonedTimes.shown(ZonedTimes.withZoneOf(first, result));
    }
    if (this == DATE_WITH_TIME) {
      return ZonedTimes.inZoneOf(last, result);
    }
    return this == TEMPORAL_ADD || this == TEMPORAL_SUBTRACT || this == TO_TEMPORAL
        ? ZonedTimes.withZoneOf(first, ZonedTimes.withZoneOf(last, result))
        : result;
  }

  Value apply(Value[] values, DmnEngine engine) {
    Value first = values[0];
    Value last = values[values.length - 1];
    return switch (this) {
      case EQUAL -> FeelValues.equal(first, last);
      case PASSES -> FeelValues.passes(first, last, engine);
      case IS_LIST -> Value.Bool.of(first instanceof Value.Items);
      case FIELD -> FeelValues.field(first, word(last), engine);
      case LIST_CONTAINS -> FeelValues.contains(first, last);
      case COUNT -> FeelValues.count(first, false);
      case COUNT_DISTINCT -> FeelValues.count(first, true);
      case SUM -> FeelValues.sum(first);
      case STRING -> FeelValues.string(first);
      case STRING_LENGTH -> FeelValues.utf16Length(first);
      case ADD -> FeelValues.add(first, last);
      case SUBTRACT -> FeelValues.add(first, Arithmetic.negate(last));
      case POWER -> FeelValues.power(first, last);
      case DECIMAL -> FeelValues.decimal(first, last);
      case MODULO -> FeelValues.modulo(first, last);
      case IS_TEMPORAL -> Value.Bool.of(Temporals.is(first, word(last)));
      case TEMPORAL_EQUAL -> TemporalOperators.equal(first, last, engine);
      case TEMPORAL_ORDER -> TemporalOperators.order(first, last, engine);
      case TEMPORAL_ADD -> TemporalOperators.add(first, last);
      case TEMPORAL_SUBTRACT -> TemporalOperators.subtract(first, last, engine);
      case TEMPORAL_MULTIPLY -> TemporalOperators.multiply(first, last, engine);
      case TEMPORAL_DIVIDE -> TemporalOperators.divide(first, last, engine);
      case TEMPORAL_PROPERTY -> TemporalFunctions.property(first, word(last));
      case TEMPORAL_STRING -> Temporals.write(Temporals.read(first));
      case TO_TEMPORAL -> TemporalFunctions.convert(first, word(last));
      case DATE_OF_NUMBERS -> TemporalFunctions.date(first, values[1], last);
      case DATE_WITH_TIME -> TemporalFunctions.dateWithTime(first, last);
      case MONTHS_BETWEEN -> TemporalFunctions.monthsBetween(first, last);
      case TO_CAMUNDA_TYPE -> CamundaTypes.convert(first, word(last));
      case SHOWN_TIMES -> first;
    };
  }

  private static String word(Value constant) {
    return ((Value.Text) constant).value();
  }
}
