package io.distric.verticle.catalog;

import io.distric.catalog.CatalogService;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.SupervisedGroup;
import io.distric.verticle.gateway.Confirmations;
import io.distric.verticle.gateway.PartitionGateway;
import java.util.concurrent.CompletableFuture;

/** Asks the leader of the catalog to confirm that this node is up to date. Thread-safe. */
public final class CatalogConfirmations {

  private final Confirmations confirmations;

  public CatalogConfirmations(CatalogService catalog, SupervisedGroup log) {
    this.confirmations =
        new Confirmations(
            () -> log.catchUp().thenRun(() -> requireActive(catalog)),
            PartitionGateway.CONFIRMATION_TIMEOUT);
  }

  /** The failure repeats the round, until the node has compiled the newest version. */
  private static void requireActive(CatalogService catalog) {
    if (!catalog.isActive()) {
      throw new ReplicaGroup.NotLeadingException("the newest catalog is not active yet");
    }
  }

  /**
   * Completes when all changes that were acknowledged before the call are active on this node.
   * Fails after a time-out. Callers share the future, and must not complete it.
   */
  public CompletableFuture<Void> confirm() {
    return confirmations.confirm();
  }
}
