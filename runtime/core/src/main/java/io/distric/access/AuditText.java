package io.distric.access;

import org.jspecify.annotations.Nullable;

/**
 * The description of an action for the audit log.
 *
 * @param what one line without values of messages, instances or filters; it can never be erased
 * @param details those values, see {@link AuditDetails}; can be empty
 * @param rest the end of the line, if the details are a free text inside of it; otherwise null
 */
public record AuditText(String what, String details, @Nullable String rest) {

  /** Creates a description whose details are shown apart from its line. */
  public AuditText(String what, String details) {
    this(what, details, null);
  }

  /** Returns a description without details. */
  public static AuditText of(String what) {
    return new AuditText(what, "");
  }

  /** Returns a description with a free text from {@code start} to before {@code end}. */
  public static AuditText withFreeText(String line, int start, int end) {
    return new AuditText(line.substring(0, start), line.substring(start, end), line.substring(end));
  }

  /** Adds words to both ends of the line. */
  public AuditText between(String first, String last) {
    return rest == null
        ? new AuditText(first + what + last, details)
        : new AuditText(first + what, details, rest + last);
  }

  /** Applies {@link VisibleText} to all parts. */
  public AuditText visible() {
    return new AuditText(
        VisibleText.of(what), VisibleText.of(details), rest == null ? null : VisibleText.of(rest));
  }

  /** Returns the text that the hash of the record covers. */
  public String sealedWith(AuditDetails salted) {
    return rest == null ? what + salted.seal() : what + salted.placeholder() + rest;
  }

  /** Returns the line for the log of a node, which an erasure cannot reach. */
  public String withoutDetails() {
    return rest == null ? what : what + "…" + rest;
  }

  /** Returns the text of a record that cannot have details, because an upgrade is unfinished. */
  public String joined() {
    if (rest != null) {
      return what + details + rest;
    }
    return details.isEmpty() ? what : what + ": " + details;
  }
}
