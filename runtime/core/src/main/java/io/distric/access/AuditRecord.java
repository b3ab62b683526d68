package io.distric.access;

import static io.distric.cause.ReleasedTexts.IN_NAMESPACE;
import static io.distric.cause.ReleasedTexts.WITH_VERSION;

import io.distric.cause.ReleasedTexts;
import java.util.Locale;

/**
 * An entry of the audit log: a change that an author, operator or administrator made. It contains
 * the hash of the previous entry, so that changed or missing entries are detected.
 *
 * @param number position in the audit log, from 1
 * @param version catalog version that the change created; 0 if it did not change the catalog
 * @param root hash of the catalog's content; for a record that was copied from a namespace, the
 *     hash of the original; or empty
 * @param when time of the change in milliseconds since the epoch
 * @param who name of the client, or of a watched folder
 * @param what description of the change in one line
 * @param from network address of the client, or path of the watched folder
 * @param previous hash of the previous record; empty for the first
 * @param details values that can be erased; the hash covers only their seal in {@code what}
 */
public record AuditRecord(
    long number,
    long version,
    String root,
    long when,
    String who,
    String what,
    String from,
    String previous,
    String hash,
    AuditDetails details) {

  /** Creates a record without details. */
  public AuditRecord(
      long number,
      long version,
      String root,
      long when,
      String who,
      String what,
      String from,
      String previous,
      String hash) {
    this(number, version, root, when, who, what, from, previous, hash, AuditDetails.NONE);
  }

  /** Returns a copy with other details, and the same hash. */
  public AuditRecord with(AuditDetails others) {
    return new AuditRecord(number, version, root, when, who, what, from, previous, hash, others);
  }

  /** Returns whether {@code what} contains the seal of a free text. */
  public boolean hasFreeText() {
    return !details.isEmpty() && what.contains(details.placeholder());
  }

  /** Returns the description as clients see it: with the free text, until that is erased. */
  public String shown() {
    return details.isEmpty() ? what : what.replace(details.placeholder(), details.text());
  }

  /** The subject of a record. */
  public enum Kind {
    /** A version of the catalog, or a step in the approval of changes. */
    CATALOG,
    /** The creation or revocation of an access key, or the revocation of certificates. */
    KEYS,
    /** An action of an operator or administrator, or an answer to a wait. */
    ACTION;

    /** Returns the kind as clients see it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Returns the subject of the record. The hash covers it, because it follows from the first words,
   * which no client chooses. Replicas decide by it, so its result for a record must never change.
   */
  public Kind kind() {
    if (!isOfNamespace()) {
      return kind(version > 0, what);
    }
    int end = what.indexOf(": ");
    return kind(ReleasedTexts.hasCatalogVersion(what), what.substring(end + 2));
  }

  private static Kind kind(boolean hasVersion, String what) {
    if (hasVersion || ReleasedTexts.isReview(what)) {
      return Kind.CATALOG;
    }
    return ReleasedTexts.changesKeys(what) ? Kind.KEYS : Kind.ACTION;
  }

  /**
   * Describes a change in a namespace for the audit log of the cluster.
   *
   * @param version version of the namespace's catalog that the change created, or 0
   */
  public static String inNamespace(String name, long version, String what) {
    return IN_NAMESPACE + name + (version > 0 ? WITH_VERSION + version : "") + ": " + what;
  }

  /** Returns whether the record is in the log of the cluster, and about another namespace. */
  public boolean isOfNamespace() {
    return version == 0 && ReleasedTexts.isInNamespace(what);
  }

  /** Returns the namespace that the record names. Requires {@link #isOfNamespace}. */
  public String namespace() {
    int end = IN_NAMESPACE.length();
    while (what.charAt(end) != ':' && what.charAt(end) != ',') {
      end++;
    }
    return what.substring(IN_NAMESPACE.length(), end);
  }

  /** Returns whether the hash fits the other fields. The hash does not cover {@code number}. */
  public boolean isIntact() {
    return hash.equals(hash(previous, version, root, when, who, what, from))
        && (details.isEmpty() || what.endsWith(details.seal()) || hasFreeText());
  }

  /** Calculates the hash of a record. */
  public static String hash(
      String previous, long version, String root, long when, String who, String what, String from) {
    return Sha256.hex(
        String.join(
            "\n",
            previous,
            Long.toString(version),
            root,
            Long.toString(when),
            quoted(who),
            quoted(what),
            quoted(from)));
  }

  private static String quoted(String text) {
    return text.length() + ":" + text;
  }
}
