package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.ItemDifference;
import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.verticle.refusal.RefusedException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Compares versions of the catalog. Thread-safe. Its methods block. */
record VersionDifferences(CatalogService catalog) {

  /** A page ends early when the contents of its items have more characters than this. */
  private static final int PAGE_CHARS_MAX = 4 << 20;

  /**
   * A request for a page of differences.
   *
   * @param from the first version; 0 is the empty catalog. Empty: the version before {@code to}
   * @param to the second version. Empty: the active one
   * @param after the last item of the page before; null for the first page
   * @param limit maximum number of items
   */
  record Query(OptionalLong from, OptionalLong to, @Nullable ItemKey after, int limit) {}

  /**
   * A page of differences.
   *
   * @param counts numbers of differences on all pages
   * @param more whether another page follows
   */
  record Page(
      long from, long to, Map<ChangeType, Long> counts, List<ItemDifference> items, boolean more) {}

  /** Compares two versions. Throws a {@link RefusedException} if one of them is not stored. */
  Page compare(Query query) {
    CatalogQueries queries = catalog.queries();
    long to = stored(queries, query.to().orElse(queries.catalogVersion()));
    long from = stored(queries, query.from().orElse(Math.max(0, to - 1)));
    PageWriter page = new PageWriter(query);
    queries.eachDifference(from, to, page::add);
    return new Page(from, to, page.counts, page.items, page.more);
  }

  private static long stored(CatalogQueries queries, long version) {
    if (version == 0 || queries.version(version).isPresent()) {
      return version;
    }
    String kept =
        queries.versions().isEmpty()
            ? "there are no versions yet"
            : "%d to %d are stored"
                .formatted(queries.versions().getFirst().version(), queries.catalogVersion());
    throw new RefusedException(
        ProblemCode.VERSION_NOT_FOUND.problem(
            "there is no catalog version %d; %s".formatted(version, kept)));
  }

  /** Counts all differences, and keeps those of one page. */
  private static final class PageWriter {

    private final Query query;
    private final Map<ChangeType, Long> counts = new EnumMap<>(ChangeType.class);
    private final List<ItemDifference> items = new ArrayList<>();
    private long chars;
    private boolean more;

    PageWriter(Query query) {
      this.query = query;
    }

    void add(ItemDifference difference) {
      counts.merge(difference.type(), 1L, Long::sum);
      ItemKey after = query.after();
      if (after != null && difference.key().compareTo(after) <= 0) {
        return;
      }
      more = items.size() == query.limit() || chars > PAGE_CHARS_MAX;
      if (!more) {
        items.add(difference);
        chars += length(difference.before()) + length(difference.after());
      }
    }

    private static long length(Optional<CatalogItem> item) {
      return item.map(it -> it.content().length()).orElse(0);
    }
  }
}
