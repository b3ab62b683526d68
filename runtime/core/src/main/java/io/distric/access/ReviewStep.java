package io.distric.access;

import java.util.List;

/** A step in the approval of catalog changes. */
public sealed interface ReviewStep {

  /** Requires the approval of a second person for changes of the catalog. */
  record Require() implements ReviewStep {}

  /**
   * A change waits for approval.
   *
   * @param catalogVersion version of the catalog with which the change was compared
   * @param what description of the change in one line
   * @param parts hashes of the stored blobs that contain the change
   * @param replace whether it replaces the open proposals of the same author
   * @param kept whether the change stays readable if it is not approved
   */
  record Propose(
      Proposal.Kind kind,
      long catalogVersion,
      String what,
      List<String> parts,
      boolean replace,
      boolean kept)
      implements ReviewStep {
    public Propose {
      parts = List.copyOf(parts);
    }

    /** A proposal that loses its change when it is closed. */
    public Propose(
        Proposal.Kind kind, long catalogVersion, String what, List<String> parts, boolean replace) {
      this(kind, catalogVersion, what, parts, replace, false);
    }
  }

  /**
   * Somebody decided about a proposal.
   *
   * @param status the decision; {@link Proposal.Status#APPROVED} only for proposals that do not
   *     change the catalog, because the log entry with the new version approves the others
   * @param comment reason; can be empty
   */
  record Decide(long proposal, Proposal.Status status, String comment) implements ReviewStep {}
}
