package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.ItemNotes;
import io.distric.dsl.meaning.Meaning;
import java.util.Optional;

/**
 * Says which meaning an item has after it is applied. An existing item keeps its own. A new one
 * gets today's. Confined to one thread.
 */
public record ItemMeanings(CatalogItems base, ItemNotes notes, InheritedMeaning inherited) {

  /** Returns the meanings for changes of the newest version. */
  public static ItemMeanings of(CatalogView view, InheritedMeaning inherited) {
    return new ItemMeanings(CatalogItems.current(view), ItemNotes.of(view), inherited);
  }

  public Meaning of(ItemKey key) {
    return toStore(key).orElse(inherited.of(key.kind()));
  }

  /** Returns the value for {@link CatalogItem#meaning}. */
  Optional<Meaning> toStore(ItemKey key) {
    if (inherited.of(key.kind()) == Meaning.CURRENT) {
      return Optional.empty();
    }
    boolean isNew = !notes.inherits(key);
    return base.find(key)
        .map(CatalogItem::meaning)
        .orElse(isNew ? Optional.of(Meaning.CURRENT) : Optional.empty());
  }
}
