package io.distric.workflow.state.steps;

import org.jspecify.annotations.Nullable;

/**
 * The values that a {@code repeat} carries from round to round.
 *
 * @param json an object with each value
 * @param rounds the number of the rounds that the values include. A retry continues after them
 * @param isLast whether the last of these rounds has met the condition of the loop
 * @param afterFinish the values after one more round, which was cut short; else null. They are
 *     separate because a retry can continue this round
 */
public record Carried(byte[] json, int rounds, boolean isLast, byte @Nullable [] afterFinish) {

  /** Creates the values after some complete rounds. */
  public Carried(byte[] json, int rounds, boolean isLast) {
    this(json, rounds, isLast, null);
  }

  /** Returns the values that expressions read. */
  public byte[] newest() {
    return afterFinish == null ? json : afterFinish;
  }

  public Carried withAfterFinish(byte @Nullable [] values) {
    return new Carried(json, rounds, isLast, values);
  }

  long bytes() {
    return (long) json.length + (afterFinish == null ? 0 : afterFinish.length);
  }
}
