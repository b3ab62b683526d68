package io.distric.access;

import io.distric.access.AuditRecord.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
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

  /**
   * Removes the oldest page if it has expired or the pages exceed the limit, and keeps its changes.
   * Only one, so that a lower retention does not stall the thread that applies the log.
   */
  AuditArchive retained(long now, boolean shared) {
    if (pages.isEmpty()
        || (pageBytes() <= PAGE_BYTES_MAX && now - pages.getFirst().newest() < retentionMillis)) {
      return this;
    }
    return withPages(retentionMillis, pages.subList(1, pages.size()))
        .withAll(pages.getFirst().records(), shared);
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
    return withAll(List.of(record), shared);
  }

  private AuditArchive withAll(List<AuditRecord> added, boolean shared) {
    List<AuditRecord> taken =
        added.stream()
            .filter(each -> each.kind() != Kind.ACTION || (shared && !each.isOfNamespace()))
            .toList();
    if (!open || taken.isEmpty()) {
      return this;
    }
    List<AuditRecord> all = Stream.concat(records.stream(), taken.stream()).toList();
    BitSet kept = kept(all, records.size());
    return new AuditArchive(
        true, kept.stream().mapToObj(all::get).toList(), retentionMillis, pages);
  }

  /**
   * Returns the indexes of the records that stay. An added record above the limit pushes out the
   * oldest one of its kind, or of the namespace with the most records.
   */
  private static BitSet kept(List<AuditRecord> all, int firstAdded) {
    BitSet kept = new BitSet(all.size());
    Map<Kind, Deque<Integer>> byKind = new EnumMap<>(Kind.class);
    Map<String, Deque<Integer>> byNamespace = new TreeMap<>();
    int foreign = 0;
    for (int i = 0; i < all.size(); i++) {
      AuditRecord record = all.get(i);
      kept.set(i);
      if (record.isOfNamespace()) {
        byNamespace.computeIfAbsent(record.namespace(), _ -> new ArrayDeque<>()).add(i);
        foreign++;
        if (i >= firstAdded && foreign > OF_KIND_MAX) {
          Deque<Integer> busiest =
              Collections.max(byNamespace.values(), Comparator.comparingInt(Deque::size));
          kept.clear(busiest.removeFirst());
        }
      } else {
        Deque<Integer> same = byKind.computeIfAbsent(record.kind(), _ -> new ArrayDeque<>());
        same.add(i);
        if (i >= firstAdded && same.size() > OF_KIND_MAX) {
          kept.clear(same.removeFirst());
        }
      }
    }
    return kept;
  }
}
