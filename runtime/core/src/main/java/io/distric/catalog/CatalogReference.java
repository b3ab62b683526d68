package io.distric.catalog;

import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogVersion;
import io.distric.catalog.log.CatalogView;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Holds the active catalog of this node. Thread-safe. */
public final class CatalogReference {

  private volatile ActiveCatalog active;
  private volatile boolean loaded;
  private volatile BooleanSupplier behind = () -> false;

  /** The first version with which this node can evaluate messages. */
  private final AtomicLong firstUsable = new AtomicLong(Long.MAX_VALUE);

  /** Owner of the items of this node's watched folder; empty if it has none. */
  private final String folderOrigin;

  /** Start of this node, in milliseconds since the epoch. */
  private final long startedAt;

  public CatalogReference(ActiveCatalog first) {
    this(first, "", 0);
  }

  CatalogReference(ActiveCatalog first, String folderOrigin, long startedAt) {
    this.active = first;
    this.folderOrigin = folderOrigin;
    this.startedAt = startedAt;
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
   * Returns whether this node knows that the active catalog may not be the newest one: it is still
   * loading a version, has no leader, or lacks entries of the log.
   */
  public boolean isBehind() {
    return behind.getAsBoolean();
  }

  /** Sets the source of {@link #isBehind}. */
  public void setBehind(BooleanSupplier test) {
    behind = test;
  }

  /**
   * Returns true until the watched folder of this node has been applied, or without a folder, until
   * the first rules are active. Rules from before the start of the node always count. Until then, a
   * message that no rule matches may only have come too early.
   */
  public boolean awaitsRules() {
    return active.version() < firstUsable.get();
  }

  /** Returns whether this node has a watched folder, so that only this can end its wait. */
  public boolean hasFolder() {
    return !folderOrigin.isEmpty();
  }

  /** Ends the wait if the stored catalog has what this node waits for. */
  void findUsable(CatalogView view) {
    if (firstUsable.get() < Long.MAX_VALUE) {
      return;
    }
    for (CatalogVersion version : view.versions()) {
      // A restart with a refused folder must not stop rules that were in use before it.
      boolean hasRules = version.rules() > 0 && (!hasFolder() || version.when() < startedAt);
      if (hasRules || hasFolder() && version.who().equals(folderOrigin)) {
        setUsableFrom(version.version());
        return;
      }
    }
    // The versions that the folder has created may be too old to be stored.
    if (hasFolder() && CatalogItems.current(view).hasOrigin(folderOrigin)) {
      setUsableFrom(view.current());
    }
  }

  /** Ends the wait for the first rules as soon as a version is active. */
  public void setUsableFrom(long version) {
    firstUsable.accumulateAndGet(version, Math::min);
  }

  void set(ActiveCatalog next) {
    active = next;
  }

  /** Notes that the active catalog is the stored one, which can be empty. */
  public void setLoaded() {
    loaded = true;
  }
}
