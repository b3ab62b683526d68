package io.distric.catalog.change;

import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.change.CatalogOutcome.ItemChange;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.ItemNotes;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The items that a change creates, updates and deletes, with their new versions. Also keeps the
 * {@link ItemNotes} up to date. Used once.
 */
final class ItemEdits {

  private static final Value EITHER = new Value.Text(Schedule.EITHER);

  private final CatalogItems base;
  private final ItemNotes notes;
  private final ItemMeanings meanings;
  private final long now;
  private final SortedMap<ItemKey, Optional<CatalogItem>> edits = new TreeMap<>();
  private final List<ItemChange> changes = new ArrayList<>();
  private final Map<ItemKind, Meaning> deletedMeanings = new EnumMap<>(ItemKind.class);

  ItemEdits(ItemMeanings meanings, long now) {
    this.base = meanings.base();
    this.notes = meanings.notes();
    this.meanings = meanings;
    this.now = now;
  }

  /** Stores an item, unless it already has this content. */
  void store(ItemKey key, String origin, String content) {
    Optional<CatalogItem> existing = base.find(key);
    if (existing.isEmpty() || !existing.get().content().equals(content)) {
      long created = existing.map(CatalogItem::createdAt).orElse(now);
      put(
          new CatalogItem(key, 0, origin, created, 0, content).with(meanings.toStore(key)),
          existing);
    }
  }

  /** Gives an item a new version with the same content, unless the change has edited it. */
  void renew(ItemKey key) {
    if (!edits.containsKey(key)) {
      base.find(key).ifPresent(this::replace);
    }
  }

  /** Stores an existing item as a new version. */
  void replace(CatalogItem item) {
    put(item, base.find(item.key()));
  }

  /** Restores an item of an earlier catalog version. */
  void restore(CatalogItem old) {
    Optional<CatalogItem> existing = base.find(old.key());
    if (existing.isEmpty() || !existing.get().hasResultsOf(old)) {
      put(old, existing);
      notes.rolledBack(old.key(), existing, Optional.of(old));
    }
  }

  /**
   * Applies a proposal.
   *
   * @param rollback whether it restores items of an earlier catalog version
   */
  void apply(ProposedEdits proposed, boolean rollback) {
    for (ProposedEdits.Edit edit : proposed.edits()) {
      ItemKey key = edit.key();
      Optional<CatalogItem> existing = base.find(key);
      if (edit.item().isPresent()) {
        put(edit.item().get(), existing);
      } else {
        existing.ifPresent(this::remove);
      }
      if (rollback) {
        notes.rolledBack(key, existing, edit.item());
      } else {
        // If an earlier rollback protects the item from its folder, the protection ends.
        edit.item().or(() -> existing).ifPresent(item -> notes.release(key, item.origin()));
      }
    }
  }

  /** Gives an item its version and its times. In a proposal, a new item has the time 0. */
  private void put(CatalogItem draft, Optional<CatalogItem> existing) {
    ItemKey key = draft.key();
    String content = draft.content();
    long created = draft.createdAt() == 0 ? now : draft.createdAt();
    long version = existing.map(item -> item.version() + 1).orElse(notes.firstVersion(key));
    notes.created(key);
    long timedAt =
        existing.filter(old -> hasSameTimes(old, content)).map(CatalogItem::timedAt).orElse(now);
    edits.put(
        key,
        Optional.of(
            new CatalogItem(
                key, version, draft.origin(), created, now, content, timedAt, draft.meaning())));
    changes.add(
        new ItemChange(key, existing.isEmpty() ? ChangeType.CREATED : ChangeType.UPDATED, version));
  }

  /** A schedule keeps its missed times as long as its planned times are the same. */
  private static boolean hasSameTimes(CatalogItem old, String content) {
    return old.key().kind() == ItemKind.SCHEDULE
        && Json.trusted(old.content().getBytes(StandardCharsets.UTF_8))
            instanceof Value.Fields(var before)
        && Json.trusted(content.getBytes(StandardCharsets.UTF_8)) instanceof Value.Fields(var after)
        && Stream.of("cron", "zone").allMatch(it -> Objects.equals(before.get(it), after.get(it)))
        && EITHER.equals(before.get(Schedule.DAYS)) == EITHER.equals(after.get(Schedule.DAYS));
  }

  void remove(CatalogItem item) {
    notes.deleted(item);
    if (meanings.inherited().of(item) != Meaning.CURRENT) {
      notes.deletedWithEarlierMeaning(item);
      deletedMeanings.put(item.key().kind(), meanings.inherited().of(item));
    }
    edits.put(item.key(), Optional.empty());
    changes.add(new ItemChange(item.key(), ChangeType.DELETED, item.version()));
  }

  /** Returns the earlier meanings of the deleted items. */
  Map<ItemKind, Meaning> deletedMeanings() {
    return deletedMeanings;
  }

  /** Whether the change creates an item, or gives it another content. */
  boolean changesContent(ItemKey key) {
    Optional<String> content = stored(key).map(CatalogItem::content);
    return content.isPresent() && !content.equals(base.find(key).map(CatalogItem::content));
  }

  /** Returns an item that the change creates or updates. */
  Optional<CatalogItem> stored(ItemKey key) {
    return edits.getOrDefault(key, Optional.empty());
  }

  boolean isEmpty() {
    return edits.isEmpty();
  }

  /** Returns the changed items by key. Deleted items are empty. */
  SortedMap<ItemKey, Optional<CatalogItem>> byKey() {
    return edits;
  }

  List<ItemChange> changes() {
    return changes;
  }
}
