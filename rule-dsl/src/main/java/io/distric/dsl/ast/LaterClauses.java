package io.distric.dsl.ast;

import io.distric.dsl.ast.Workflow.Approval;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Stores the clauses for which a record has no component. Programs use the records of this package
 * in record patterns, so the records cannot get further components.
 *
 * <p>Such a clause is a hidden element of a list that the record already has. A {@link Slot} gives
 * the key and the type of the clause, and a {@link Carrier} describes the list. Only the records
 * use this class. All other code calls their typed methods, such as {@link Workflow#state}.
 */
final class LaterClauses {

  /** The value of the public constant in {@link Test.Expectation.Ended}. */
  static final String STATE_KEY = "\0state";

  /** The state of a workflow, or the state that a test expects. */
  static final Slot<Expr.MapOf> STATE = Slot.of(STATE_KEY, Expr.MapOf.class);

  /** The roles of {@code allow.read}. */
  static final Slot<List<String>> READERS =
      new Slot<>("\0readers", LaterClauses::literal, LaterClauses::texts);

  /** The subject of a schema. */
  static final Slot<Expr.Path> SUBJECT = Slot.of("\0subject", Expr.Path.class);

  /** The keyword of a schema that is declared with {@code message}. */
  static final Slot<String> MESSAGE =
      new Slot<>("\0message", LaterClauses::textLiteral, LaterClauses::text);

  /** The option {@code once} of the key of a workflow. */
  static final Slot<Duration> ONCE =
      new Slot<>(
          "\0once",
          it -> new Expr.Literal(new Value.Length(it), Span.NONE),
          LaterClauses::duration);

  /** The option {@code on_running} of the key of a workflow. */
  static final Slot<String> ON_RUNNING =
      new Slot<>("\0on_running", LaterClauses::textLiteral, LaterClauses::text);

  /** The option {@code other_input} of the key of a workflow. */
  static final Slot<String> OTHER_INPUT =
      new Slot<>("\0other_input", LaterClauses::textLiteral, LaterClauses::text);

  /** The engine that a DMN file follows. */
  static final Slot<String> ENGINE =
      new Slot<>("\0engine", LaterClauses::textLiteral, LaterClauses::text);

  /** The form {@code approval(…)} of a wait. */
  static final Slot<Approval> APPROVAL =
      new Slot<>("\0approval", LaterClauses::pair, LaterClauses::approval);

  /** The wait that a signal of a test names. */
  static final Slot<String> STEP =
      new Slot<>("\0step", LaterClauses::textLiteral, LaterClauses::text);

  /** The id of a message of a test. */
  static final Slot<String> MESSAGE_ID =
      new Slot<>("\0id", LaterClauses::textLiteral, LaterClauses::text);

  /** Is present if a request of a test arrives together with the previous one. */
  static final Slot<String> TOGETHER =
      new Slot<>("\0together", LaterClauses::textLiteral, LaterClauses::text);

  /** The reply of the rounds of a loop. */
  static final Slot<Expr.MapOf> REPLY = Slot.of("\0reply", Expr.MapOf.class);

  /** The option {@code keep_going} of a loop, in digits. */
  static final Slot<Integer> KEEP_GOING =
      new Slot<>(
          "\0keep_going", it -> textLiteral(it.toString()), it -> text(it).map(Integer::valueOf));

  /** The predecessors of a {@link Step.Foreach}. */
  static final Carrier<String> FOREACH = lines(List.of(KEEP_GOING));

  /** The carried values of a {@link Step.Repeat}. */
  static final Carrier<Step.Carry> REPEAT =
      new Carrier<>(
          List.of(REPLY),
          Step.Carry::name,
          it -> Optional.of(it.next()),
          (key, value) ->
              new Step.Carry(
                  key, new Expr.Literal(Value.Null.NULL, Span.NONE), value, value.span()));

  /** The other options in the defaults of a {@link Workflow}. */
  static final Carrier<Expr.Entry> WORKFLOW =
      entries(List.of(STATE, READERS, ONCE, ON_RUNNING, OTHER_INPUT));

  /** The output of a {@link Test.Expectation.Ended}. */
  static final Carrier<Expr.Entry> ENDED = entries(List.of(STATE));

  /** The inputs of a {@link DmnSource}. */
  static final Carrier<Expr.Entry> DMN = entries(List.of(ENGINE));

  /** The fields of a {@link Schema}. */
  static final Carrier<Schema.Field> SCHEMA = fields(List.of(SUBJECT, MESSAGE));

  /** The payload of a {@link Step.Answer}. */
  static final Carrier<Schema.Field> ANSWER = fields(List.of(APPROVAL));

  /** The roles of a {@link Test.Given}. */
  static final Carrier<String> GIVEN = lines(List.of(STEP, MESSAGE_ID, TOGETHER));

  private LaterClauses() {}

  /** A line break separates a key from its text. */
  private static Carrier<String> lines(List<Slot<?>> slots) {
    return new Carrier<>(
        slots,
        it -> it.split("\n", 2)[0],
        it -> Optional.of(textLiteral(it.substring(it.indexOf('\n') + 1))),
        (key, value) -> key + "\n" + text(value).orElseThrow());
  }

  private static Carrier<Schema.Field> fields(List<Slot<?>> slots) {
    return new Carrier<>(
        slots,
        Schema.Field::name,
        Schema.Field::fallback,
        (key, value) -> new Schema.Field(key, Schema.Type.Scalar.ANY, true, Optional.of(value)));
  }

  private static Expr pair(Approval approval) {
    Expr inRound =
        new Expr.Literal(
            approval.separateInRound() ? Value.Bool.TRUE : Value.Bool.FALSE, Span.NONE);
    return new Expr.ListOf(List.of(new Expr.MapOf(approval.show(), Span.NONE), inRound), Span.NONE);
  }

  private static Optional<Approval> approval(Expr stored) {
    return stored instanceof Expr.ListOf(var pair, _)
            && pair.getFirst() instanceof Expr.MapOf show
            && pair.getLast() instanceof Expr.Literal(var inRound, _)
        ? Optional.of(new Approval(show.entries(), inRound.equals(Value.Bool.TRUE)))
        : Optional.empty();
  }

  private static Carrier<Expr.Entry> entries(List<Slot<?>> slots) {
    return new Carrier<>(slots, Expr.Entry::key, it -> Optional.of(it.value()), Expr.Entry::new);
  }

  private static Expr literal(List<String> texts) {
    return new Expr.Literal(
        new Value.Items(texts.stream().<Value>map(Value.Text::new).toList()), Span.NONE);
  }

  private static Expr textLiteral(String text) {
    return new Expr.Literal(new Value.Text(text), Span.NONE);
  }

  private static Optional<String> text(Expr stored) {
    return stored instanceof Expr.Literal(Value.Text(var text), _)
        ? Optional.of(text)
        : Optional.empty();
  }

  private static Optional<Duration> duration(Expr stored) {
    return stored instanceof Expr.Literal(Value.Length(var length), _)
        ? Optional.of(length)
        : Optional.empty();
  }

  private static Optional<List<String>> texts(Expr stored) {
    return stored instanceof Expr.Literal(Value.Items(var items), _)
        ? Optional.of(items.stream().map(item -> ((Value.Text) item).value()).toList())
        : Optional.empty();
  }

  /**
   * A clause with a value of the type {@code T}. Several carriers can have the same slot.
   *
   * @param key begins with the character NUL, so that it differs from the names of authors
   */
  record Slot<T>(String key, Function<T, Expr> write, Function<Expr, Optional<T>> read) {

    /** Creates the slot of a clause whose value is an expression. */
    static <T extends Expr> Slot<T> of(String key, Class<T> type) {
      return new Slot<>(
          key,
          value -> value,
          stored -> Optional.of(stored).filter(type::isInstance).map(type::cast));
    }
  }

  /**
   * A list with elements of the type {@code E}, whose last elements are the clauses of a record.
   *
   * @param slots the clauses. They are always stored in this order, so that two records with the
   *     same clauses are equal
   * @param key returns the key of an element
   * @param value returns the value of an element
   * @param element creates an element from a key and a value
   */
  record Carrier<E>(
      List<Slot<?>> slots,
      Function<E, String> key,
      Function<E, Optional<Expr>> value,
      BiFunction<String, Expr, E> element) {

    /** Returns the value of a clause. */
    <T> Optional<T> find(List<E> stored, Slot<T> slot) {
      return elementOf(stored, slot).flatMap(value).flatMap(slot.read());
    }

    /** Returns the list with another value of one clause. An empty value removes the clause. */
    <T> List<E> with(List<E> stored, Slot<T> slot, Optional<T> clause) {
      if (!slots.contains(slot)) {
        throw new IllegalArgumentException(
            "the carrier has no slot '" + slot.key().substring(1) + "'; add it to its slots");
      }
      Optional<E> changed = clause.map(slot.write()).map(it -> element.apply(slot.key(), it));
      List<E> all = new ArrayList<>(withoutClauses(stored));
      for (Slot<?> each : slots) {
        (each.equals(slot) ? changed : elementOf(stored, each)).ifPresent(all::add);
      }
      return all;
    }

    /** Returns the list with other ordinary elements, and the same clauses. */
    List<E> withElements(List<E> stored, List<E> elements) {
      List<E> all = new ArrayList<>(withoutClauses(elements));
      stored.stream().filter(this::isClause).forEach(all::add);
      return all;
    }

    /** Returns the ordinary elements for an accessor. A copy of the record keeps the clauses. */
    List<E> hiding(List<E> stored) {
      List<E> elements = withoutClauses(stored);
      return elements.size() == stored.size() ? stored : new Visible<>(elements, stored);
    }

    /** Copies a list for a constructor, with the clauses that this carrier has hidden in it. */
    List<E> stored(List<E> given) {
      return given instanceof Visible<E> visible && visible.stored.stream().anyMatch(this::isClause)
          ? visible.stored
          : List.copyOf(given);
    }

    /** Returns the ordinary elements. A list without clauses is not copied. */
    List<E> withoutClauses(List<E> stored) {
      for (E each : stored) {
        if (isClause(each)) {
          return stored.stream().filter(it -> !isClause(it)).toList();
        }
      }
      return stored;
    }

    private Optional<E> elementOf(List<E> stored, Slot<?> slot) {
      for (E element : stored) {
        if (key.apply(element).equals(slot.key())) {
          return Optional.of(element);
        }
      }
      return Optional.empty();
    }

    private boolean isClause(E candidate) {
      String name = key.apply(candidate);
      return name.startsWith("\0") && slots.stream().anyMatch(slot -> slot.key().equals(name));
    }
  }

  /** The ordinary elements of a list with clauses. */
  private static final class Visible<E> extends AbstractList<E> implements RandomAccess {
    private final List<E> elements;
    private final List<E> stored;

    Visible(List<E> elements, List<E> stored) {
      this.elements = elements;
      this.stored = stored;
    }

    @Override
    public E get(int index) {
      return elements.get(index);
    }

    @Override
    public int size() {
      return elements.size();
    }
  }
}
