package io.distric.verticle.instances;

import io.distric.api.InstanceSearch;
import io.distric.api.ends.ReasonFilter;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Selects dead letters. All conditions must hold, and null is no condition.
 *
 * @param errorText a part of the error's message, in any case
 * @param failedFrom lower limit of the time of failure in milliseconds since the epoch, inclusive
 * @param failedBefore upper limit of the time of failure, exclusive
 */
public record DeadLetterSelection(
    DeadLetterFilter cause,
    @Nullable String businessKey,
    @Nullable InstanceSearch search,
    @Nullable String errorText,
    @Nullable ReasonFilter reason,
    long failedFrom,
    long failedBefore) {

  /** Returns whether the index of causes is enough to find the dead letters. */
  boolean hasOnlyCause() {
    return equals(new DeadLetterSelection(cause, null, null, null, null, 0, Long.MAX_VALUE));
  }

  /** Returns the selection with another business key. */
  DeadLetterSelection withKey(String key) {
    return new DeadLetterSelection(cause, key, search, errorText, reason, failedFrom, failedBefore);
  }

  /** Returns whether a dead letter meets all conditions. */
  public boolean matches(DeadLetter letter) {
    return cause.matches(letter.cause())
        && (businessKey == null || businessKey.equals(letter.businessKey()))
        && (search == null
            || search.matches(letter.instance(), letter.messageId(), letter.fields()))
        && (errorText == null || lower(letter.error().message()).contains(lower(errorText)))
        && (reason == null || reason.selects(letter.fields()))
        && letter.failedAt() >= failedFrom
        && letter.failedAt() < failedBefore;
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** Reads the conditions of a list of dead letters. */
  public static DeadLetterSelection of(Conditions given) {
    return of(given, false);
  }

  static DeadLetterSelection of(Conditions given, boolean byKind) {
    return new DeadLetterSelection(
        new DeadLetterFilter(
            given.get("workflow"),
            given.get("step"),
            given.get("error_code"),
            PageRequest.errorKind(given),
            byKind),
        given.get("business_key"),
        PageRequest.search(given),
        given.get("error_text"),
        PageRequest.endReason(given),
        PageRequest.time(given, "failed_from", 0),
        PageRequest.time(given, "failed_before", Long.MAX_VALUE));
  }
}
