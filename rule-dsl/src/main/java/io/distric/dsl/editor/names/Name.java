package io.distric.dsl.editor.names;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A named thing in a project, or a value without a name that belongs to one.
 *
 * @param owner the thing that contains it; null on the top level
 */
record Name(Kind kind, String text, @Nullable Name owner) {

  /** Any value that the project does not declare, such as a field of a task's result. */
  static final Name UNKNOWN = of(Kind.VALUE, "unknown");

  /** The kinds of declarations, those of their parts, and three kinds without a written name. */
  enum Kind {
    SCHEMA,
    CONSTANT,
    LIST,
    TABLE,
    MACRO,
    ENDPOINT,
    CONNECTION,
    WINDOW,
    DECISION,
    MODEL,
    RULE,
    CHAIN,
    WORKFLOW,
    SCHEDULE,
    TEST,
    SCORE,
    FIELD,
    INPUT,
    STEP,
    SIGNAL,
    LET,
    PARAMETER,
    ELEMENT,
    CARRY,
    /** A value with fields, such as the result of a step. */
    VALUE,
    /** A place that holds other values, such as the message of a workflow. */
    VARIABLE,
    /** A text that contains a name, such as {@code error.task}. Its members are these names. */
    ID;

    /** The kinds on the top level with which a path can begin. */
    static final List<Kind> READABLE =
        List.of(CONSTANT, LIST, TABLE, WINDOW, DECISION, MODEL, SCORE);

    private static final Set<Kind> HOLDERS =
        Set.of(LET, PARAMETER, ELEMENT, CARRY, MACRO, VARIABLE);

    private static final Set<Kind> WITH_ANY_TEXT =
        Set.of(RULE, CHAIN, WORKFLOW, SCHEDULE, STEP, SIGNAL, ENDPOINT, CONNECTION);

    boolean holdsValues() {
      return HOLDERS.contains(this);
    }

    /** Whether names such as {@code large-refund} are usual. */
    boolean allowsAnyText() {
      return WITH_ANY_TEXT.contains(this);
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Name of(Kind kind, String text) {
    return new Name(kind, text, null);
  }

  /** A text that names something of a kind inside an owner, or else on the top level. */
  static Name id(Kind kind, @Nullable Name owner) {
    return new Name(Kind.ID, kind.name(), owner);
  }

  Name part(Kind partKind, String partText) {
    return new Name(partKind, partText, this);
  }

  Name withText(String other) {
    return new Name(kind, other, owner);
  }

  /** Holds the schemas of the messages that this declaration can read. */
  Name message() {
    return part(Kind.VARIABLE, "message");
  }

  /** Holds the values that the parameters of this step, or of a run of this workflow, fill. */
  Name parameters() {
    return part(Kind.VARIABLE, "parameters");
  }

  Name input() {
    return part(Kind.VALUE, "input");
  }

  /** Holds the result of this step: its own, or that of its child workflow. */
  Name outcome() {
    return part(Kind.VARIABLE, "outcome");
  }

  /** What {@code always} can read of this workflow or step. */
  Name runs() {
    return part(Kind.VALUE, "runs");
  }

  Name result() {
    return part(Kind.VALUE, "result");
  }

  /** The name in a message: {@code field 'id' of schema 'Order'}. */
  String described() {
    Name top = this;
    while (top.owner != null) {
      top = top.owner;
    }
    return kind.word() + " '" + text + "'" + (owner == null ? "" : " of " + top.described());
  }
}
