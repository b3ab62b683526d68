package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;

/** The type of a value, as far as it is known before a message arrives. */
public enum Kind {
  ANY("anything"),
  NULL("null"),
  BOOLEAN("a boolean"),
  NUMBER("a number"),
  TEXT("text"),
  TIME("a time"),
  DURATION("a duration"),
  TEMPORAL("a time or a duration"),
  LIST("a list"),
  MAP("a map");

  private final String words;

  Kind(String words) {
    this.words = words;
  }

  /** The name of this type in messages. */
  public String words() {
    return words;
  }

  public static Kind of(Value value) {
    return switch (value) {
      case Value.Missing _ -> ANY;
      case Value.Null _ -> NULL;
      case Value.Bool _ -> BOOLEAN;
      case Value.Num _ -> NUMBER;
      case Value.Text _ -> TEXT;
      case Value.Time _ -> TIME;
      case Value.Length _ -> DURATION;
      case Value.Items _ -> LIST;
      case Value.Fields _ -> MAP;
    };
  }

  public static Kind of(Schema.Type type) {
    return switch (type) {
      case Schema.Type.Scalar scalar ->
          switch (scalar) {
            case STRING -> TEXT;
            case INT, DECIMAL -> NUMBER;
            case BOOLEAN -> BOOLEAN;
            case TIMESTAMP -> TIME;
            case DURATION -> DURATION;
            case ANY -> ANY;
          };
      case Schema.Type.Enumeration _ -> TEXT;
      case Schema.Type.ListType _ -> LIST;
      case Schema.Type.MapType _, Schema.Type.ObjectType _ -> MAP;
    };
  }

  public static Kind of(Builtin function) {
    return switch (function) {
      case IS_VALID, FROM_ENDPOINT, FROM_ROLE, FROM_WORKFLOW, ANY, ALL, IN_NETWORK -> BOOLEAN;
      case FILTER, MAP, SPLIT, CHUNK, FLATTEN, APPEND, CONCAT, SLICE, SORT, REVERSE -> LIST;
      case MERGE, PUT, REMOVE -> MAP;
      case SUBSTRING, REPLACE, JOIN, NORMALIZE, DATE, ROW_KEY, ESCAPE_XML, RAW -> TEXT;
      case COUNT, HOUR, MINUTE, WEEKDAY, EPOCH_SECONDS, EPOCH_MILLIS, DISTANCE -> NUMBER;
      case FROM_EPOCH_SECONDS, FROM_EPOCH_MILLIS -> TIME;
      case NOW, TODAY, CLOCK, TIMESTAMP, ADD_MONTHS, ADD_DAYS, ADD_WORKING_DAYS -> TIME;
      case DURATION -> DURATION;
      case LOWER, UPPER, TRIM, TEXT, FORMAT_NUMBER, FORMAT_TIME, PAD_LEFT, PAD_RIGHT -> TEXT;
      case ROUND, FLOOR, CEIL, ABS, SQRT, LENGTH, NUMBER -> NUMBER;
      case MIN, MAX, SUM, AVG, JSON, SETTLE -> ANY;
    };
  }

  /** The type that the argument of a function at a position must have. */
  public static Kind argumentOf(Builtin function, int position) {
    return switch (function) {
      case REPLACE, SPLIT, NORMALIZE, JSON -> TEXT;
      case DISTANCE, FROM_EPOCH_SECONDS, FROM_EPOCH_MILLIS -> NUMBER;
      case SUBSTRING -> position == 0 ? TEXT : NUMBER;
      case JOIN -> position == 0 ? LIST : TEXT;
      case IN_NETWORK -> position == 0 ? TEXT : ANY;
      case HOUR, MINUTE, WEEKDAY, DATE, EPOCH_SECONDS, EPOCH_MILLIS -> position == 0 ? TIME : TEXT;
      case ADD_MONTHS, ADD_DAYS -> position == 0 ? TIME : countThenText(position);
      case ADD_WORKING_DAYS -> position == 3 ? LIST : argumentOf(Builtin.ADD_DAYS, position);
      case FORMAT_NUMBER -> position < 2 ? NUMBER : TEXT;
      case FORMAT_TIME -> position == 0 ? TIME : TEXT;
      case PAD_LEFT, PAD_RIGHT -> position == 0 ? ANY : countThenText(position);
      case CLOCK, SETTLE -> ANY;
      case AVG, FLATTEN, CONCAT, SORT, REVERSE -> LIST;
      case APPEND -> position == 0 ? LIST : ANY;
      case MERGE -> MAP;
      case PUT, REMOVE -> position == 0 ? MAP : ANY;
      case CHUNK, SLICE -> position == 0 ? LIST : NUMBER;
      case ANY, ALL, COUNT, FILTER, MAP, ROW_KEY, ESCAPE_XML, RAW -> ANY;
      case LOWER, UPPER, TRIM -> TEXT;
      case FROM_ENDPOINT, FROM_ROLE, FROM_WORKFLOW -> ANY;
      case ROUND, FLOOR, CEIL, ABS, SQRT -> NUMBER;
      case NOW, IS_VALID, TODAY, TIMESTAMP, DURATION, TEXT, LENGTH, NUMBER, MIN, MAX, SUM -> ANY;
    };
  }

  private static Kind countThenText(int position) {
    return position == 1 ? NUMBER : TEXT;
  }

  /**
   * Whether values of the two types can be equal. Text is converted if it is compared with a time.
   */
  public boolean canEqual(Kind other) {
    return this == ANY
        || other == ANY
        || this == other
        || isTimeInText(other)
        || isTemporal() && other.isTemporal() && (this == TEMPORAL || other == TEMPORAL);
  }

  /** Whether a value of one type can be less than a value of the other type. */
  boolean canOrder(Kind other) {
    return isOrdered() && other.isOrdered() && canEqual(other);
  }

  public boolean isOneOf(Kind... kinds) {
    for (Kind kind : kinds) {
      if (this == kind) {
        return true;
      }
    }
    return false;
  }

  private boolean isOrdered() {
    return isOneOf(ANY, NUMBER, TEXT, TIME, DURATION, TEMPORAL);
  }

  private boolean isTimeInText(Kind other) {
    return (this == TEXT && other.isTemporal()) || (other == TEXT && isTemporal());
  }

  public boolean isTemporal() {
    return isOneOf(TIME, DURATION, TEMPORAL);
  }
}
