package io.distric.client;

import org.jspecify.annotations.Nullable;

/** Options for a change of the catalog. Immutable: each option returns a copy. */
public final class ChangeOptions {

  /** Applies the change without a condition. */
  public static final ChangeOptions NONE = new ChangeOptions(false, Parameters.NONE, null, false);

  private final boolean dryRun;
  private final Parameters headers;
  private final @Nullable String comment;
  private final boolean acceptsEffects;

  private ChangeOptions(
      boolean dryRun, Parameters headers, @Nullable String comment, boolean acceptsEffects) {
    this.dryRun = dryRun;
    this.headers = headers;
    this.comment = comment;
    this.acceptsEffects = acceptsEffects;
  }

  /** Sets whether the change is only checked and described. */
  public ChangeOptions dryRun(boolean dryRun) {
    return new ChangeOptions(dryRun, headers, comment, acceptsEffects);
  }

  /**
   * Refuses the change with a conflict if somebody else has made one meanwhile.
   *
   * @param version the version of the item; for bundles and rollbacks, that of the catalog
   */
  public ChangeOptions ifVersion(long version) {
    return new ChangeOptions(
        dryRun, headers.with("If-Match", "\"" + version + "\""), comment, acceptsEffects);
  }

  /** Lets {@link CatalogItems#put} create an item, and never replace one. */
  public ChangeOptions ifAbsent() {
    return new ChangeOptions(dryRun, headers.with("If-None-Match", "*"), comment, acceptsEffects);
  }

  /** Gives a reason of up to 500 characters, for the approver and the audit log. Null: none. */
  public ChangeOptions comment(@Nullable String comment) {
    return new ChangeOptions(dryRun, headers, comment, acceptsEffects);
  }

  /**
   * Sets whether the change is made although it strands, loses or doubles running work. Otherwise
   * such a change, and its dry run, are refused with {@code DC-3009}.
   */
  public ChangeOptions acceptEffects(boolean accepted) {
    return new ChangeOptions(dryRun, headers, comment, accepted);
  }

  Request addTo(Request request) {
    request
        .headers(headers)
        .query("comment", comment)
        .query("accept_effects", acceptsEffects ? true : null);
    return dryRun ? request.query("dry_run", true).withoutEffect() : request;
  }
}
