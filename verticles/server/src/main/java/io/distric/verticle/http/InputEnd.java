package io.distric.verticle.http;

import io.distric.verticle.vertx.Connections;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.vertx.core.net.NetSocket;

/**
 * Keeps a TCP connection open when the client closes its side, and knows when all its bytes were
 * read. Vert.x still holds some while the socket is paused. Confined to the event loop of the
 * connection.
 */
public final class InputEnd extends ChannelInboundHandlerAdapter {

  private final Runnable onEnd;
  private long unread;
  private boolean ended;

  /**
   * Creates the handler of a connection.
   *
   * @param onEnd runs when the client has closed its side
   */
  public InputEnd(Runnable onEnd) {
    this.onEnd = onEnd;
  }

  public void watch(NetSocket socket) {
    ChannelHandlerContext vertx = Connections.handlerOf(socket);
    vertx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    vertx.pipeline().addBefore(vertx.name(), "inputEnd", this);
  }

  /** Counts bytes that the handler of the socket has received. */
  public void read(int count) {
    unread -= count;
  }

  /** Returns whether the client has closed its side, and all its bytes were read. */
  public boolean isReached() {
    return ended && unread <= 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext in, Object part) {
    unread += part instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    in.fireChannelRead(part);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext in, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      ended = true;
      onEnd.run();
    }
    in.fireUserEventTriggered(event);
  }
}
