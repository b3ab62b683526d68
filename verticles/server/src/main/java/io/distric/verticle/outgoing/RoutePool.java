package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The connections of one route. Confined to the context of the transport. */
final class RoutePool {

  private final HttpClientAgent client;
  private final HttpConnectOptions server;

  /** The connections with a free place. The most recently used one is the last. */
  private final SequencedSet<PooledConnection> free = new LinkedHashSet<>();

  /** Includes the connections that are being opened. */
  private int size;

  RoutePool(Vertx vertx, Route route) {
    server = RouteOptions.server(route);
    // Its own pool is unused. But without that pool's cleaner, closing it would cancel timer 0.
    client = vertx.createHttpClient(RouteOptions.client(route));
  }

  /** Takes a place in an open connection. Returns null if there is none. */
  @Nullable PooledConnection take() {
    while (!free.isEmpty()) {
      PooledConnection connection = free.removeLast();
      if (connection.reuse()) {
        return connection;
      }
    }
    return null;
  }

  /** Opens a connection, and takes a place in it. */
  Future<PooledConnection> connect() {
    Future<HttpClientConnection> opening = client.connect(server);
    size++;
    return opening
        .timeout(RouteOptions.CONNECT_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .map(opened -> new PooledConnection(opened, free, () -> size--))
        .onFailure(
            _ -> {
              size--;
              opening.onSuccess(HttpClientConnection::close);
            });
  }

  /** Closes the idle connections that are too old or too many. Returns the number of the others. */
  int keepIdle(int countMax) {
    int kept = 0;
    for (PooledConnection connection : List.copyOf(free.reversed())) {
      if (connection.isIdle() && (kept == countMax || connection.isExpired())) {
        connection.retire();
      } else if (connection.isIdle()) {
        kept++;
      }
    }
    return kept;
  }

  boolean closeIfEmpty() {
    if (size == 0) {
      close();
    }
    return size == 0;
  }

  void close() {
    var _ = client.close();
  }
}
