package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that happens to an instance at a cancellation, a move or a repair.
 *
 * @param json the object as the node sent it
 */
public record MoveEffect(JsonMap json) implements View {

  /**
   * One of {@code input}, {@code parameters}, {@code violation}, {@code key}, {@code timer}, {@code
   * fire}, {@code skip}, {@code start}, {@code complete}, {@code fail}, {@code cancel}, {@code
   * undo}, {@code remain}, {@code carry}, {@code missing}, {@code forget}, {@code doubt}, {@code
   * repeat}, {@code compensate}, {@code keep}, {@code outdated}, {@code uncounted}, {@code
   * withheld}, {@code refusal}, {@code futile}, {@code abandon}, {@code resend}, {@code reset},
   * {@code unfit}, {@code trouble}, {@code end} and {@code more}. Newer nodes can send other kinds.
   */
  public String kind() {
    return json.text("kind");
  }

  /** The step, such as {@code reminders[1].pause}; empty for the instance itself. */
  public Optional<String> step() {
    return json.findText("step");
  }

  /**
   * The name of the input or timer, the changed parameters, the violation, the kept key, the task
   * type, the error, the change of an undo, why an effect remains, or the status.
   */
  public Optional<String> detail() {
    return json.findText("detail");
  }

  /** Whether the action is refused unless its sender accepts effects. */
  public boolean needsAcceptance() {
    return json.containsKey("needs_acceptance") && json.flag("needs_acceptance");
  }

  /** Whether an effect that remains or is abandoned has happened for sure, or is only possible. */
  public Optional<Boolean> certain() {
    return json.containsKey("certain") ? Optional.of(json.flag("certain")) : Optional.empty();
  }

  /** The time of a timer before the move. */
  public Optional<Instant> from() {
    return json.findTime("from");
  }

  /** The time of a timer after the move. */
  public Optional<Instant> to() {
    return json.findTime("to");
  }
}
