package io.distric.catalog.log;

/**
 * The author of a catalog change, for its audit record.
 *
 * @param who name of an API key or of a folder
 * @param from network address or path
 * @param comment reason for a change of items, in one line; can be empty
 * @param acceptsEffects whether the change may strand, lose or double running work
 */
public record Author(String who, String from, String comment, boolean acceptsEffects) {

  /** An author who gives no reason, and accepts no effects. */
  public Author(String who, String from) {
    this(who, from, "", false);
  }
}
