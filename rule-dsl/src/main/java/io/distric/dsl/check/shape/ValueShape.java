package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.expand.TimeType;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values that an expression can have at run time. A {@link Kind} follows the declarations and
 * decides about errors. A shape follows the evaluation, in which a time from JSON is a text until
 * an operator converts it. Shapes only cause warnings.
 */
sealed interface ValueShape {

  /** A value about which little is known. */
  enum Unknown implements ValueShape {
    /** Any value. */
    ANY,
    /** Any value from JSON without a declared type. Operators do not convert it to a time. */
    DATA,
    /** The result of a step in the result of its loop. It has no level {@code result}. */
    RESULT
  }

  /** Any boolean, number, text, time or duration. */
  record Plain(Kind kind) implements ValueShape {}

  /** One known value, which is no list or map. */
  record Constant(Value value) implements ValueShape {}

  /** One of several texts. */
  record Words(List<String> words) implements ValueShape {}

  /**
   * A result of {@code lower}, {@code upper} or {@code trim}, which the function leaves as it is.
   */
  record Normalised(Builtin function) implements ValueShape {

    Value of(Value text) {
      return function.apply(text, new Value[] {text});
    }
  }

  /** Any whole number. */
  record Whole() implements ValueShape {}

  /** A whole number between two bounds, which are included. */
  record Range(int low, int high) implements ValueShape {

    /** A length, or a number of elements. */
    static final Range COUNT = new Range(0, Integer.MAX_VALUE);
  }

  /** Any number, from a column of a table that has only numbers, and no declared type. */
  record Guessed(String table, String column) implements ValueShape {}

  /** A number from 0 to 1. */
  record Probability() implements ValueShape {}

  /** A time or a duration in JSON. It is a text, which operators convert. */
  record Spelt(Kind meant) implements ValueShape {}

  /** A time or a duration in JSON without a declared type. It is a text, also for operators. */
  record Untyped(Kind meant) implements ValueShape {}

  /** A table, which has a row for each key. */
  record Rows(ValueShape row) implements ValueShape {}

  /**
   * A list.
   *
   * @param isJson whether the elements were converted to JSON
   */
  record Items(ValueShape element, boolean isJson) implements ValueShape {}

  /**
   * A map.
   *
   * @param isJson whether the fields were converted to JSON
   */
  record Fields(Map<String, ValueShape> known, Others others, boolean isJson)
      implements ValueShape {}

  /** Says whether a map can have other fields than the known ones. */
  enum Others {
    /** It never has them. */
    NONE,
    /** A declaration lists the fields, but senders can add others. */
    UNDECLARED,
    /** An approval lists the fields, and refuses an answer with others. */
    REFUSED,
    /** Nothing in the catalog gives it others, but a client or a task of a user could. */
    UNEXPECTED,
    /** It can have them, but a name that is similar to a known one is probably misspelt. */
    RARE,
    /** It can have all names. */
    ANY
  }

  static ValueShape of(Kind kind) {
    return switch (kind) {
      case BOOLEAN, NUMBER, TEXT, TIME, DURATION -> new Plain(kind);
      case LIST -> new Items(Unknown.ANY, false);
      case MAP -> new Fields(Map.of(), Others.ANY, false);
      case ANY, NULL, TEMPORAL -> Unknown.ANY;
    };
  }

  static ValueShape of(Value value) {
    Kind kind = Kind.of(value);
    return kind.isOneOf(Kind.ANY, Kind.NULL, Kind.LIST, Kind.MAP) ? of(kind) : new Constant(value);
  }

  /**
   * The shape of JSON with a declared type.
   *
   * @param others applies to all objects in the value
   */
  static ValueShape of(Schema.Type type, Others others) {
    return switch (type) {
      case Schema.Type.Scalar scalar when scalar == Schema.Type.Scalar.INT -> new Whole();
      case Schema.Type.Scalar scalar ->
          scalar == Schema.Type.Scalar.ANY ? Unknown.DATA : of(Kind.of(type)).asJson();
      case Schema.Type.MapType _ ->
          new Fields(Map.of(), Others.ANY, TimeType.declared(type) == TimeType.Scalar.NONE);
      case Schema.Type.Enumeration(var values) -> new Words(values);
      case Schema.Type.ListType(var element) -> new Items(of(element, others), true);
      case Schema.Type.ObjectType(var fields) -> {
        Map<String, ValueShape> known = new LinkedHashMap<>();
        fields.forEach(field -> known.put(field.name(), of(field.type(), others)));
        yield new Fields(known, known.isEmpty() ? Others.ANY : others, true);
      }
    };
  }

  /**
   * The shape after a conversion to JSON. Parts are converted when they are read. An unknown value
   * stays unknown, because it can keep the type of a time.
   */
  default ValueShape asJson() {
    return switch (this) {
      case Unknown _ -> this;
      case Plain _, Constant _ -> kind().isTemporal() ? new Spelt(kind()) : new Plain(kind());
      case Words _, Normalised _, Whole _, Range _, Probability _, Guessed _ -> this;
      case Spelt _, Untyped _, Rows _ -> this;
      case Items(var element, _) -> new Items(element, true);
      case Fields(var known, var others, _) ->
          known.isEmpty() ? this : new Fields(known, others, true);
    };
  }

  /** The shape that an operator sees, see {@link io.distric.dsl.expand.TimeRewriter}. */
  default ValueShape asOperand() {
    if (this instanceof Items && elements() instanceof Spelt element) {
      return new Items(element.asOperand(), false);
    }
    return this instanceof Spelt(var meant) ? new Plain(meant) : this;
  }

  /** A shape that includes the values of both shapes. */
  default ValueShape or(ValueShape other) {
    if (this instanceof Spelt || other instanceof Spelt) {
      return asOperand().kind() == other.asOperand().kind()
          ? new Spelt(asOperand().kind())
          : Unknown.ANY;
    }
    if (kind() == other.kind() && kind() != Kind.ANY) {
      return of(kind());
    }
    return isData() && other.isData() ? Unknown.DATA : Unknown.ANY;
  }

  private boolean isData() {
    return this == Unknown.DATA || kind().isOneOf(Kind.BOOLEAN, Kind.NUMBER, Kind.TEXT);
  }

  /** The shape of the elements, if the value is a list. */
  default ValueShape elements() {
    if (this instanceof Items(var element, var isJson)) {
      return isJson ? element.asJson() : element;
    }
    return this == Unknown.DATA ? this : Unknown.ANY;
  }

  default Kind kind() {
    return switch (this) {
      case Unknown _ -> Kind.ANY;
      case Plain(var kind) -> kind;
      case Constant(var value) -> Kind.of(value);
      case Words _, Normalised _, Spelt _, Untyped _ -> Kind.TEXT;
      case Whole _, Range _, Probability _, Guessed _ -> Kind.NUMBER;
      case Items _ -> Kind.LIST;
      case Fields _, Rows _ -> Kind.MAP;
    };
  }

  /** Describes the shape in a message. */
  default String described() {
    return switch (this) {
      case Unknown _ -> this == Unknown.DATA ? "a value from JSON" : "anything";
      case Words(var words) ->
          "one of " + ExpressionPrinter.shortened(String.join(", ", words), 120);
      case Range(var low, var high) ->
          "a whole number from " + low + (equals(Range.COUNT) ? "" : " to " + high);
      case Whole _ -> "a whole number";
      case Guessed(var table, var column) ->
          "a number (for texts, declare `%s: string` in table '%s')".formatted(column, table);
      case Probability _ -> "a number from 0 to 1";
      case Normalised(var function) when function == Builtin.TRIM ->
          "a text without spaces at its ends";
      case Normalised(var function) ->
          function == Builtin.LOWER ? "in lower case" : "in upper case";
      case Untyped(var meant) -> meant.words() + " as text";
      case Spelt(var meant) -> meant.words() + " as text";
      case Plain _, Constant _, Items _, Fields _, Rows _ -> kind().words();
    };
  }
}
