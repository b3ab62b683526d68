package io.distric.catalog.change;

import io.distric.api.ProblemCode;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.meaning.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects the items that a {@link CatalogChange.Adopt} gives today's meaning. */
final class Adoption {

  private Adoption() {}

  /** Returns the items with their new meaning. Leaves out those that have it already. */
  static List<CatalogItem> items(CatalogChange.Adopt adopt, ItemMeanings meanings)
      throws RefusedException {
    List<CatalogItem> items = new ArrayList<>();
    if (adopt.items().isEmpty()) {
      meanings.base().each(items::add);
    }
    for (ItemKey key : adopt.items()) {
      items.add(meanings.base().find(key).orElseThrow(() -> missing(key)));
    }
    return items.stream()
        .filter(item -> meanings.inherited().of(item) != Meaning.CURRENT)
        .map(item -> item.with(Optional.of(Meaning.CURRENT)))
        .toList();
  }

  private static RefusedException missing(ItemKey key) {
    return new RefusedException(
        ProblemCode.ITEM_NOT_FOUND, "there is no %s, so nothing was changed".formatted(key));
  }
}
