package io.distric.verticle.vertx;

import io.netty.bootstrap.ServerBootstrap;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.impl.transports.TransportInternal;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;

/** The network transport of Vert.x, with {@link Handshakes} on each listening socket. */
final class ServerTransport {

  private ServerTransport() {}

  /**
   * Returns the native transport, or the one of the JDK if there is none for this machine.
   *
   * @param handshakesMax maximum number of unfinished handshakes of a socket
   */
  static Transport limited(int handshakesMax) {
    return Transport.EPOLL != null && Transport.EPOLL.available()
        ? new TransportInternal("epoll", true, null, epoll(handshakesMax))
        : new TransportInternal("nio", true, null, nio(handshakesMax));
  }

  private static EpollTransport epoll(int handshakesMax) {
    return new EpollTransport() {
      @Override
      public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
        super.configure(config, domainSocket, bootstrap);
        bootstrap.handler(new Handshakes(handshakesMax));
      }
    };
  }

  private static NioTransport nio(int handshakesMax) {
    return new NioTransport() {
      @Override
      public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
        super.configure(config, domainSocket, bootstrap);
        bootstrap.handler(new Handshakes(handshakesMax));
      }
    };
  }
}
