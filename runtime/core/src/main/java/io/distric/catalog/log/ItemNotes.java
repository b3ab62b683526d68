package io.distric.catalog.log;

import io.distric.access.Sha256;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.Origins;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.Deflater;

/**
 * Additional data of a catalog version: the last version numbers of deleted items, which are never
 * reused, and the items that a rollback protects from a watched folder. Stored in a separate blob.
 * Confined to one thread.
 */
public final class ItemNotes {

  /**
   * Maximum number of listed deleted items. Older ones are replaced by a common lower limit, {@link
   * #floor}.
   */
  private static final int DELETED_MAX = 10_000;

  private static final int HASH_CHARS = 16;

  private final SortedMap<ItemKey, Long> deleted = new TreeMap<>();
  private final SortedMap<ItemKey, Overruled> overruled = new TreeMap<>();

  /**
   * Deleted items of a watched folder that had an earlier meaning. A file can be missing for a
   * moment while it is replaced, so they get this meaning again.
   */
  private final SortedSet<ItemKey> inheriting = new TreeSet<>();

  /** Highest version number that an unlisted deleted item can have had. */
  private long floor;

  /** Whether there are changes that can wait for the next change of an item. */
  private boolean unsaved;

  /** Whether a protection has ended, which must be stored at once. */
  private boolean released;

  /**
   * Marks an item that a rollback restored although its folder declares something else.
   *
   * @param origin owner of the item
   * @param declared hash of the content in the folder; empty if the folder does not declare the
   *     item
   */
  private record Overruled(String origin, String declared) {}

  private ItemNotes(long floor) {
    this.floor = floor;
  }

  /** Returns the notes of the active version. */
  public static ItemNotes of(CatalogView view) {
    String hash = view.manifest().notes();
    if (!hash.isEmpty()) {
      return CompressedFields.read(view.blob(hash), "stored catalog data", ItemNotes::readFrom);
    }
    // An older release wrote this version without notes. No item has a higher version than the
    // catalog.
    ItemNotes notes = new ItemNotes(view.current());
    notes.unsaved = true;
    return notes;
  }

  /**
   * Returns the first version for a new item. It is higher than all versions of a deleted item with
   * the same key.
   */
  public long firstVersion(ItemKey key) {
    return deleted.getOrDefault(key, floor) + 1;
  }

  public void created(ItemKey key) {
    unsaved |= deleted.remove(key) != null;
    unsaved |= inheriting.remove(key);
  }

  public void deleted(CatalogItem item) {
    deleted.put(item.key(), item.version());
    if (deleted.size() > DELETED_MAX) {
      floor = Math.max(floor, Collections.max(deleted.values()));
      deleted.clear();
    }
    unsaved = true;
  }

  /** Records that an item with an earlier meaning is deleted. */
  public void deletedWithEarlierMeaning(CatalogItem item) {
    if (isOfFolder(item)) {
      inheriting.add(item.key());
    }
  }

  /** Whether a new item gets the meaning that it had before its deletion. */
  public boolean inherits(ItemKey key) {
    return inheriting.contains(key);
  }

  /** Gives today's meaning to all items that are created from now on. */
  public void endInheritance() {
    released |= !inheriting.isEmpty();
    inheriting.clear();
  }

  /** Records that a rollback replaced an item. Empty means that the item does not exist. */
  public void rolledBack(ItemKey key, Optional<CatalogItem> from, Optional<CatalogItem> to) {
    Optional<CatalogItem> owned =
        from.filter(ItemNotes::isOfFolder).or(() -> to.filter(ItemNotes::isOfFolder));
    if (owned.isEmpty()) {
      return;
    }
    Overruled known = overruled.get(key);
    // An item without protection has the content that its folder declares.
    String declared = known == null ? declared(from) : known.declared;
    if (declared.equals(declared(to))) {
      // The folder declares the restored content, so the item needs no protection.
      overruled.remove(key);
    } else {
      overruled.put(key, new Overruled(owned.get().origin(), declared));
    }
    unsaved = true;
  }

  /**
   * Whether a rollback protects an item because its content in the folder has not changed since.
   */
  public boolean isOverruled(ItemKey key, String origin, Optional<String> content) {
    Overruled known = overruled.get(key);
    return known != null
        && known.origin.equals(origin)
        && known.declared.equals(content.map(ItemNotes::hash).orElse(""));
  }

  /** Ends the protection of an item by a rollback. */
  public void release(ItemKey key, String origin) {
    Overruled known = overruled.get(key);
    if (known != null && known.origin.equals(origin)) {
      overruled.remove(key);
      released = true;
    }
  }

  /** Returns the items of a folder that a rollback protects. */
  public Iterable<ItemKey> overruled(String origin) {
    return overruled.entrySet().stream()
        .filter(entry -> entry.getValue().origin.equals(origin))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isOfFolder(CatalogItem item) {
    return !item.origin().equals(Origins.API);
  }

  private static String declared(Optional<CatalogItem> item) {
    return item.filter(ItemNotes::isOfFolder).map(it -> hash(it.content())).orElse("");
  }

  private static String hash(String content) {
    return Sha256.hex(content).substring(0, HASH_CHARS);
  }

  /**
   * Returns the notes if they must be stored.
   *
   * @param withItems whether items change as well
   */
  public Optional<Blob> toStore(boolean withItems) {
    return released || (withItems && unsaved) ? Optional.of(encode()) : Optional.empty();
  }

  private Blob encode() {
    return new Blob(
        CompressedFields.write(
            this, Deflater.DEFAULT_COMPRESSION, (out, notes) -> notes.writeTo(out)));
  }

  private void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(floor);
    out.writeInt(deleted.size());
    for (var entry : deleted.entrySet()) {
      FieldCodec.write(out, entry.getKey());
      out.writeLong(entry.getValue());
    }
    out.writeInt(overruled.size());
    for (var entry : overruled.entrySet()) {
      FieldCodec.write(out, entry.getKey());
      FieldCodec.write(out, entry.getValue().origin);
      FieldCodec.write(out, entry.getValue().declared);
    }
    if (!inheriting.isEmpty()) {
      out.writeBoolean(true);
      FieldCodec.writeAll(out, List.copyOf(inheriting), FieldCodec::write);
    }
  }

  private static ItemNotes readFrom(DataInputStream in) throws IOException {
    ItemNotes notes = new ItemNotes(in.readLong());
    for (int count = in.readInt(); count > 0; count--) {
      notes.deleted.put(FieldCodec.readKey(in), in.readLong());
    }
    for (int count = in.readInt(); count > 0; count--) {
      notes.overruled.put(
          FieldCodec.readKey(in), new Overruled(FieldCodec.read(in), FieldCodec.read(in)));
    }
    if (in.read() > 0) {
      notes.inheriting.addAll(FieldCodec.readAll(in, FieldCodec::readKey));
    }
    return notes;
  }
}
