package io.distric.cause;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the texts that come without a cause: those in stored formats that have only a text, and two
 * phrases of the worker protocol.
 *
 * <p>No phrase here may change, so the code that writes such a text takes its phrase from here. New
 * code needs a {@link Cause} instead of a further phrase.
 */
public final class ReleasedTexts {

  // Stored receipts of signals.
  public static final String REPEATED_ANSWER = "a repetition does not answer an approval: ";

  // Refusals of workers.
  public static final String CERTIFICATE_REVOKED =
      "the certificate was revoked, and renewing it does not help";

  // The stored state of backups.
  public static final String LAST_BACKUP = "the last backup ";
  public static final String BACKUP_CHECK = LAST_BACKUP + "check ";

  // Stored failures of instances.
  public static final String EARLIER_FAILURE = "; it had failed by: ";
  public static final String DEADLINE = "the instance did not end by its deadline";

  // Records of the audit log, whose hashes cover their texts.
  public static final String PROPOSE = "propose ";
  public static final String PROPOSAL = "proposal ";
  public static final String REQUIRE_APPROVAL = "require approval ";
  public static final String CREATE_KEY = "create key ";
  public static final String REVOKE_KEY = "revoke key ";
  public static final String REVOKE_CERTIFICATES = "revoke certificates ";
  public static final String CREATE_NAMESPACE = "create namespace ";
  public static final String IN_NAMESPACE = "in namespace ";
  public static final String WITH_VERSION = ", catalog version ";
  public static final String ANSWER = "done: answer step ";
  public static final String WITH_SIGNAL = " with the signal '";
  public static final String BULK_ACTION = "done: start bulk action ";

  private static final Pattern BULK_ID = Pattern.compile(BULK_ACTION + "(\\w+)");
  private static final Pattern FREE_TEXT =
      Pattern.compile("(?<=\\(|, )(?:carry|reason) '(.+?)'(?:\\)(?:;|\\z)|, \\w+ ')");

  private ReleasedTexts() {}

  /** The two parts of a text, without the phrase between them. */
  public record Parts(String first, String second) {}

  /** Reads the reason in the receipt of a signal, which has no cause below engine level 10. */
  public static boolean isRepeatedAnswer(String reason) {
    return reason.startsWith(REPEATED_ANSWER);
  }

  /** Returns whether the reason of a report without a progress says that the task has not begun. */
  public static boolean isRefusedTask(String reason) {
    return reason.startsWith("no free slot");
  }

  /** Returns the report of a check at the end of the stored failure of a backup; can be empty. */
  public static String backupCheck(String failure) {
    int at = failure.indexOf(BACKUP_CHECK);
    return at < 0 ? "" : failure.substring(at);
  }

  /** Splits a stored message into the failure of an undo and the original failure. */
  public static Optional<Parts> undoFailure(String message) {
    return split(message, message.indexOf(EARLIER_FAILURE), EARLIER_FAILURE);
  }

  /** Returns whether the original failure of {@link #undoFailure} is a missed deadline. */
  public static boolean isDeadline(String message) {
    return message.equals(DEADLINE);
  }

  /** Returns the beginning of the stored failure of a strict step, for a value or a condition. */
  public static String strictFailure(String step, boolean ofValue) {
    return ofValue
        ? "a value of '" + step + "' cannot be computed: "
        : "the condition of '" + step + "' cannot be decided: ";
  }

  /** Returns whether a stored failure comes from a value or the condition of a strict step. */
  public static boolean isStrictFailure(String message, String step, boolean ofValue) {
    return message.startsWith(strictFailure(step, ofValue));
  }

  /** Returns whether the stored failure of a loop comes from the condition of a step inside it. */
  public static boolean hasUndecidedCondition(String message, String step) {
    return message.contains(strictFailure(step, false));
  }

  /** Removes the value from the reason of a violation. That record is public and stored. */
  public static String withoutValue(String reason) {
    int value = reason.indexOf(", not ");
    return value < 0 ? reason : reason.substring(0, value);
  }

  /** Returns whether an audit record is a step in the approval of catalog changes. */
  public static boolean isReview(String what) {
    return beginsWithAny(what, PROPOSE, PROPOSAL, REQUIRE_APPROVAL);
  }

  /** Returns whether an audit record creates or revokes keys or certificates. */
  public static boolean changesKeys(String what) {
    return beginsWithAny(what, CREATE_KEY, REVOKE_KEY, REVOKE_CERTIFICATES);
  }

  /** Returns whether a worker has ended because an admin has revoked its certificate. */
  public static boolean isRevocation(String error) {
    return error.contains(CERTIFICATE_REVOKED);
  }

  /** Returns whether an audit record creates a namespace. */
  public static boolean createsNamespace(String what) {
    return what.startsWith(CREATE_NAMESPACE);
  }

  /** Returns whether an audit record was copied from a namespace. */
  public static boolean isInNamespace(String what) {
    return what.startsWith(IN_NAMESPACE);
  }

  /** Returns whether a copied audit record has created a catalog version in its namespace. */
  public static boolean hasCatalogVersion(String what) {
    return what.lastIndexOf(WITH_VERSION, what.indexOf(": ")) >= 0;
  }

  /** Returns whether an audit record is the answer to a wait. */
  public static boolean isAnswer(String what) {
    return what.startsWith(ANSWER);
  }

  /** Splits the audit record of an answer into its description and its payload. */
  public static Optional<Parts> answer(String what) {
    int signal = isAnswer(what) ? what.indexOf(WITH_SIGNAL) : -1;
    int quote = signal < 0 ? -1 : what.indexOf("': ", signal);
    return quote < 0 ? Optional.empty() : split(what, quote + 1, ": ");
  }

  /** Returns the id of the bulk action that an audit record starts. */
  public static Optional<String> startedBulkAction(String what) {
    Matcher id = BULK_ID.matcher(what);
    return id.lookingAt() ? Optional.of(id.group(1)) : Optional.empty();
  }

  /** Returns the parameter that was a free text in audit records without a seal. */
  public static Optional<String> freeText(String what) {
    Matcher text = FREE_TEXT.matcher(what);
    return text.find() ? Optional.of(text.group(1)) : Optional.empty();
  }

  private static boolean beginsWithAny(String text, String... phrases) {
    return Stream.of(phrases).anyMatch(text::startsWith);
  }

  private static Optional<Parts> split(String text, int at, String phrase) {
    return at < 0
        ? Optional.empty()
        : Optional.of(new Parts(text.substring(0, at), text.substring(at + phrase.length())));
  }
}
