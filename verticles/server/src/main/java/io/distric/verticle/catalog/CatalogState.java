package io.distric.verticle.catalog;

import io.distric.catalog.CatalogService;
import io.distric.replica.SupervisedGroup;
import io.distric.verticle.route.CatalogGate;
import java.util.concurrent.CompletableFuture;

/** Connects the {@link CatalogGate} with the catalog of this node. Thread-safe. */
public final class CatalogState implements CatalogGate.State {

  private final CatalogService catalog;
  private final CatalogConfirmations confirmations;

  public CatalogState(CatalogService catalog, SupervisedGroup log) {
    this.catalog = catalog;
    this.confirmations = new CatalogConfirmations(catalog, log);
  }

  @Override
  public boolean hasCaughtUp() {
    return catalog.hasCaughtUp();
  }

  @Override
  public boolean isLoaded() {
    return catalog.reference().isLoaded();
  }

  @Override
  public long version() {
    return catalog.reference().get().version();
  }

  @Override
  public CompletableFuture<Void> confirm() {
    return confirmations.confirm();
  }
}
