package io.distric.verticle.vertx;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;

/** Reaches the Netty channel behind a connection of Vert.x. */
public final class Connections {

  private Connections() {}

  /** Returns the place of Vert.x's handler in the pipeline of a connection. */
  public static ChannelHandlerContext handlerOf(HttpConnection connection) {
    return ((ConnectionBase) connection).channelHandlerContext();
  }

  /**
   * Lets the writes of the tasks that already wait for the event loop share one system call.
   *
   * @return sends the collected writes at once
   */
  public static Runnable joinWrites(HttpConnection connection) {
    ChannelPipeline pipeline = handlerOf(connection).pipeline();
    if (pipeline.get(FlushConsolidationHandler.class) == null) {
      pipeline.addFirst(
          new FlushConsolidationHandler(
              FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
    }
    ChannelHandlerContext below = pipeline.context(FlushConsolidationHandler.class);
    return below::flush;
  }

  /** Returns the place of Vert.x's handler in the pipeline of a socket. */
  public static ChannelHandlerContext handlerOf(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext();
  }

  /** Unlike the close handler, this also completes for a connection that became a WebSocket. */
  public static Future<Void> closed(HttpConnection connection) {
    return ((ConnectionBase) connection).closeFuture();
  }
}
