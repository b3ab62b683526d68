package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.Origins;
import io.distric.dsl.ast.Comments;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares the files of a request with the stored items. The command {@code apply} sends files of
 * the rule language without comments, except for those that call a mistake intended.
 */
record CorrectedItems(DeclaredItems declared, ItemMeanings meanings, CatalogLanguage language) {

  /** Whether 2.2.0 has stored this text. Its {@code apply} sends no comment at all. */
  boolean addsOnlyIntentions(ItemKey key) {
    Declaration sent = sent(key);
    return sent instanceof Declaration.OfItem(var item)
        && !item.comments().isEmpty()
        && item.comments().at().equals(item.comments().intentions().at())
        && stored(key)
            .filter(old -> language.printsAlike(old, sent.withComments(_ -> Comments.NONE)))
            .isPresent();
  }

  /** Whether a watched folder has stored this text, which it does with all comments. */
  boolean lacksOnlyComments(ItemKey key) {
    Declaration sent = sent(key).withComments(Comments::intentions);
    return stored(key)
        .filter(old -> language.printsAlike(old.withComments(Comments::intentions), sent))
        .isPresent();
  }

  /** Returns the owner of new items: the watched folder, if it has all the others. */
  String ownerOfNewItems() {
    List<String> owners =
        declared.declarations().keySet().stream()
            .flatMap(key -> meanings.base().find(key).stream())
            .map(CatalogItem::origin)
            .distinct()
            .toList();
    return owners.size() == 1 ? owners.getFirst() : Origins.API;
  }

  private Declaration sent(ItemKey key) {
    return Objects.requireNonNull(declared.declarations().get(key));
  }

  /** Returns the stored form of an item. */
  Optional<Declaration> stored(ItemKey key) {
    return meanings
        .base()
        .find(key)
        .map(item -> DeclaredItems.reread(List.of(item), meanings.inherited(), language))
        .map(read -> read.declarations().get(key));
  }
}
