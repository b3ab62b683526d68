package io.distric.verticle.vertx;

import io.distric.security.NodeTls;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.net.TrustOptions;

/** Configures servers for TLS with the settings of the section {@code tls}. */
public final class ServerTls {

  private ServerTls() {}

  /**
   * Lets a server use TLS.
   *
   * @param tls certificates of the node
   * @param clients whether clients have to send a certificate
   */
  public static void use(NetServerOptions options, NodeTls tls, ClientAuth clients) {
    options
        .setSsl(true)
        .setSslEngineOptions(engine())
        .setClientAuth(clients)
        .setKeyCertOptions(KeyCertOptions.wrap(tls.keyManager()))
        .setTrustOptions(TrustOptions.wrap(tls.trustManager()));
  }

  /**
   * Returns an engine that computes its handshakes on worker threads. In a new process on a busy
   * machine, a few handshakes would block an event loop for seconds.
   */
  public static SSLEngineOptions engine() {
    return new JdkSSLEngineOptions().setUseWorkerThread(true);
  }
}
