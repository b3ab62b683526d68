package io.distric.access;

import io.distric.access.AuditRecord.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The changes of the catalog and of keys that are older than the newest records of the audit log.
 * Only records of the same kind push them out. The changes in other namespaces than {@code default}
 * count as one further kind. Immutable.
 *
 * @param open whether it takes records; false until all coordinators know the archive
 * @param records oldest record first
 */
public record AuditArchive(boolean open, List<AuditRecord> records) {

  /** Takes no records. */
  public static final AuditArchive CLOSED = new AuditArchive(false, List.of());

  /** Maximum number of records of a kind. A constant, because all replicas must behave the same. */
  static final int OF_KIND_MAX = 10_000;

  public AuditArchive {
    records = List.copyOf(records);
  }

  /**
   * Adds a record that leaves the newest ones, unless it is an action.
   *
   * @param shared whether namespaces write to the log; then it also keeps the cluster's own
   *     actions, which a busy namespace would push out
   */
  AuditArchive with(AuditRecord record, boolean shared) {
    Kind kind = record.kind();
    boolean foreign = record.isOfNamespace();
    if (!open || (kind == Kind.ACTION && (foreign || !shared))) {
      return this;
    }
    List<AuditRecord> all = new ArrayList<>(records);
    all.add(record);
    List<AuditRecord> same =
        all.stream()
            .filter(each -> each.isOfNamespace() == foreign && (foreign || each.kind() == kind))
            .toList();
    if (same.size() > OF_KIND_MAX) {
      all.remove(foreign ? oldestOfBusiest(same) : same.getFirst());
    }
    return new AuditArchive(true, all);
  }

  /** Returns the oldest record of the namespace with the most records. */
  private static AuditRecord oldestOfBusiest(List<AuditRecord> records) {
    Map<String, List<AuditRecord>> byNamespace =
        records.stream()
            .collect(
                Collectors.groupingBy(AuditRecord::namespace, TreeMap::new, Collectors.toList()));
    return Collections.max(byNamespace.values(), Comparator.comparingInt(List::size)).getFirst();
  }
}
