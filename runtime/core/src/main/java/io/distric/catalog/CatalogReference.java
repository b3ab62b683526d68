package io.distric.catalog;

import java.util.concurrent.atomic.AtomicLong;

/** Holds the active catalog of this node. Thread-safe. */
public final class CatalogReference {

  private volatile ActiveCatalog active;
  private volatile boolean loaded;

  /** The first version with which this node can evaluate messages. */
  private final AtomicLong firstUsable = new AtomicLong(Long.MAX_VALUE);

  public CatalogReference(ActiveCatalog first) {
    this.active = first;
  }

  public ActiveCatalog get() {
    return active;
  }

  /**
   * Returns false until this node has read the stored catalog for the first time. Before that, it
   * must not evaluate messages, because it has no rules.
   */
  public boolean isLoaded() {
    return loaded;
  }

  /**
   * Returns true until the first rules are active, or the watched folder of this node has turned
   * out to have none. Until then, a message that no rule matches may only have come too early.
   */
  public boolean awaitsRules() {
    return active.version() < firstUsable.get();
  }

  /** Ends the wait for the first rules as soon as a version is active. */
  void setUsableFrom(long version) {
    firstUsable.accumulateAndGet(version, Math::min);
  }

  void set(ActiveCatalog next) {
    active = next;
  }

  /** Notes that the active catalog is the stored one, which can be empty. */
  void setLoaded() {
    loaded = true;
  }
}
