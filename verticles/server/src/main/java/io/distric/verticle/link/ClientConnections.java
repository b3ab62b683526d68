package io.distric.verticle.link;

import io.distric.api.ProblemCode;
import io.distric.config.ServerConfig;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.vertx.Connections;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the connections of gRPC clients, which share their port and event loop with other nodes.
 * Closes connections without calls after {@code http.idleTimeout}, and those whose client does not
 * answer for this time. Confined to the context of the port.
 */
final class ClientConnections {

  /** HTTP/2 requires 8 bytes. */
  private static final Buffer PING = Buffer.buffer(new byte[8]);

  private static final int RETRY_SECONDS = 5;

  /** How often connections are checked within {@code http.idleTimeout}. */
  private static final int CHECKS = 4;

  private final Vertx vertx;

  /** All connections, also those of other nodes. */
  private final Map<HttpConnection, Use> open = new HashMap<>();

  private int connectionsMax = Integer.MAX_VALUE;
  private long idleNanos;

  /** Number of connections on which a client has made a call. */
  private int clients;

  ClientConnections(Vertx vertx) {
    this.vertx = vertx;
  }

  /** How a connection is used. */
  private static final class Use {
    private boolean client;
    private int calls;
    private long lastCallAt = System.nanoTime();

    /** Time of the last ping, until the client has answered it; else 0. */
    private long pingedAt;
  }

  /** Applies the limits from now on. */
  void limit(ServerConfig config) {
    connectionsMax = config.connectionsMax();
    idleNanos = config.idleTimeout().toNanos();
    vertx.setPeriodic(Math.max(1, config.idleTimeout().toMillis() / CHECKS), timer -> check());
  }

  /** A client or another node has connected. */
  void opened(HttpConnection connection) {
    // Nodes can connect while clients have all their connections.
    if (open.size() - clients >= connectionsMax) {
      connection.close();
      return;
    }
    open.put(connection, new Use());
    connection.closeHandler(closed -> remove(connection));
  }

  private void remove(HttpConnection connection) {
    Use use = open.remove(connection);
    if (use != null && use.client) {
      clients--;
    }
  }

  /** Keeps a connection open until a call has ended. */
  void count(HttpServerRequest call) {
    Use use = open.get(call.connection());
    if (use != null) {
      use.calls++;
      call.response()
          .closeHandler(
              ended -> {
                use.calls--;
                use.lastCallAt = System.nanoTime();
              });
    }
  }

  /** Counts a call of a client. Returns false if it was refused. */
  boolean admits(HttpServerRequest call) {
    HttpConnection connection = call.connection();
    Use use = open.get(connection);
    if (use != null && !use.client) {
      if (clients >= connectionsMax) {
        GrpcResponses.problem(
            call,
            ProblemCode.OVERLOADED.retry(
                "the node already has connections of %d gRPC clients, the maximum (http.connectionsMax)"
                    .formatted(clients),
                RETRY_SECONDS));
        connection.shutdown();
        return false;
      }
      use.client = true;
      clients++;
      readLittleAtOnce(connection);
    }
    count(call);
    return true;
  }

  /** Lets the event loop receive the heartbeats of workers between the data of busy clients. */
  private static void readLittleAtOnce(HttpConnection connection) {
    if (Connections.handlerOf(connection).channel().config().getRecvByteBufAllocator()
        instanceof MaxMessagesRecvByteBufAllocator buffers) {
      buffers.maxMessagesPerRead(1);
    }
  }

  private void check() {
    long now = System.nanoTime();
    Map.copyOf(open).forEach((connection, use) -> check(connection, use, now));
  }

  private void check(HttpConnection connection, Use use, long now) {
    if (use.calls == 0) {
      if (now - use.lastCallAt > idleNanos) {
        connection.shutdown();
      }
      return;
    }
    if (!use.client) {
      // The link notices itself that another node is silent.
      return;
    }
    if (use.pingedAt == 0) {
      use.pingedAt = now;
      connection.ping(PING).onSuccess(answer -> use.pingedAt = 0);
    } else if (now - use.pingedAt > idleNanos) {
      connection.close();
    }
  }
}
