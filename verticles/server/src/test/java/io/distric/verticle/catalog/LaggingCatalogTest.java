package io.distric.verticle.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.route.CatalogGate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the answers of a node that lacks changes of the catalog. */
final class LaggingCatalogTest implements CatalogGate.State {

  private static final String RULE =
      "{\"id\": \"late\", \"when\": \"a is present\", \"actions\": [{\"emit\": \"seen\"}]}";

  private volatile boolean started = true;

  /** Runs while the node waits for the leader. */
  private volatile Runnable catchUp = () -> {};

  @AutoClose
  private final CatalogServer server = new CatalogServer(Map.of(), new CatalogGate(this));

  @Override
  public boolean hasCaughtUp() {
    return started;
  }

  @Override
  public boolean isLoaded() {
    return started;
  }

  @Override
  public long version() {
    return server.service.reference().get().version();
  }

  @Override
  public CompletableFuture<Void> confirm() {
    return CompletableFuture.runAsync(catchUp);
  }

  @Test
  void shouldFindAnItemThatArrivesWithTheConfirmation() {
    // given
    assertEquals(404, server.get("/rules/late").status());
    catchUp = () -> server.send("POST", "/rules", "application/json", RULE);

    // when
    int status = server.get("/rules/late").status();

    // then
    assertEquals(200, status);
  }

  @Test
  void shouldListNothingWhileTheNodeStarts() {
    // given
    started = false;

    // when
    List<Integer> statuses =
        List.of("/rules", "/catalog/versions", "/tables", "/endpoints", "/tokens").stream()
            .map(path -> server.get(path).status())
            .distinct()
            .toList();

    // then
    assertEquals(List.of(503), statuses);
  }
}
