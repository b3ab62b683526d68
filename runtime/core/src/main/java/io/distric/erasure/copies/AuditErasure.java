package io.distric.erasure.copies;

import io.distric.access.AccessState;
import io.distric.access.AuditDetails;
import io.distric.access.AuditRecord;
import io.distric.cause.ReleasedTexts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the audit records with values of an erasure.
 *
 * @param bulkActions the ids of the bulk actions that concern the erased data
 */
public record AuditErasure(Mentions mentions, Set<String> bulkActions) {

  private static final int NAMED_MAX = 20;

  /** Maximum number of lookups in the history, which can be slow. */
  private static final int LOOKUPS_MAX = 200;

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

  /**
   * Names the records that keep their details, and whose instances are gone. Nothing tells whether
   * they belong to the erasure.
   *
   * @param ofBulkAction returns the instances of a bulk action, as far as they are known
   */
  public void nameUnlinked(
      AccessState log,
      Function<String, List<UUID>> ofBulkAction,
      StoredInstances stored,
      CopyReport report)
      throws IOException {
    List<String> named = new ArrayList<>();
    Map<List<UUID>, Boolean> linked = new HashMap<>();
    Iterator<AuditRecord> kept =
        log.auditWithArchive()
            .filter(it -> !it.details().isEmpty() && !hasErasedDetails(it))
            .iterator();
    while (kept.hasNext()) {
      AuditRecord record = kept.next();
      Optional<String> action = ReleasedTexts.startedBulkAction(record.what());
      List<UUID> ids =
          action.map(ofBulkAction).orElseGet(() -> Mentions.instancesIn(record.what()).toList());
      if (action.isEmpty() && ids.isEmpty()) {
        continue;
      }
      if (named.size() == NAMED_MAX || linked.size() == LOOKUPS_MAX) {
        named.add("possibly %d and later ones".formatted(record.number()));
        break;
      }
      if (!linked.containsKey(ids)) {
        linked.put(ids, stored.hasAny(ids));
      }
      if (Boolean.FALSE.equals(linked.get(ids))) {
        named.add(Long.toString(record.number()));
      }
    }
    if (!named.isEmpty()) {
      report.leave(
          "reasons, filters and payloads that can belong to anybody, because their instances have"
              + " expired or are unknown, in the audit records "
              + String.join(", ", named));
    }
  }

  private boolean hasErasedDetails(AuditRecord record) {
    if (record.details().isEmpty()) {
      return false;
    }
    Mentions sought = mentions.inTextFrom(record.when());
    String text = record.details().text();
    return mentions.hasInstance(record.what())
        || startsErasedAction(record.what())
        || ReleasedTexts.startedBulkAction(record.what())
            .filter(mentions::hasBulkAction)
            .isPresent()
        || (record.hasFreeText() ? sought.isIn(text) : sought.isInJson(text));
  }

  private boolean startsErasedAction(String what) {
    return ReleasedTexts.startedBulkAction(what).filter(bulkActions::contains).isPresent();
  }

  private boolean hasChainedValues(String what) {
    boolean answer = ReleasedTexts.isAnswer(what);
    return (answer || ReleasedTexts.startedBulkAction(what).isPresent())
        && what.equals(AuditDetails.withoutSeal(what))
        && ((answer && mentions.hasInstance(what))
            || startsErasedAction(what)
            || mentions.isInJson(what));
  }

  private boolean hasChainedText(AuditRecord record) {
    String text = ReleasedTexts.freeText(record.what()).orElse(null);
    return record.kind() == AuditRecord.Kind.ACTION
        && !record.isOfNamespace()
        && text != null
        && !AuditDetails.isPlaceholder(text)
        && (mentions.hasInstance(record.what()) || mentions.isIn(text));
  }
}
