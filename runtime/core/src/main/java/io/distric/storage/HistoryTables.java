package io.distric.storage;

import io.distric.config.Scope;

/** The names of the tables in a history database on a server. */
public final class HistoryTables {

  /** Beginning of the names of all tables and indexes in statements. */
  public static final String PREFIX = "distric_";

  /** With these, the longest name has 61 of the 63 characters that PostgreSQL allows. */
  private static final int NAME_CHARS_MAX = 20;

  private static final int ID_CHARS = 12;

  private HistoryTables() {}

  /**
   * Returns how the names of the tables of a namespace begin. A schema would need a further
   * privilege, and a setting of the session, which connection pools such as PgBouncer do not keep.
   */
  public static String prefix(Scope scope) {
    return scope.isDefault() ? PREFIX : prefix(scope.name(), scope.id());
  }

  /** Returns whether a prefix is that of a namespace with a name, and any id. */
  public static boolean isOfName(String prefix, String namespace) {
    int end = prefix.length() - 1;
    return end > ID_CHARS
        && prefix.equals(prefix(namespace, prefix.substring(end - ID_CHARS, end)));
  }

  /** Returns the prefix of a namespace other than {@code default}. */
  public static String prefix(String namespace, String namespaceId) {
    String name = namespace.replaceAll("[^a-z0-9]", "_");
    String id = namespaceId.replaceAll("[^a-z0-9]", "");
    return "%s%s_%s_"
        .formatted(
            PREFIX,
            name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)),
            id.substring(0, Math.min(id.length(), ID_CHARS)));
  }
}
