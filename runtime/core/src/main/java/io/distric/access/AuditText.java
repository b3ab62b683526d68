package io.distric.access;

/**
 * The description of an action for the audit log.
 *
 * @param what one line without values of messages, instances or filters; it can never be erased
 * @param details those values, see {@link AuditDetails}; can be empty
 */
public record AuditText(String what, String details) {

  /** Returns a description without details. */
  public static AuditText of(String what) {
    return new AuditText(what, "");
  }

  /** Applies {@link VisibleText} to both parts. */
  public AuditText visible() {
    return new AuditText(VisibleText.of(what), VisibleText.of(details));
  }

  /** Returns the text of a record that cannot have details, because an upgrade is unfinished. */
  public String joined() {
    return details.isEmpty() ? what : what + ": " + details;
  }
}
