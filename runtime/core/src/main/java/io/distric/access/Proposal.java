package io.distric.access;

import java.util.Locale;

/**
 * A change that needs the approval of a second person.
 *
 * @param id number of the proposal, from 1
 * @param kind type of the change
 * @param who name of the client or watched folder that proposed it
 * @param from network address of the client, or path of the watched folder
 * @param createdAt time of its creation in milliseconds since the epoch
 * @param expiresAt time from which it cannot be approved, in milliseconds since the epoch
 * @param catalogVersion version of the catalog that was active when the change was proposed
 * @param what description of the change in one line
 * @param content the change, in a format of the catalog; empty if a closed proposal has lost it
 * @param kept whether the content stays if the proposal is closed without approval
 */
public record Proposal(
    long id,
    Kind kind,
    String who,
    String from,
    long createdAt,
    long expiresAt,
    long catalogVersion,
    String what,
    byte[] content,
    Decision decision,
    boolean kept) {

  /** Type of a proposed change. Ordinals are part of stored data: only append constants. */
  public enum Kind {
    /** Changes items of the catalog. */
    EDIT,
    /** Restores an earlier version of the catalog. */
    ROLLBACK,
    /** Lets one person change the catalog alone again. */
    END_OF_APPROVAL
  }

  /** State of a proposal. Ordinals are part of stored data: only append constants. */
  public enum Status {
    /** Waits for a decision. */
    OPEN,
    /** A second person accepted it, and it was applied. */
    APPROVED,
    /** Another person refused it. */
    REJECTED,
    /** Its author withdrew it. */
    WITHDRAWN,
    /** The watched folder that proposed it has changed. */
    REPLACED,
    /** Nobody decided in time. */
    EXPIRED;

    /** Returns the status as clients see it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the status as part of a sentence, such as {@code was approved}. */
    public String verb() {
      return this == EXPIRED ? word() : "was " + word();
    }
  }

  /**
   * The result of a review.
   *
   * @param who name of the client that decided; empty while the proposal is open
   * @param when time of the decision in milliseconds since the epoch; 0 while it is open
   * @param comment reason for the decision; can be empty
   */
  public record Decision(Status status, String who, long when, String comment) {
    static final Decision NONE = new Decision(Status.OPEN, "", 0, "");
  }

  /** Returns whether it waits for a decision. */
  public boolean isOpen() {
    return decision.status() == Status.OPEN;
  }

  /** Returns the status at some time. The state notes an expiry only with the next change. */
  public Status status(long now) {
    return isOpen() && now >= expiresAt ? Status.EXPIRED : decision.status();
  }

  Proposal decided(Decision by) {
    return with(kept && by.status() != Status.APPROVED ? content : new byte[0], by);
  }

  Proposal withoutContent() {
    return with(new byte[0], decision);
  }

  private Proposal with(byte[] bytes, Decision by) {
    return new Proposal(
        id, kind, who, from, createdAt, expiresAt, catalogVersion, what, bytes, by, kept);
  }
}
