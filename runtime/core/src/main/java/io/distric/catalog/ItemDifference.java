package io.distric.catalog;

import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.DescriptorItem;
import io.distric.catalog.log.Manifest;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An item whose content or meaning differs between two catalog versions. Descriptor sets are
 * without their bytes.
 *
 * @param before the item in the first version; empty if it does not exist there
 * @param after the item in the second version; empty if it does not exist there
 */
public record ItemDifference(Optional<CatalogItem> before, Optional<CatalogItem> after) {

  public ItemKey key() {
    return before.or(() -> after).orElseThrow().key();
  }

  public ChangeType type() {
    if (before.isEmpty()) {
      return ChangeType.CREATED;
    }
    return after.isEmpty() ? ChangeType.DELETED : ChangeType.UPDATED;
  }

  /** Finds the differences in the order of their keys. Skips the chunks that both versions have. */
  static void each(CatalogView view, Manifest from, Manifest to, Consumer<ItemDifference> taker) {
    Iterator<CatalogItem> olds = new CatalogItems(view, from).notSharedWith(to);
    Iterator<CatalogItem> news = new CatalogItems(view, to).notSharedWith(from);
    Optional<CatalogItem> before = next(olds);
    Optional<CatalogItem> after = next(news);
    while (before.isPresent() || after.isPresent()) {
      int order = order(before, after);
      if (order != 0 || !before.orElseThrow().hasResultsOf(after.orElseThrow())) {
        taker.accept(
            new ItemDifference(
                order <= 0 ? before.map(DescriptorItem::brief) : Optional.empty(),
                order >= 0 ? after.map(DescriptorItem::brief) : Optional.empty()));
      }
      before = order <= 0 ? next(olds) : before;
      after = order >= 0 ? next(news) : after;
    }
  }

  private static Optional<CatalogItem> next(Iterator<CatalogItem> items) {
    return items.hasNext() ? Optional.of(items.next()) : Optional.empty();
  }

  /** Compares the keys. The end of a version comes after all its items. */
  private static int order(Optional<CatalogItem> before, Optional<CatalogItem> after) {
    if (before.isPresent() && after.isPresent()) {
      return before.get().key().compareTo(after.get().key());
    }
    return before.isPresent() ? -1 : 1;
  }
}
