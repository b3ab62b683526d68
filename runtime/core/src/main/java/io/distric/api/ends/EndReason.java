package io.distric.api.ends;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why an instance has ended. One that has run all its steps has no reason. Immutable.
 *
 * @param name the step, the rule or the client; can be empty. A step in a loop or a block has its
 *     own id, and one in a child follows the step of the child, as in {@code money.charge}
 */
public record EndReason(Kind kind, String name) {

  /** The kinds of reasons. Their words are stored. */
  public enum Kind {
    /** A step {@code finish}. */
    FINISH(false),
    /** A step {@code fail}. */
    FAIL(false),
    /** A step {@code escalate}. */
    ESCALATE(false),
    /** A cancellation by a rule. */
    RULE(false),
    /** A cancellation or an undo by a client. */
    CLIENT(false),
    /** A start with {@code on_running: "replace"}. */
    REPLACED(false),
    /** A step has failed. Usually it is a task. */
    STEP(true),
    /** The signal of a wait has not come in time. */
    TIMEOUT(true),
    /** The deadline of a workflow has passed. */
    DEADLINE(true),
    /** A failure of no step, such as an invalid input. */
    ERROR(true);

    private final boolean isAccident;

    Kind(boolean isAccident) {
      this.isAccident = isAccident;
    }

    /** Returns whether nobody has asked for such an end. */
    public boolean isAccident() {
      return isAccident;
    }

    /** Returns the name in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the reason in the fields of an ended instance or of its last event, or null. */
  public static @Nullable EndReason of(TaggedFields fields) {
    String text = fields.text(Field.END_REASON);
    return text == null ? null : parse(text);
  }

  /** Reads the result of {@link #toText}. */
  public static EndReason parse(String text) {
    String[] parts = text.split(":", 2);
    return new EndReason(
        Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts.length == 1 ? "" : parts[1]);
  }

  /** Returns the reason as one text, such as {@code finish:declined} or {@code deadline}. */
  public String toText() {
    return name.isEmpty() ? kind.word() : kind.word() + ":" + name;
  }

  public TaggedFields addTo(TaggedFields fields) {
    return fields.with(Field.END_REASON, toText());
  }

  /** Returns the fields of an instance, with a reason that names no step of a child workflow. */
  public static TaggedFields outsideChildren(TaggedFields fields) {
    EndReason reason = of(fields);
    return reason == null ? fields : reason.outsideChildren().addTo(fields);
  }

  private EndReason outsideChildren() {
    return switch (kind) {
      case RULE, CLIENT, REPLACED -> this;
      case FINISH, FAIL, ESCALATE, STEP, TIMEOUT, DEADLINE, ERROR ->
          new EndReason(kind, name.split("\\.", 2)[0]);
    };
  }

  /** Returns the reason as the parent sees it, whose step with an id runs the child. */
  public EndReason inChild(String step) {
    return switch (kind) {
      case RULE, CLIENT, REPLACED -> this;
      case FINISH, FAIL, ESCALATE, STEP, TIMEOUT, DEADLINE, ERROR ->
          new EndReason(kind, name.isEmpty() ? step : step + "." + name);
    };
  }
}
