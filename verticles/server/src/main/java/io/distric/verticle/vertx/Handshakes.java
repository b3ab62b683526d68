package io.distric.verticle.vertx;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.Future;
import io.vertx.core.http.impl.tcp.Http1xOrH2CHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of a listening socket that have not finished their handshake: they have
 * sent nothing, or only a part of the TLS or HTTP/2 handshake. Servers do not know such
 * connections, because Vert.x announces them later. Confined to the event loop of the socket.
 */
final class Handshakes extends ChannelInboundHandlerAdapter {

  /** Time after which a connection without a complete handshake is closed. */
  static final int SECONDS_MAX = 10;

  /** Name of the handler with which Vert.x gives a connection to a server. */
  private static final String SERVER = "handler";

  private final int connectionsMax;

  /** Connections that may be in their handshake, with the number of checks that they have seen. */
  private final Map<Channel, Integer> open = new HashMap<>();

  private @Nullable Future<?> checks;

  /**
   * Creates the limits of one socket.
   *
   * @param connectionsMax maximum number of connections in their handshake; further ones are closed
   */
  Handshakes(int connectionsMax) {
    this.connectionsMax = connectionsMax;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext socket) {
    checks = socket.executor().scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext socket) {
    if (checks != null) {
      checks.cancel(false);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext socket, Object accepted) {
    if (accepted instanceof Channel connection) {
      if (open.size() >= connectionsMax) {
        open.keySet().removeIf(this::isFinished);
      }
      if (open.size() >= connectionsMax) {
        connection.unsafe().closeForcibly();
        return;
      }
      open.put(connection, 0);
    }
    socket.fireChannelRead(accepted);
  }

  private void check() {
    open.keySet().removeIf(this::isFinished);
    open.replaceAll((connection, count) -> count + 1);
    open.forEach(
        (connection, count) -> {
          if (count > SECONDS_MAX) {
            var _ = connection.close();
          }
        });
  }

  /**
   * Returns whether a server has the connection, or it was closed. An HTTP server gets it first as
   * a plain socket, until the client has chosen a version of HTTP.
   */
  private boolean isFinished(Channel connection) {
    ChannelPipeline pipeline = connection.pipeline();
    return !connection.isOpen()
        || pipeline.get(SERVER) != null && pipeline.get(Http1xOrH2CHandler.class) == null;
  }
}
