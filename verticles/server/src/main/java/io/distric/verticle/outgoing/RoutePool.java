package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connections of one route. Confined to the context of the transport. */
final class RoutePool {

  private final RouteConnector connector;

  /** The connections with a free place. The most recently used one is the last. */
  private final SequencedSet<PooledConnection> free = new LinkedHashSet<>();

  /** These carry only HEAD, because some servers send a body a moment behind such an answer. */
  private final SequencedSet<PooledConnection> afterHead = new LinkedHashSet<>();

  /** Includes the connections that are being opened. */
  private int size;

  /** The smallest number of free connections since {@link #periodNanos}. */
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
    PooledConnection connection = method.equals("HEAD") ? take(afterHead, true) : null;
    if (connection == null) {
      connection = take(free, isRepeatable(method));
      unneeded = Math.min(unneeded, free.size());
    }
    return connection;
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
    afterHead.forEach(PooledConnection::expireSoon);
    long start = System.nanoTime();
    var opening = connector.connect();
    size++;
    return opening
        .map(
            opened ->
                new PooledConnection(
                    opened, System.nanoTime() - start, free, afterHead, () -> size--))
        .onFailure(_ -> size--);
  }

  /** Closes the idle connections that are too old or too many. Returns the number of the others. */
  int keepIdle(int countMax) {
    closeUnneeded();
    int kept = 0;
    for (PooledConnection connection :
        Stream.concat(free.reversed().stream(), afterHead.reversed().stream()).toList()) {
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
          free.stream().filter(PooledConnection::agesQuickly).limit(unneeded).toList();
      surplus.forEach(PooledConnection::retire);
      unneeded = free.size();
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
