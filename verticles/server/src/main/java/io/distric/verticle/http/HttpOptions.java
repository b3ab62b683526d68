package io.distric.verticle.http;

import io.distric.config.NodeConfig;
import io.distric.verticle.vertx.Http2Limits;
import io.distric.verticle.vertx.ServerTls;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Options of the HTTP server. */
final class HttpOptions {

  private static final int SEND_BUFFER_BYTES = 64 << 10;
  private static final int WAIT_MARGIN_SECONDS = 5;

  private HttpOptions() {}

  static HttpServerOptions server(NodeConfig config, KeyGate gate) {
    HttpServerOptions options =
        new HttpServerOptions()
            // An upgrade to HTTP/2 without TLS can lose the first response, so clients would hang.
            .setHttp2ClearTextEnabled(false)
            .setTcpNoDelay(true)
            .setReuseAddress(true)
            .setTcpFastOpen(false)
            // Otherwise the kernel buffers megabytes for a slow client before the node notices it.
            .setSendBufferSize(SEND_BUFFER_BYTES)
            .setIdleTimeout(idleSeconds(config))
            .setIdleTimeoutUnit(TimeUnit.SECONDS)
            .setDecompressionSupported(false)
            .setCompressionSupported(false)
            .setMaxWebSocketFrameSize(config.stream().frameBytesMax())
            .setMaxWebSocketMessageSize(config.stream().frameBytesMax())
            // The limits above count compressed bytes: 61 KB can expand to 60 MB.
            .setPerFrameWebSocketCompressionSupported(false)
            .setPerMessageWebSocketCompressionSupported(false)
            .setWebSocketClosingTimeout(2);
    if (config.http().tls()) {
      // The health checks of HAProxy use HTTP/1.0, which Vert.x only accepts if it is in this list.
      options.setAlpnVersions(
          List.of(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_0));
      // Clients can use a key instead of a certificate.
      ServerTls.use(
          Http2Limits.allowCancels(options).setUseAlpn(true), gate.tls(), ClientAuth.REQUEST);
    }
    return options;
  }

  /** The time-out must exceed the longest wait for a result, in which clients send nothing. */
  private static int idleSeconds(NodeConfig config) {
    long longestWait = config.ingest().waitTimeoutMax().toSeconds() + WAIT_MARGIN_SECONDS;
    return Math.toIntExact(Math.max(longestWait, config.http().idleTimeout().toSeconds()));
  }
}
