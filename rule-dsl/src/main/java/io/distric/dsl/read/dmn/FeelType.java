package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.Temporals;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Map;

/**
 * The type of a value, as far as the file shows it. Each value can also be null.
 *
 * @param fields the fields of a structure
 * @param temporal one of the types in {@link Temporals}; empty if it is not declared
 */
record FeelType(Kind kind, Map<String, FeelType> fields, String temporal) {
  static final FeelType NUMBER = of(Kind.NUMBER);
  static final FeelType STRING = of(Kind.STRING);
  static final FeelType BOOLEAN = of(Kind.BOOLEAN);
  static final FeelType NULL = of(Kind.NULL);
  static final FeelType LIST = of(Kind.LIST);
  static final FeelType TEMPORAL = of(Kind.TEMPORAL);
  static final FeelType ANY = of(Kind.ANY);

  enum Kind {
    NUMBER("a number"),
    STRING("a string"),
    BOOLEAN("a boolean"),
    NULL("null"),
    STRUCTURE("a structure"),
    LIST("a list"),
    TEMPORAL("a date, time or duration"),
    /** Unknown, and a list only in files of Camunda: others treat lists in their own ways. */
    ANY("a value without a type");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private static FeelType of(Kind kind) {
    return new FeelType(kind, Map.of(), "");
  }

  static FeelType structure(Map<String, FeelType> fields) {
    return new FeelType(Kind.STRUCTURE, fields, "");
  }

  static FeelType temporal(String type) {
    return new FeelType(Kind.TEMPORAL, Map.of(), type);
  }

  static FeelType of(Value literal) {
    if (literal instanceof Value.Num) {
      return NUMBER;
    }
    if (literal instanceof Value.Text) {
      return STRING;
    }
    return literal instanceof Value.Bool ? BOOLEAN : NULL;
  }

  String words() {
    return temporal.isEmpty() ? kind.words : "a " + temporal;
  }

  boolean isScalar() {
    return kind == Kind.NUMBER || kind == Kind.STRING || kind == Kind.BOOLEAN;
  }

  /** The type of a value that has this type or the other. */
  FeelType or(FeelType other) {
    if (kind == Kind.NULL || equals(other)) {
      return other;
    }
    if (other.kind == Kind.NULL) {
      return this;
    }
    if (kind == Kind.LIST || other.kind == Kind.LIST) {
      return LIST;
    }
    return kind == Kind.TEMPORAL && other.kind == Kind.TEMPORAL ? TEMPORAL : ANY;
  }

  /** Tests whether a value that is not null has this type. */
  Expr test(Expr value) {
    return switch (kind) {
      case NUMBER -> Exprs.hasValue(Exprs.call("abs", value));
      case STRING -> Exprs.hasValue(Exprs.call("trim", value));
      case BOOLEAN -> Exprs.hasValue(Exprs.not(value));
      case LIST -> Exprs.hasValue(Exprs.each("count", value, Exprs.TRUE));
      case STRUCTURE ->
          Exprs.and(
              Exprs.hasValue(Exprs.call("length", value)),
              Exprs.and(Exprs.not(STRING.test(unshaped(value))), ANY.test(value)));
      case ANY -> Exprs.not(LIST.test(unshaped(value)));
      case NULL, TEMPORAL -> Exprs.TRUE;
    };
  }

  /** Hides the type that a schema gives. Otherwise the checker warns of a test that must fail. */
  private static Expr unshaped(Expr value) {
    return Exprs.orElse(value, Exprs.list(List.of()));
  }
}
