package io.distric.verticle.http;

import io.distric.config.NodeConfig;
import io.distric.security.NodeTls;
import io.distric.verticle.vertx.Connections;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.io.UncheckedIOException;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLException;

/**
 * Lets an HTTP port without {@code http.tls} also accept TLS, so that other coordinators can
 * encrypt their requests while clients keep plain HTTP. The first bytes of a connection decide. The
 * port asks for no certificate, so such a connection has no more rights than a plain one.
 */
public final class OptionalTls implements Handler<HttpConnection> {

  private final Vertx vertx;
  private final SslContext context;

  private OptionalTls(Vertx vertx, NodeTls tls) {
    this.vertx = vertx;
    try {
      context = SslContextBuilder.forServer(tls.keyManager()).sslProvider(SslProvider.JDK).build();
    } catch (SSLException e) {
      throw new UncheckedIOException("TLS for other coordinators cannot be set up", e);
    }
  }

  /** Returns a handler for new connections. It changes only those of a coordinator with TLS. */
  public static Handler<HttpConnection> of(Vertx vertx, NodeConfig config, KeyGate gate) {
    return config.tls().enabled() && !config.http().tls()
        ? new OptionalTls(vertx, gate.tls())
        : _ -> {};
  }

  @Override
  public void handle(HttpConnection connection) {
    Connections.handlerOf(connection)
        .pipeline()
        .addFirst(
            new OptionalSslHandler(context) {
              @Override
              protected SslHandler newSslHandler(ChannelHandlerContext at, SslContext ignored) {
                return withHandshakeOnWorker(at.alloc());
              }
            });
  }

  /** A handshake can read renewed certificates, and would block the event loop. */
  private SslHandler withHandshakeOnWorker(ByteBufAllocator buffers) {
    return context.newHandler(
        buffers,
        step -> {
          var _ = vertx.executeBlocking(Executors.callable(step), false);
        });
  }
}
