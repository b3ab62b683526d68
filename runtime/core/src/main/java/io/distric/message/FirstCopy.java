package io.distric.message;

/**
 * An accepted message whose id a partition remembers.
 *
 * @param catalogVersion version of the rules that evaluated it
 */
public record FirstCopy(long bodyHash, long catalogVersion) {

  /** Returns whether an erasure has removed the hash. */
  public boolean isErased() {
    return bodyHash == 0;
  }

  /**
   * Returns whether a message with the same id counts as a repetition, because the rules have
   * changed which fields they remove. The two hashes then cover different fields.
   */
  public boolean isFromOtherRules(long hash, long version) {
    return version != catalogVersion
        && PartialHash.isPartial(bodyHash)
        && !PartialHash.areComparable(bodyHash, hash);
  }
}
