package io.distric.api.ends;

import io.distric.command.TaggedFields;
import org.jspecify.annotations.Nullable;

/**
 * Selects instances by their end. A component that is null is no condition.
 *
 * @param from earliest end in milliseconds since the epoch
 * @param before first time after the period
 * @param step the step whose error the instance has
 * @param errorKind see {@link ErrorKind}
 */
public record EndFilter(
    long from,
    long before,
    @Nullable String step,
    @Nullable String errorKind,
    @Nullable ReasonFilter reason) {

  /** Selects all instances, also open ones. */
  public static final EndFilter ALL = new EndFilter(0, Long.MAX_VALUE, null, null, null);

  /** Returns whether it has no condition. */
  public boolean isEmpty() {
    return equals(ALL);
  }

  /** Returns whether an ended instance meets all conditions. The message is that of its error. */
  public boolean matches(
      long endedAt, TaggedFields fields, String failedStep, @Nullable String message) {
    return endedAt >= from
        && endedAt < before
        && (reason == null || reason.selects(fields))
        && (step == null || step.equals(failedStep))
        && (errorKind == null || (message != null && errorKind.equals(ErrorKind.of(message))));
  }
}
