package io.distric.erasure.copies;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditRecord;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the audit records with values of an erasure. */
public final class AuditErasure {

  /** The beginning of the record of a bulk action's request. */
  public static final String BULK_ACTION = "done: start bulk action ";

  private static final int NAMED_MAX = 20;

  private AuditErasure() {}

  /**
   * Returns the numbers of the records whose details have to be erased. The report names the
   * records whose hash covers such values, because they are older than the details.
   */
  public static List<Long> records(AccessState log, Mentions mentions, CopyReport report) {
    List<Long> numbers =
        log.auditWithArchive()
            .filter(it -> !it.details().isEmpty())
            .filter(
                it ->
                    mentions.hasInstance(it.what())
                        || mentions.inTextFrom(it.when()).isInJson(it.details().text()))
            .map(AuditRecord::number)
            .toList();
    report.count("audit_details", numbers.size());
    List<Long> older =
        log.auditWithArchive()
            .filter(it -> hasChainedValues(it.what(), mentions))
            .map(AuditRecord::number)
            .toList();
    if (!older.isEmpty()) {
      String named =
          older.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "));
      String more = older.size() > NAMED_MAX ? " and " + (older.size() - NAMED_MAX) + " more" : "";
      report.leave(
          "audit records from before the upgrade, whose hashes cover their values: %s%s"
              .formatted(named, more));
    }
    return numbers;
  }

  private static boolean hasChainedValues(String what, Mentions mentions) {
    boolean answer = what.startsWith(PendingAuditEntry.ANSWER);
    return (answer || what.startsWith(BULK_ACTION))
        && what.equals(AuditDetails.withoutSeal(what))
        && ((answer && mentions.hasInstance(what)) || mentions.isInJson(what));
  }
}
