package io.distric.catalog.item;

import io.distric.dsl.meaning.Meaning;
import java.util.Optional;

/**
 * A stored item of the catalog.
 *
 * @param version version of the item; starts at 1 and increases with each change of the content
 * @param origin owner: {@link Origins#API} or a folder
 * @param createdAt milliseconds since the epoch
 * @param updatedAt milliseconds since the epoch
 * @param content canonical JSON
 * @param timedAt for a schedule, the last change of its cron expression or zone; else {@code
 *     updatedAt}
 * @param meaning empty if the item has the {@link InheritedMeaning}
 */
public record CatalogItem(
    ItemKey key,
    long version,
    String origin,
    long createdAt,
    long updatedAt,
    String content,
    long timedAt,
    Optional<Meaning> meaning) {
  /** Creates an item whose last change is also that of its planned times. */
  public CatalogItem(
      ItemKey key, long version, String origin, long createdAt, long updatedAt, String content) {
    this(key, version, origin, createdAt, updatedAt, content, updatedAt, Optional.empty());
  }

  /** Returns the item with another {@link #timedAt}. */
  public CatalogItem timedAt(long time) {
    return new CatalogItem(key, version, origin, createdAt, updatedAt, content, time, meaning);
  }

  /** Returns the item with another content. */
  public CatalogItem with(String other) {
    return new CatalogItem(key, version, origin, createdAt, updatedAt, other, timedAt, meaning);
  }

  /** Returns the item with another {@link #meaning}. */
  public CatalogItem with(Optional<Meaning> other) {
    return new CatalogItem(key, version, origin, createdAt, updatedAt, content, timedAt, other);
  }

  /** Whether another version of the item has the same content and the same meaning. */
  public boolean hasResultsOf(CatalogItem other) {
    return content.equals(other.content) && meaning.equals(other.meaning);
  }
}
