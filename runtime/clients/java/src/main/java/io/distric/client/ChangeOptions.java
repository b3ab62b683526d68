package io.distric.client;

/** Options for a change of the catalog. Immutable: each option returns a copy. */
public final class ChangeOptions {

  /** Applies the change without a condition. */
  public static final ChangeOptions NONE = new ChangeOptions(false, Parameters.NONE);

  private final boolean dryRun;
  private final Parameters headers;

  private ChangeOptions(boolean dryRun, Parameters headers) {
    this.dryRun = dryRun;
    this.headers = headers;
  }

  /** Sets whether the change is only checked and described. */
  public ChangeOptions dryRun(boolean dryRun) {
    return new ChangeOptions(dryRun, headers);
  }

  /**
   * Refuses the change with a conflict if somebody else has made one meanwhile.
   *
   * @param version the version of the item; for bundles and rollbacks, that of the catalog
   */
  public ChangeOptions ifVersion(long version) {
    return new ChangeOptions(dryRun, headers.with("If-Match", "\"" + version + "\""));
  }

  /** Lets {@link CatalogItems#put} create an item, and never replace one. */
  public ChangeOptions ifAbsent() {
    return new ChangeOptions(dryRun, headers.with("If-None-Match", "*"));
  }

  Request addTo(Request request) {
    request.headers(headers);
    return dryRun ? request.query("dry_run", true).withoutEffect() : request;
  }
}
