package io.distric.verticle.link;

import io.distric.codec.LinkBudget;
import io.distric.security.NodePort;
import io.distric.security.NodeTls;
import io.distric.verticle.vertx.Http2Limits;
import io.distric.verticle.vertx.ServerTls;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.server.GrpcServerOptions;
import org.jspecify.annotations.Nullable;

/** Options of the HTTP/2 connections between nodes. With TLS, both sides send a certificate. */
final class LinkOptions {

  private static final int WINDOW_BYTES = 4 << 20;
  private static final int CONNECT_MILLIS_MAX = 1000;

  private LinkOptions() {}

  /** Converts {@code host:port}. */
  static SocketAddress socket(String address) {
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
    return SocketAddress.inetSocketAddress(Integer.parseInt(address.substring(colon + 1)), host);
  }

  static GrpcClient client(Vertx vertx, @Nullable NodeTls tls) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setHttp2ConnectionWindowSize(WINDOW_BYTES)
            .setConnectTimeout(CONNECT_MILLIS_MAX);
    if (tls != null) {
      options
          .setSsl(true)
          .setSslEngineOptions(ServerTls.engine())
          .setUseAlpn(true)
          .setKeyCertOptions(KeyCertOptions.wrap(tls.keyManager()))
          .setTrustOptions(TrustOptions.wrap(tls.trustManager(NodePort.GRPC)));
    }
    return GrpcClient.client(
        vertx, new GrpcClientOptions().setMaxMessageSize(LinkBudget.BYTES_MAX), options);
  }

  static GrpcServerOptions grpcServer() {
    return new GrpcServerOptions().setMaxMessageSize(LinkBudget.BYTES_MAX);
  }

  static HttpServerOptions server(@Nullable NodeTls tls) {
    HttpServerOptions options =
        new HttpServerOptions()
            .setHttp2ConnectionWindowSize(WINDOW_BYTES)
            // Otherwise the event stream of a client whose machine has disappeared stays open.
            .setTcpKeepAlive(true);
    Http2Limits.allowCancels(options)
        .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(Http2Limits.CALLS_MAX));
    if (tls != null) {
      ServerTls.use(options.setUseAlpn(true), tls, ClientAuth.REQUIRED);
      options.setTrustOptions(TrustOptions.wrap(tls.trustManager(NodePort.GRPC)));
    }
    return options;
  }
}
