package io.distric.catalog.log;

import io.distric.access.ReviewStep;
import io.distric.access.TokenChange;
import java.util.List;

/** An entry of the catalog's replicated log: a change that all coordinators apply. */
public sealed interface CatalogEntry {

  /** Store {@link Blob}s for the next version or proposal. A new version removes unused ones. */
  record PutBlobs(List<byte[]> blobs) implements CatalogEntry {}

  /**
   * Create a version of the catalog from stored blobs.
   *
   * @param version number of the new version, one above the parent
   * @param parent version that must be active, or 0 for none; otherwise the change is rejected
   * @param root hash of the {@link Manifest}, which lists the blobs of the version
   * @param versionsKept number of versions to keep
   * @param when time of the change in milliseconds since the epoch
   * @param what description of the change in one line
   * @param from network address or path of the author
   * @param audited false in entries from before the audit log
   */
  record Activate(
      long version,
      long parent,
      String root,
      int versionsKept,
      long when,
      String who,
      String what,
      String from,
      int rules,
      int workflows,
      boolean audited)
      implements CatalogEntry {}

  /**
   * Change the access keys, or record the change of something outside the catalog.
   *
   * @param when time of the change in milliseconds since the epoch
   * @param what description of the change in one line
   * @param from network address of the client
   * @param change change to the access keys
   */
  record Administer(long when, String who, String what, String from, TokenChange change)
      implements CatalogEntry {}

  /**
   * Change the proposals for the catalog. Written only if all coordinators know them.
   *
   * @param when time of the step in milliseconds since the epoch
   * @param who name of the client or watched folder
   * @param from network address or path of the author
   */
  record Review(long when, String who, String from, ReviewStep step) implements CatalogEntry {}

  /**
   * Create a version although changes need approval. Written only if all coordinators know
   * proposals.
   *
   * @param activate the new version; its author is the client that permits it
   * @param proposal approved proposal; 0 in an emergency
   * @param comment comment of the approver; can be empty
   */
  record ActivateApproved(Activate activate, long proposal, String comment)
      implements CatalogEntry {}
}
