package io.distric.catalog.log;

import io.distric.access.Sha256;

/** A part of a stored catalog, identified by the hash of its content. */
public record Blob(String hash, byte[] bytes) {

  /** Advice for error messages about damaged catalog data. */
  static final String REPAIR =
      "; restore a backup of the data folder. If the cluster has other coordinators, keep the old"
          + " folder, and start this node with an empty one instead: it copies the data from them";

  /** Calculates the hash of the content. */
  public Blob(byte[] bytes) {
    this(Sha256.hex(bytes), bytes);
  }
}
