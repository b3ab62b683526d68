package io.distric.erasure.copies;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditRecord;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the audit records with values of an erasure.
 *
 * @param bulkActions the ids of the bulk actions that concern the erased data
 */
public record AuditErasure(Mentions mentions, Set<String> bulkActions) {

  /** The beginning of the record of a bulk action's request. */
  public static final String BULK_ACTION = "done: start bulk action ";

  private static final int NAMED_MAX = 20;
  private static final Pattern BULK_ID = Pattern.compile(BULK_ACTION + "(\\w+)");

  /** The parameters that were free texts in records without a seal. */
  private static final Pattern FREE_TEXT =
      Pattern.compile("(?<=\\(|, )(?:carry|reason) '(.+?)'(?:\\)(?:;|\\z)|, \\w+ ')");

  public AuditErasure {
    bulkActions = Set.copyOf(bulkActions);
  }

  /**
   * Returns the numbers of the records whose details have to be erased. The report names the
   * records whose hash covers such values, because they are older than their seals.
   */
  public List<Long> records(AccessState log, CopyReport report) {
    List<Long> numbers =
        log.auditWithArchive().filter(this::hasErasedDetails).map(AuditRecord::number).toList();
    report.count("audit_details", numbers.size());
    List<Long> older =
        log.auditWithArchive()
            .filter(it -> hasChainedValues(it.what()) || hasChainedText(it))
            .map(AuditRecord::number)
            .toList();
    if (!older.isEmpty()) {
      String named =
          older.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "));
      String more = older.size() > NAMED_MAX ? " and " + (older.size() - NAMED_MAX) + " more" : "";
      report.leave(
          ("audit records from before the upgrade, whose hashes cover their values, and any copies"
                  + " of them in the log of the cluster: %s%s")
              .formatted(named, more));
    }
    return numbers;
  }

  private boolean hasErasedDetails(AuditRecord record) {
    if (record.details().isEmpty()) {
      return false;
    }
    Mentions sought = mentions.inTextFrom(record.when());
    String text = record.details().text();
    return mentions.hasInstance(record.what())
        || startsErasedAction(record.what())
        || (record.hasFreeText() ? sought.isIn(text) : sought.isInJson(text));
  }

  private boolean startsErasedAction(String what) {
    Matcher id = BULK_ID.matcher(what);
    return id.lookingAt() && bulkActions.contains(id.group(1));
  }

  private boolean hasChainedValues(String what) {
    boolean answer = what.startsWith(PendingAuditEntry.ANSWER);
    return (answer || what.startsWith(BULK_ACTION))
        && what.equals(AuditDetails.withoutSeal(what))
        && ((answer && mentions.hasInstance(what))
            || startsErasedAction(what)
            || mentions.isInJson(what));
  }

  private boolean hasChainedText(AuditRecord record) {
    Matcher text = FREE_TEXT.matcher(record.what());
    return record.kind() == AuditRecord.Kind.ACTION
        && !record.isOfNamespace()
        && text.find()
        && !AuditDetails.isPlaceholder(text.group(1))
        && (mentions.hasInstance(record.what()) || mentions.isIn(text.group(1)));
  }
}
