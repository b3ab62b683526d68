package io.distric.dsl.ast;

import io.distric.dsl.meaning.Counting;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expression. All file formats have the same expressions: {@code {field: a, operator: equals,
 * value: 1}} is {@code Binary(EQUAL, Path(a), Literal(1))}.
 */
public sealed interface Expr {

  /** Position in the source. */
  Span span();

  /**
   * The operands that an operator joins, such as {@code a}, {@code b} and {@code c} in {@code a and
   * b and c}; otherwise only this expression.
   */
  default List<Expr> operands(BinaryOperator operator) {
    return this instanceof Binary binary && binary.operator() == operator
        ? binary.operands()
        : List.of(this);
  }

  /**
   * A constant.
   *
   * @param value the value; never missing, a map or a list, because {@link MapOf} and {@link
   *     ListOf} represent those
   */
  record Literal(Value value, Span span) implements Expr {}

  /**
   * A path such as {@code user.country}. It begins with a field of the message or with a name in
   * scope, such as a {@code let}, a constant, a list, a table, {@code input}, {@code message} or a
   * task.
   *
   * @param segments at least one, the first always a {@link Segment.Name}
   */
  record Path(List<Segment> segments, Span span) implements Expr {
    public Path {
      segments = List.copyOf(segments);
    }

    /** The first name of the path. */
    public String head() {
      return segments.getFirst() instanceof Segment.Name(String name) ? name : "";
    }

    /**
     * The path of a field in the message, without {@code msg}: {@code msg.when} is a field whose
     * name is a keyword. Empty for the whole message.
     */
    public List<Segment> field() {
      return head().equals("msg") ? segments.subList(1, segments.size()) : segments;
    }
  }

  /**
   * An element chosen by a computed key: {@code fx[currency]}.
   *
   * @param target a list, map or table
   * @param key a position or name
   * @param counting when a negative position counts from the end. Printed text does not show it
   */
  record At(Expr target, Expr key, Counting counting, Span span) implements Expr {

    /** Creates an element with the {@link #written} counting. */
    public At(Expr target, Expr key, Span span) {
      this(target, key, countingOf(key), span);
    }

    /** The first operand of the key: {@code a} in {@code xs[a - 1]}. */
    public Expr firstOperand() {
      return firstOperandOf(key);
    }

    /** Whether a negative position counts from the end. */
    public boolean countsFromEnd() {
      return counting().isFromEnd(Meaning.CURRENT);
    }

    /** The counting by the text alone, in which constants look like other names. */
    public Counting written() {
      return countingOf(key);
    }

    /** Returns the same expression with another counting. */
    public At with(Counting other) {
      return new At(target, key, other, span);
    }

    private static Counting countingOf(Expr key) {
      Expr first = firstOperandOf(key);
      boolean signed =
          (first instanceof Unary unary && unary.operator() == UnaryOperator.NEGATE)
              || (first instanceof Literal(Value.Num(var number), _) && number.signum() < 0);
      return signed ? Counting.SIGNED : Counting.UNSIGNED;
    }

    private static Expr firstOperandOf(Expr key) {
      Expr first = key;
      while (first instanceof Binary binary) {
        first = binary.left();
      }
      return first;
    }
  }

  /**
   * A field of a computed value: {@code fx[currency].rate}.
   *
   * @param target expression whose value has the field
   */
  record Member(Expr target, String name, Span span) implements Expr {}

  /** A unary operation: {@code not x} or {@code -x}. */
  record Unary(UnaryOperator operator, Expr operand, Span span) implements Expr {}

  /** A binary operation, such as {@code a + b}. */
  record Binary(BinaryOperator operator, Expr left, Expr right, Span span) implements Expr {

    /**
     * Whether this is {@code ip in "10.0.0.0/8"} or its negation. Only a literal text means a
     * network: with a computed text, {@code in} is unknown.
     */
    public boolean isNetworkTest() {
      return (operator == BinaryOperator.IN || operator == BinaryOperator.NOT_IN)
          && right instanceof Literal(Value.Text _, _);
    }

    /**
     * The operands of several equal operators in a row, such as {@code a and b and c}, in their
     * order.
     */
    public List<Expr> operands() {
      List<Expr> operands = new ArrayList<>();
      List<Expr> open = new ArrayList<>(List.of(this));
      while (!open.isEmpty()) {
        Expr next = open.removeLast();
        if (next instanceof Binary inner && inner.operator() == operator) {
          open.add(inner.right());
          open.add(inner.left());
        } else {
          operands.add(next);
        }
      }
      return operands;
    }
  }

  /** A range test: {@code x in low..high}. Both bounds are included. */
  record Between(Expr operand, Expr low, Expr high, boolean negated, Span span) implements Expr {}

  /**
   * A presence test, such as {@code x is missing} or {@code x is not null}.
   *
   * @param state the state for which the test is true
   */
  record Is(Expr operand, Presence state, boolean negated, Span span) implements Expr {}

  /**
   * A conditional expression: {@code condition ? then : otherwise}.
   *
   * @param condition the condition; if it is unknown, the result is {@code otherwise}
   * @param then result if the condition is true
   * @param otherwise result in all other cases
   */
  record Conditional(Expr condition, Expr then, Expr otherwise, Span span) implements Expr {}

  /**
   * A call of a function or macro: {@code round(amount, 2)}.
   *
   * @param function name of the function or macro
   */
  record Call(String function, List<Expr> arguments, Span span) implements Expr {
    public Call {
      arguments = List.copyOf(arguments);
    }
  }

  /**
   * An argument that a list function evaluates for each element: {@code item => item.price}.
   *
   * @param name the name of the {@link Element} in the body
   */
  record Lambda(String name, Expr body, Span span) implements Expr {}

  /** The current element of the nearest {@link Lambda} with this name. It hides other names. */
  record Element(String name, Span span) implements Expr {}

  /** A list: {@code [a, b]}. */
  record ListOf(List<Expr> elements, Span span) implements Expr {
    public ListOf {
      elements = List.copyOf(elements);
    }
  }

  /** A map: <code>{a: 1}</code>. */
  record MapOf(List<Entry> entries, Span span) implements Expr {
    public MapOf {
      entries = List.copyOf(entries);
    }
  }

  /**
   * A text with expressions in it: <code>"a/${b}"</code>.
   *
   * @param parts literal texts and expressions, in order
   */
  record Template(List<Expr> parts, Span span) implements Expr {
    public Template {
      parts = List.copyOf(parts);
    }
  }

  /** A key with its value, as in a map or a parameter list. */
  record Entry(String key, Expr value) {}

  /** A step of a {@link Path}. */
  sealed interface Segment {
    /** A field: {@code .name}. */
    record Name(String name) implements Segment {}

    /**
     * A list element: {@code [3]}.
     *
     * @param position position in the list, starting from 0
     */
    record Index(int position) implements Segment {}

    /** Any element of a list: {@code [*]}. */
    enum Any implements Segment {
      ANY
    }
  }

  /** Operators with one operand. */
  enum UnaryOperator {
    /** Logical negation. The negation of unknown is unknown. */
    NOT,
    /** Arithmetic negation. */
    NEGATE
  }

  /** Operators with two operands. */
  enum BinaryOperator {
    /** Logical and, with unknown as a third value (Kleene's logic). */
    AND("and"),
    /** Logical or, with unknown as a third value (Kleene's logic). */
    OR("or"),
    EQUAL("=="),
    NOT_EQUAL("!="),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">="),
    /** Equal to one element of the list on the right. */
    IN("in"),
    /** Negation of {@link #IN}. */
    NOT_IN("not in"),
    /** A text contains the other text, or a list contains an equal element. */
    CONTAINS("contains"),
    /** A text begins with the other. */
    STARTS_WITH("starts_with"),
    /** A text ends with the other. */
    ENDS_WITH("ends_with"),
    /** An RE2 pattern is found anywhere in a text. */
    MATCHES("matches"),
    /** Adds numbers or durations, concatenates texts, or adds a duration to a timestamp. */
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    /** Quotient with 34 digits, rounded half to even. */
    DIVIDE("/"),
    /** {@code a ?? b}: {@code b} if {@code a} is missing or null, otherwise {@code a}. */
    COALESCE("??"),
    /** Remainder of a division, with the sign of the left operand. */
    REMAINDER("%"),
    /** Power with 34 digits, rounded half to even. */
    POWER("**");

    private final String word;

    BinaryOperator(String word) {
      this.word = word;
    }

    /** The operator in the rule language. */
    public String word() {
      return word;
    }

    /** Whether the operator compares two values. */
    public boolean isTest() {
      return switch (this) {
        case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> true;
        case IN, NOT_IN, CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> true;
        case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> false;
      };
    }

    /** The operator that gives the same result with swapped operands, or null. */
    public @Nullable BinaryOperator mirrored() {
      return switch (this) {
        case EQUAL, NOT_EQUAL -> this;
        case LESS -> GREATER;
        case LESS_OR_EQUAL -> GREATER_OR_EQUAL;
        case GREATER -> LESS;
        case GREATER_OR_EQUAL -> LESS_OR_EQUAL;
        case IN, NOT_IN, CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> null;
        case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> null;
      };
    }
  }

  /** The states that {@link Is} tests for. */
  enum Presence {
    /** The field does not exist. */
    MISSING,
    /** The field exists. Its value may be null. */
    PRESENT,
    /** The field exists, and its value is null. */
    NULL
  }
}
