package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport;
import io.distric.verticle.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Carries the requests of HTTP tasks with the client of Vert.x, on one event loop. Thread-safe. */
public final class VertxTransport implements HttpTransport, AutoCloseable {

  private final Context context;
  private final ConnectionPools pools;

  public VertxTransport(Vertx vertx) {
    context = Contexts.create(vertx);
    pools = new ConnectionPools(context);
  }

  @Override
  public CompletableFuture<Response> send(CompletableFuture<Route> route, Request request) {
    Exchange exchange = new Exchange(context, pools, request);
    try {
      context.runOnContext(_ -> exchange.start(route));
      return exchange.result();
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new Failure(Reason.UNREACHABLE, "the worker stops"));
    }
  }

  /** Begins to close all connections. Their requests fail. */
  @Override
  public void close() {
    if (!Contexts.isClosing(context.owner())) {
      context.runOnContext(_ -> pools.close());
    }
  }
}
