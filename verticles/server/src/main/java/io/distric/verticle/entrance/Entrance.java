package io.distric.verticle.entrance;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;

/** Handles the requests of one namespace at one server. Confined to the server's event loop. */
@FunctionalInterface
public interface Entrance extends Handler<HttpServerRequest> {

  /** Refuses new messages, and waits for the replies to accepted ones. */
  default Future<?> drain() {
    return Future.succeededFuture();
  }
}
