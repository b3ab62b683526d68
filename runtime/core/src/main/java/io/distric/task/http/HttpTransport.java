package io.distric.task.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Carries single HTTP requests. It resolves no names, and follows no redirects. Thread-safe. */
public interface HttpTransport {

  /**
   * Sends a request as soon as its route is known. Never blocks.
   *
   * @return fails with a {@link Failure}, or with the exception of the route. Cancelling it aborts
   *     the request
   */
  CompletableFuture<Response> send(CompletableFuture<Route> route, Request request);

  /**
   * The way to a server. Requests with equal routes can share connections.
   *
   * @param host name or IP address in the URL, without brackets
   * @param server unresolved only if a proxy has to resolve it
   * @param tls null for {@code http://}
   * @param proxy null: connect to the server itself
   * @param alternatives further addresses of the proxy, or of the server if there is no proxy
   */
  record Route(
      String host,
      InetSocketAddress server,
      @Nullable Tls tls,
      @Nullable Proxy proxy,
      Set<InetAddress> alternatives) {

    /** Creates a route without alternatives. */
    public Route(String host, InetSocketAddress server, @Nullable Tls tls, @Nullable Proxy proxy) {
      this(host, server, tls, proxy, Set.of());
    }

    /** Returns the route that uses one of the alternatives. */
    public Route via(InetAddress address) {
      if (proxy == null) {
        return new Route(host, new InetSocketAddress(address, server.getPort()), tls, null);
      }
      InetSocketAddress other = new InetSocketAddress(address, proxy.address().getPort());
      return new Route(host, server, tls, new Proxy(other, proxy.login()));
    }
  }

  /**
   * The encryption of a connection.
   *
   * @param name host name or IP address that the certificate of the server must have
   * @param http2 whether the server can choose HTTP/2
   */
  record Tls(SSLContext context, String name, boolean http2) {}

  /**
   * An HTTP proxy.
   *
   * @param address is resolved
   * @param login value of {@code Proxy-Authorization}; can be empty
   */
  record Proxy(InetSocketAddress address, String login) {
    @Override
    public String toString() {
      return "the proxy " + address.getHostString() + ":" + address.getPort();
    }
  }

  /**
   * A request.
   *
   * @param target path and query
   * @param headers the transport adds {@code Content-Length}, and a missing {@code Host}
   * @param timeout until the end of the response; connecting ends shortly before that
   * @param bytesMax reading stops when the body of the response is longer
   * @param redirects the statuses whose body is not read if the response has a {@code Location}
   */
  record Request(
      String method,
      String target,
      Map<String, String> headers,
      byte[] body,
      Duration timeout,
      int bytesMax,
      IntPredicate redirects) {}

  /**
   * A response.
   *
   * @param body as the server has packed it, with at most one byte more than the limit
   */
  record Response(int status, HttpHeaders headers, byte[] body) {}

  /** Why a request has no response. */
  enum Reason {
    FORBIDDEN,
    UNREACHABLE,
    CONNECT_TIMEOUT,
    /** The proxy has refused the login or the server. */
    TUNNEL_REFUSED,
    /** One side has refused the certificate or the TLS settings of the other. */
    TLS_REFUSED,
    /** The server has refused the client's certificate in place of its first frame of HTTP/2. */
    CLIENT_REFUSED,
    /** The tunnel or the handshake has ended for a cause that can pass. */
    INTERRUPTED,
    TIMEOUT,
    CONNECTION_LOST,
    /** The server has answered, but not in readable HTTP. */
    INVALID_ANSWER;

    private boolean followsSending() {
      return switch (this) {
        case TIMEOUT, CONNECTION_LOST, INVALID_ANSWER -> true;
        case FORBIDDEN,
            UNREACHABLE,
            CONNECT_TIMEOUT,
            TUNNEL_REFUSED,
            TLS_REFUSED,
            CLIENT_REFUSED,
            INTERRUPTED ->
            false;
      };
    }
  }

  /** A request has ended without a complete response. */
  final class Failure extends IOException {
    private static final long serialVersionUID = 1;

    private final Reason reason;
    private final boolean sent;

    public Failure(Reason reason, String detail) {
      this(reason, detail, reason.followsSending());
    }

    private Failure(Reason reason, @Nullable String detail, boolean sent) {
      super(detail);
      this.reason = reason;
      this.sent = sent;
    }

    /** Returns this failure for a request that the transport has already written once. */
    public Failure ofRepetition() {
      return new Failure(reason, getMessage(), true);
    }

    /**
     * Whether a byte of the request may have been written, so that it can have had an effect. Bytes
     * do not count if the protocol proves that the server has discarded them: in a stream that
     * HTTP/2 has refused, and behind a client certificate that TLS 1.3 has refused.
     */
    public boolean sent() {
      return sent;
    }

    public Reason reason() {
      return reason;
    }
  }
}
