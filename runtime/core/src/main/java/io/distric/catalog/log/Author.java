package io.distric.catalog.log;

/**
 * The author of a catalog change, for its audit record.
 *
 * @param who name of an API key or of a folder
 * @param from network address or path
 * @param comment reason for a change of items, in one line; can be empty
 */
public record Author(String who, String from, String comment) {

  /** An author who gives no reason. */
  public Author(String who, String from) {
    this(who, from, "");
  }
}
