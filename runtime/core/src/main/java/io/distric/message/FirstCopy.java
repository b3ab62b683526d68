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

  /** Returns whether the hash covers all values. */
  boolean isWhole() {
    return !isErased() && !PartialHash.isPartial(bodyHash);
  }

  /**
   * Returns whether rules have evaluated a message with the same id on a replica that lacked this
   * copy. Its hash then does not tell whether it is a repetition.
   */
  public boolean wasUnknownFor(long hash, long version) {
    return !PartialHash.areComparable(bodyHash, hash) && !isFromOtherRules(hash, version);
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
