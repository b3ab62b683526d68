package io.distric.catalog.change;

import io.distric.access.Proposal;
import io.distric.api.ProblemCode;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.Origins;
import io.distric.catalog.item.References;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.ast.Model;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Conditions for changes of items. Each method throws if its condition is not met. */
final class Preconditions {

  private Preconditions() {}

  /** The item has the expected version. */
  static void expect(ItemKey key, Optional<CatalogItem> existing, OptionalLong expected)
      throws RefusedException {
    if (expected.isEmpty()) {
      return;
    }
    long found = existing.map(CatalogItem::version).orElse(0L);
    if (expected.getAsLong() == CatalogChange.ANY_VERSION) {
      if (found == 0) {
        throw new RefusedException(
            ProblemCode.ITEM_CHANGED,
            ("%s does not exist, but the request has the header If-Match; omit the header to"
                    + " create it")
                .formatted(key));
      }
      return;
    }
    if (found != expected.getAsLong()) {
      String state =
          found == 0
              ? "does not exist; omit the header to create it"
              : "is at version " + found + "; read it again and repeat the change";
      throw new RefusedException(
          ProblemCode.ITEM_CHANGED,
          "the header If-Match requires version %d of %s, which %s"
              .formatted(expected.getAsLong(), key, state));
    }
  }

  /** The item does not exist. */
  static void missing(Optional<CatalogItem> existing) throws RefusedException {
    if (existing.isPresent()) {
      throw new RefusedException(
          ProblemCode.ITEM_EXISTS,
          "%s exists as version %d; use PUT without If-None-Match to replace it"
              .formatted(existing.get().key(), existing.get().version()));
    }
  }

  /** The catalog has the expected version. */
  static void expect(long current, OptionalLong expected) throws RefusedException {
    if (expected.isPresent()
        && expected.getAsLong() != CatalogChange.ANY_VERSION
        && expected.getAsLong() != current) {
      throw new RefusedException(
          ProblemCode.ITEM_CHANGED,
          ("the request expects catalog version %d, but version %d is active; read it and repeat"
                  + " the change")
              .formatted(expected.getAsLong(), current));
    }
  }

  /** No item of a proposal has changed since. */
  static void current(long proposal, List<ItemKey> outdated) throws RefusedException {
    if (!outdated.isEmpty()) {
      throw new RefusedException(
          ProblemCode.PROPOSAL_OUTDATED,
          ("%s%s changed after proposal %d was made, so nothing was applied; reject the proposal,"
                  + " and ask its author to send the change again")
              .formatted(outdated.getFirst(), more(outdated), proposal));
    }
  }

  /** Another version can have entries that the author of an upgrade has not seen. */
  static void sameVersion(Proposal upgrade, long current) throws RefusedException {
    if (upgrade.catalogVersion() != current) {
      throw new RefusedException(
          ProblemCode.PROPOSAL_OUTDATED,
          ("the catalog changed after proposal %d was made, so nothing was applied; reject the"
                  + " proposal, and ask its author to finish the upgrade again")
              .formatted(upgrade.id()));
    }
  }

  private static String more(List<ItemKey> keys) {
    return keys.size() == 1 ? "" : " and %d more".formatted(keys.size() - 1);
  }

  /** The item was created through the API. */
  static void owned(CatalogItem item) throws RefusedException {
    if (!item.origin().equals(Origins.API)) {
      throw new RefusedException(
          ProblemCode.ITEM_OWNED,
          "%s belongs to %s, and can be changed only there, not by the API"
              .formatted(item.key(), Origins.words(item.origin())));
    }
  }

  /** No other item refers to this one. */
  static void unused(ItemKey key, Model model) throws RefusedException {
    List<ItemKey> users = References.to(key, model);
    if (!users.isEmpty()) {
      throw new RefusedException(
          ProblemCode.ITEM_IN_USE,
          "%s is still in use; first change or delete %s%s"
              .formatted(key, users.getFirst(), more(users)));
    }
  }
}
