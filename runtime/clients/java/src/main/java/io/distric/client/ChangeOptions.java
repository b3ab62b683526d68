package io.distric.client;

import org.jspecify.annotations.Nullable;

/** Options for a change of the catalog. Immutable: each option returns a copy. */
public final class ChangeOptions {

  /** Applies the change without a condition. */
  public static final ChangeOptions NONE = new ChangeOptions(false, Parameters.NONE, null);

  private final boolean dryRun;
  private final Parameters headers;
  private final @Nullable String comment;

  private ChangeOptions(boolean dryRun, Parameters headers, @Nullable String comment) {
    this.dryRun = dryRun;
    this.headers = headers;
    this.comment = comment;
  }

  /** Sets whether the change is only checked and described. */
  public ChangeOptions dryRun(boolean dryRun) {
    return new ChangeOptions(dryRun, headers, comment);
  }

  /**
   * Refuses the change with a conflict if somebody else has made one meanwhile.
   *
   * @param version the version of the item; for bundles and rollbacks, that of the catalog
   */
  public ChangeOptions ifVersion(long version) {
    return new ChangeOptions(dryRun, headers.with("If-Match", "\"" + version + "\""), comment);
  }

  /** Lets {@link CatalogItems#put} create an item, and never replace one. */
  public ChangeOptions ifAbsent() {
    return new ChangeOptions(dryRun, headers.with("If-None-Match", "*"), comment);
  }

  /** Gives a reason of up to 500 characters, for the approver and the audit log. Null: none. */
  public ChangeOptions comment(@Nullable String comment) {
    return new ChangeOptions(dryRun, headers, comment);
  }

  Request addTo(Request request) {
    request.headers(headers).query("comment", comment);
    return dryRun ? request.query("dry_run", true).withoutEffect() : request;
  }
}
