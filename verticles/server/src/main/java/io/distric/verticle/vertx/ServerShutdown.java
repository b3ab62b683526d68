package io.distric.verticle.vertx;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.net.impl.ShutdownEvent;

/**
 * Tells a WebSocket that its server shuts down. The shutdown handler of Vert.x cannot do this: it
 * also runs when either side closes the socket, and then replaces the answer to the Close frame.
 */
public final class ServerShutdown extends ChannelInboundHandlerAdapter {

  private final Runnable close;

  private ServerShutdown(Runnable close) {
    this.close = close;
  }

  /**
   * Watches the connection of a WebSocket.
   *
   * @param close has to close the socket, at once or when its answers are sent
   */
  public static void watch(ChannelPipeline pipeline, Runnable close) {
    pipeline.addBefore("handler", "shutdown", new ServerShutdown(close));
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ShutdownEvent) {
      close.run();
    } else {
      context.fireUserEventTriggered(event);
    }
  }
}
