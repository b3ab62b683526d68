package io.distric.config;

import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The HTTP server for clients. Section {@code http}.
 *
 * @param host address to which the server is bound; by default, only this machine can reach it
 * @param port port of the server; 0: any free port. A worker opens it only if {@code http.port} is
 *     set, and has only health checks and metrics there
 * @param bodyBytesMax maximum size of a request body; larger ones get status 413
 * @param connectionsMax maximum number of open connections; further ones are closed immediately.
 *     gRPC clients can have as many in addition
 * @param idleTimeout time after which an idle connection is closed, but never before {@code
 *     ingest.waitTimeoutMax} has passed. With the defaults that is a little over 5 minutes.
 *     WebSocket streams are kept open by pings. The connection of a gRPC client is closed after
 *     this time without a call
 * @param drainTimeout how long a shutdown waits for requests that are in progress
 * @param insecure accept requests without a key; only possible if {@code http.host} is a loopback
 *     address
 * @param readsInflightMax maximum number of queries for instances and tasks at the same time on
 *     each HTTP port; further ones get status 429
 * @param key API key that clients must send; empty: the first start creates one. All coordinators
 *     of a cluster need the same key. Workers need only an access key with the role {@code worker}.
 *     Prefer {@code DISTRIC_HTTP_KEY_FILE}, which names a file
 * @param tls serve HTTPS, also with HTTP/2, with the certificate in the section {@code tls}
 * @param behindProxy take keys without TLS although {@code http.host} is no loopback address. Set
 *     it only if all clients come through a proxy that ends TLS, or through a port that a container
 *     publishes on the loopback address
 * @param origins web pages that may use the API from a browser, as origins separated by commas:
 *     {@code https://app.example.com, http://localhost:5173}. Empty: only pages of the node itself
 */
public record ServerConfig(
    @Default("127.0.0.1") String host,
    @Default("8080") int port,
    @Default("4Mi") long bodyBytesMax,
    @Default("10000") int connectionsMax,
    @Default("60s") Duration idleTimeout,
    @Default("10s") Duration drainTimeout,
    @Default("false") boolean insecure,
    @Default("64") int readsInflightMax,
    @Default("") String key,
    @Default("false") boolean tls,
    @Default("false") boolean behindProxy,
    @Default("") String origins) {

  private static final Pattern ORIGIN =
      Pattern.compile("https?://([a-z0-9._-]+|\\[[0-9a-f:.]+])(:\\d{1,5})?");

  public ServerConfig {
    new Constraints()
        .filled("host", host)
        .port("port", port)
        .positive("bodyBytesMax", bodyBytesMax)
        .positive("connectionsMax", connectionsMax)
        .positive("idleTimeout", idleTimeout)
        .positive("drainTimeout", drainTimeout)
        .positive("readsInflightMax", readsInflightMax)
        .require(
            key.isEmpty() || key.matches("[\\x21-\\x7e]{16,200}"),
            "key",
            "must have 16 to 200 ASCII characters, without spaces")
        .require(
            ValueParser.list(origins).stream().allMatch(each -> ORIGIN.matcher(each).matches()),
            "origins",
            "must list origins such as https://app.example.com, in lower case, without * or a path")
        .verify();
  }

  /** Whether other machines could send keys without TLS, and no setting allows this. */
  public boolean exposesKeys() {
    return !tls && !behindProxy && !HostPort.isLoopback(host);
  }

  /** Returns the origins in {@code origins}. */
  public Set<String> originNames() {
    return Set.copyOf(ValueParser.list(origins));
  }
}
