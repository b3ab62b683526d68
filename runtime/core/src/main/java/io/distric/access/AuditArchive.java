package io.distric.access;

import io.distric.access.AuditRecord.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The records that are older than the newest ones of the audit log. All stay in pages until they
 * expire. After that, the changes of the catalog and of keys stay until records of the same kind
 * push them out. The changes in other namespaces than {@code default} count as one further kind.
 * Immutable.
 *
 * @param open whether it takes records; false until all coordinators know the archive
 * @param records the changes that are older than the pages, the oldest first
 * @param retentionMillis age at which a page expires; 0 until all coordinators know pages
 * @param pages the oldest first; the newest records follow them without a gap
 */
public record AuditArchive(
    boolean open, List<AuditRecord> records, long retentionMillis, List<AuditPage> pages) {

  /** Maximum size of the pages without compression: about a million records. */
  static final long PAGE_BYTES_MAX = 256L << 20;

  /** Takes no records. */
  public static final AuditArchive CLOSED = new AuditArchive(false, List.of());

  /** Maximum number of records of a kind. A constant, because all replicas must behave the same. */
  static final int OF_KIND_MAX = 10_000;

  public AuditArchive {
    records = List.copyOf(records);
    pages = List.copyOf(pages);
  }

  /** Creates an archive without pages. */
  public AuditArchive(boolean open, List<AuditRecord> records) {
    this(open, records, 0, List.of());
  }

  /** Returns an open archive with other pages, or another retention. */
  public AuditArchive withPages(long retention, List<AuditPage> others) {
    return new AuditArchive(true, records, retention, others);
  }

  /** Returns the part of {@link #PAGE_BYTES_MAX} that is in use, from 0 to 1. */
  public double used() {
    return (double) pageBytes() / PAGE_BYTES_MAX;
  }

  private long pageBytes() {
    return pages.stream().mapToLong(AuditPage::bytes).sum();
  }

  /** Adds the page that follows the others. */
  AuditArchive with(AuditPage page) {
    return withPages(retentionMillis, Stream.concat(pages.stream(), Stream.of(page)).toList());
  }

  /** Removes the pages that have expired or exceed the limit, and keeps their changes. */
  AuditArchive retained(long now, boolean shared) {
    AuditArchive rest = this;
    long bytes = pageBytes();
    for (AuditPage page : pages) {
      if (bytes <= PAGE_BYTES_MAX && now - page.newest() < retentionMillis) {
        break;
      }
      bytes -= page.bytes();
      rest = rest.withPages(retentionMillis, rest.pages.subList(1, rest.pages.size()));
      for (AuditRecord record : page.records()) {
        rest = rest.with(record, shared);
      }
    }
    return rest;
  }

  /** Changes the records with some numbers. Rewrites only their pages. */
  AuditArchive changed(Set<Long> numbers, UnaryOperator<AuditRecord> change) {
    List<AuditPage> rewritten = new ArrayList<>(pages);
    rewritten.replaceAll(
        page ->
            numbers.stream().anyMatch(page::has)
                ? AuditPage.of(page.records().stream().map(change).toList())
                : page);
    return new AuditArchive(
        open, records.stream().map(change).toList(), retentionMillis, rewritten);
  }

  /**
   * Adds a record that is in no page, unless it is an action.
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
    return new AuditArchive(true, all, retentionMillis, pages);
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
