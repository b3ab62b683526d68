package io.distric.verticle.cli.client;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditRecord;
import io.distric.api.ProblemCode;
import io.distric.cause.ReleasedTexts;
import io.distric.client.model.AuditEntry;
import io.distric.verticle.cli.session.CliException;
import org.jspecify.annotations.Nullable;

/**
 * Checks the hashes of audit records, from the oldest to the newest. Only the older changes can
 * have gaps between them, so a gap needs a full log of newer records after it.
 */
final class AuditChain {

  private final @Nullable String known;
  private final boolean export;
  private @Nullable AuditRecord last;
  private @Nullable AuditRecord afterGap;
  private long first;
  private long older;
  private String warning = "";
  private long sinceGap;
  private boolean found;
  private boolean hasAction;
  private boolean hasForeignAction;
  private boolean hasNamespaces;

  /** Number of the first record after a gap that follows an action; 0: none. */
  private long afterDroppedActions;

  /**
   * Creates a check.
   *
   * @param known a hash that must be among those after the last gap
   * @param export whether the records are from a file. A log can drop actions while it is read
   */
  AuditChain(@Nullable String known, boolean export) {
    this.known = known;
    this.export = export;
  }

  void add(AuditEntry entry) throws CliException {
    AuditRecord record = record(entry);
    boolean linked = last != null && record.previous().equals(last.hash());
    boolean gap = last != null && !linked && record.number() > last.number() + 1;
    if (!record.isIntact() || !showsOnly(record, entry) || (last != null && !linked && !gap)) {
      throw changed(record);
    }
    if (gap && export && hasForeignAction) {
      throw incomplete(record.number());
    }
    if (gap && export && hasAction && afterDroppedActions == 0) {
      afterDroppedActions = record.number();
    }
    if (export && last == null && record.number() > 1 && !record.previous().equals(known)) {
      warning =
          ("Warning: the file begins with record %d. The earlier records were not exported, or were"
               + " removed from the file. To continue an earlier export, pass its newest hash with"
               + " --known.\n")
              .formatted(record.number());
    }
    boolean action = record.kind() == AuditRecord.Kind.ACTION;
    hasAction |= action;
    hasForeignAction |= action && record.isOfNamespace();
    hasNamespaces |= record.isOfNamespace() || ReleasedTexts.createsNamespace(record.what());
    if (!linked) {
      afterGap = gap ? record : null;
      first = record.number();
      older += sinceGap;
      sinceGap = 0;
      found = record.previous().equals(known);
    }
    sinceGap++;
    found |= record.hash().equals(known);
    last = record;
  }

  /** Returns a sentence about the records, or throws if some are missing. */
  String result() throws CliException {
    // The older changes include actions only in a cluster with namespaces.
    if (afterDroppedActions > 0 && !hasNamespaces) {
      throw incomplete(afterDroppedActions);
    }
    if (afterGap != null && sinceGap < AccessState.AUDIT_MAX) {
      throw changed(afterGap);
    }
    if (known != null && !found) {
      throw CliException.of(
          ProblemCode.AUDIT_CHANGED,
          ("the newest records of the audit log do not have the hash %s. If --known is correct, the"
                  + " record was replaced, or it has expired: compare"
                  + " the log with an export or a backup")
              .formatted(known));
    }
    if (last == null) {
      return "The audit log is empty.";
    }
    return "%s%sRecords %d to %d are intact. Newest hash: %s"
        .formatted(
            warning,
            older == 0 ? "" : "Older changes that fit their hashes: " + older + ". ",
            first,
            last.number(),
            last.hash());
  }

  private static CliException incomplete(long number) {
    return CliException.of(
        ProblemCode.AUDIT_CHANGED,
        ("the export lacks records before record %d. They were removed from the file, or the log"
                + " had dropped them before they were exported")
            .formatted(number));
  }

  private static CliException changed(AuditRecord record) {
    return CliException.of(
        ProblemCode.AUDIT_CHANGED,
        ("the audit log was changed at or before record %d ('%s' by '%s'); compare the log with a"
                + " backup")
            .formatted(record.number(), record.what(), record.who()));
  }

  private static AuditRecord record(AuditEntry entry) {
    return new AuditRecord(
        entry.number(),
        entry.catalogVersion(),
        entry.root(),
        entry.createdAt().toEpochMilli(),
        entry.who(),
        entry.sealedWhat(),
        entry.from(),
        entry.previousHash(),
        entry.hash(),
        new AuditDetails(
            entry.detailsSalt().orElse(""), entry.details().or(entry::sealedText).orElse("")));
  }

  /** The hash covers neither the shown text nor the name of the field with the erasable values. */
  private static boolean showsOnly(AuditRecord record, AuditEntry entry) {
    return entry.what().equals(record.shown())
        && (record.hasFreeText() ? entry.details() : entry.sealedText()).isEmpty();
  }
}
