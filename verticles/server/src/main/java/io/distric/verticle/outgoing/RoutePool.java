package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** The connections of one route. Confined to the context of the transport. */
final class RoutePool {

  private final RouteConnector connector;
  private final FreeConnections free = new FreeConnections();

  /** Includes the connections that are being opened. */
  private int size;

  /** The smallest number of recent free connections since {@link #periodNanos}. */
  private int unneeded;

  private long periodNanos = System.nanoTime();

  RoutePool(Vertx vertx, Route route) {
    connector = new RouteConnector(vertx, route);
  }

  /** Whether the transport may send a request again that has no answer. */
  static boolean isRepeatable(String method) {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Takes a place in an open connection. Returns null if none is fit for the method. */
  @Nullable PooledConnection take(String method) {
    PooledConnection connection = method.equals("HEAD") ? take(free.afterHead, true) : null;
    if (connection == null) {
      connection = take(free.recent, isRepeatable(method));
      unneeded = Math.min(unneeded, free.recent.size());
    }
    return connection == null && isRepeatable(method) ? take(free.aged, true) : connection;
  }

  private static @Nullable PooledConnection take(
      SequencedSet<PooledConnection> from, boolean repeatable) {
    while (!from.isEmpty()) {
      // Taking turns keeps all connections of a busy partner fit, also those that only peaks need.
      boolean oldest = !repeatable && from.getFirst().agesQuickly();
      PooledConnection connection = oldest ? from.removeFirst() : from.removeLast();
      if (connection.reuse(repeatable)) {
        return connection;
      }
    }
    return null;
  }

  /** Opens a connection, and takes a place in it. */
  Future<PooledConnection> connect() {
    // A small device serves one connection at a time.
    free.afterHead.forEach(PooledConnection::expireSoon);
    if (!free.aged.isEmpty()) {
      free.aged.getFirst().retire();
    }
    long start = System.nanoTime();
    var opening = connector.connect();
    size++;
    return opening
        .map(opened -> new PooledConnection(opened, System.nanoTime() - start, free, () -> size--))
        .onFailure(_ -> size--);
  }

  /** Closes the idle connections that are too old or too many. Returns the number of the others. */
  int keepIdle(int countMax) {
    closeUnneeded();
    int kept = 0;
    for (PooledConnection connection : free.all()) {
      if (connection.isIdle() && (kept == countMax || connection.isExpired())) {
        connection.retire();
      } else if (connection.isIdle()) {
        kept++;
      }
    }
    return kept;
  }

  /** Connections that take turns never become old, so they must be counted. */
  private void closeUnneeded() {
    if (System.nanoTime() - periodNanos >= PooledConnection.IDLE_NANOS_MAX) {
      List<PooledConnection> surplus =
          free.recent.stream().filter(PooledConnection::agesQuickly).limit(unneeded).toList();
      surplus.forEach(PooledConnection::retire);
      unneeded = free.recent.size();
      periodNanos = System.nanoTime();
    }
  }

  boolean closeIfEmpty() {
    if (size == 0) {
      close();
    }
    return size == 0;
  }

  void close() {
    connector.close();
  }
}
