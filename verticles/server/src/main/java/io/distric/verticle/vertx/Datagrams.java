package io.distric.verticle.vertx;

import io.netty.channel.Channel;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.vertx.core.Vertx;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.datagram.impl.DatagramSocketImpl;
import java.lang.reflect.Field;

/**
 * Creates UDP sockets that keep up on a busy event loop. Vert.x reads only one datagram in each
 * turn of the loop, and has no option for this. The others would wait in the kernel for seconds,
 * while the timers of their receiver are on time.
 */
public final class Datagrams {

  /** About as many small datagrams as the default receive buffer of Linux holds. */
  private static final int READS_PER_TURN = 256;

  private Datagrams() {}

  /** Returns a socket that is not bound yet. */
  public static DatagramSocket create(Vertx vertx, DatagramSocketOptions options) {
    DatagramSocket socket = vertx.createDatagramSocket(options);
    MaxMessagesRecvByteBufAllocator reads = channelOf(socket).config().getRecvByteBufAllocator();
    reads.maxMessagesPerRead(READS_PER_TURN);
    return socket;
  }

  private static Channel channelOf(DatagramSocket socket) {
    try {
      Field field = DatagramSocketImpl.class.getDeclaredField("channel");
      field.setAccessible(true);
      return (Channel) field.get(socket);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this version of Vert.x hides the channel of a UDP socket; use the one that DistriC"
              + " declares",
          e);
    }
  }
}
