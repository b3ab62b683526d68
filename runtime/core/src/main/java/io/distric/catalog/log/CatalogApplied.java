package io.distric.catalog.log;

import io.distric.api.Problem;
import java.util.List;

/** The result of applying a {@link CatalogEntry}. */
public sealed interface CatalogApplied {

  /** The entry was applied. It creates no version. */
  record Stored() implements CatalogApplied {}

  /** The step of a review, or a change of keys or namespaces, was refused. */
  record Declined(Problem problem) implements CatalogApplied {}

  /**
   * The new version is active.
   *
   * @param version the version with its audit record
   */
  record Activated(CatalogVersion version) implements CatalogApplied {}

  /**
   * The change was rejected, because another one was applied first, or because approval was
   * switched on or off. It has to be planned again.
   */
  record Superseded() implements CatalogApplied {}

  /**
   * Some blobs of the version are missing and must be sent again.
   *
   * @param hashes hashes of the missing blobs
   */
  record BlobsMissing(List<String> hashes) implements CatalogApplied {}

  /**
   * The entry is not valid and was ignored.
   *
   * @param reason reason, for the log
   */
  record Unreadable(String reason) implements CatalogApplied {}
}
