package io.distric.catalog.log;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.log.Manifest.Chunk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates the {@link Chunk}s in which a new version stores its items. Those without changes are
 * reused.
 */
public final class ChunkEditor {

  private final CatalogItems base;
  private final int chunkBytes;
  private final Map<String, Blob> blobs = new LinkedHashMap<>();
  private final List<Chunk> chunks = new ArrayList<>();

  public ChunkEditor(CatalogItems base, int chunkBytes) {
    this.base = base;
    this.chunkBytes = chunkBytes;
  }

  /**
   * Returns the blobs of the new version. The manifest comes last.
   *
   * @param edits changed items by key; empty for deleted ones
   * @param notes new {@link ItemNotes}; empty if they stay unchanged
   * @param upgraded whether the new version has engine level 13
   */
  public Edited edit(
      SortedMap<ItemKey, Optional<CatalogItem>> edits, Optional<Blob> notes, boolean upgraded) {
    List<Chunk> old = base.manifest().chunks();
    if (old.isEmpty()) {
      split(edits.values().stream().flatMap(Optional::stream).toList());
    }
    Map<Integer, SortedMap<ItemKey, Optional<CatalogItem>>> byChunk = new LinkedHashMap<>();
    edits.forEach(
        (key, edit) ->
            byChunk
                .computeIfAbsent(base.manifest().position(key), _ -> new TreeMap<>())
                .put(key, edit));
    for (int i = 0; i < old.size(); i++) {
      SortedMap<ItemKey, Optional<CatalogItem>> changed = byChunk.get(i);
      if (changed == null) {
        chunks.add(old.get(i));
      } else if (old.get(i).isLarge()) {
        editAround(old.get(i), changed);
      } else {
        split(merged(old.get(i), changed));
      }
    }
    notes.ifPresent(blob -> blobs.put(blob.hash(), blob));
    Manifest manifest =
        new Manifest(chunks, notes.map(Blob::hash).orElse(base.manifest().notes()), upgraded);
    Blob root = manifest.encode();
    blobs.put(root.hash(), root);
    return new Edited(manifest, root.hash(), blobs.values());
  }

  /** Edits a large item or its neighbours, without reading its old content. */
  private void editAround(Chunk large, SortedMap<ItemKey, Optional<CatalogItem>> edits) {
    split(edits.headMap(large.first()).values().stream().flatMap(Optional::stream).toList());
    if (!edits.containsKey(large.first())) {
      chunks.add(large);
    }
    split(edits.tailMap(large.first()).values().stream().flatMap(Optional::stream).toList());
  }

  private Collection<CatalogItem> merged(
      Chunk chunk, SortedMap<ItemKey, Optional<CatalogItem>> edits) {
    SortedMap<ItemKey, CatalogItem> items = new TreeMap<>();
    base.items(chunk).forEach(item -> items.put(item.key(), item));
    edits.forEach(
        (key, edit) -> edit.ifPresentOrElse(item -> items.put(key, item), () -> items.remove(key)));
    return items.values();
  }

  /** Divides items into chunks of about the configured size, if they exceed twice this size. */
  private void split(Collection<CatalogItem> items) {
    long total = items.stream().mapToLong(ChunkEditor::size).sum();
    int wanted = total <= 2L * chunkBytes ? Integer.MAX_VALUE : chunkBytes;
    List<CatalogItem> run = new ArrayList<>();
    int bytes = 0;
    for (CatalogItem item : items) {
      if (LargeItems.isLarge(item)) {
        close(run, bytes);
        bytes = 0;
        addLarge(item);
        continue;
      }
      run.add(item);
      bytes += size(item);
      if (bytes >= wanted) {
        close(run, bytes);
        bytes = 0;
      }
    }
    close(run, bytes);
  }

  private void close(List<CatalogItem> run, int bytes) {
    if (!run.isEmpty()) {
      Blob blob = ChunkCodec.encode(run);
      blobs.put(blob.hash(), blob);
      chunks.add(new Chunk(blob.hash(), run.getFirst().key(), run.size(), bytes, List.of()));
      run.clear();
    }
  }

  private void addLarge(CatalogItem item) {
    List<Blob> parts = LargeItems.split(item.content());
    parts.forEach(part -> blobs.put(part.hash(), part));
    List<String> hashes = parts.stream().map(Blob::hash).toList();
    // The hash of a chunk has to depend on the content of its items.
    Blob blob = ChunkCodec.encode(List.of(item.with(String.join(",", hashes))));
    blobs.put(blob.hash(), blob);
    chunks.add(new Chunk(blob.hash(), item.key(), 1, size(item), hashes));
  }

  private static int size(CatalogItem item) {
    return item.content().length() + item.key().id().length();
  }

  /**
   * A new version that was not written to the log yet.
   *
   * @param manifest manifest of the version
   * @param root hash of the manifest
   * @param blobs new blobs, and perhaps some that the previous version has too
   */
  public record Edited(Manifest manifest, String root, Collection<Blob> blobs) {}
}
