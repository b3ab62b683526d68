package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Route;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Translates the exceptions of Vert.x and Netty to the failures of the transport. */
final class Failures {

  private static final int CAUSES_MAX = 16;
  private static final String CHECK_LOGIN = "check proxy.url, proxy.user and proxy.password";

  /** Netty has the answer to CONNECT only in the message of its exception. */
  private static final Pattern TUNNEL_STATUS = Pattern.compile("status: (\\d{3})");

  private Failures() {}

  /** Returns the failure of a request of which no byte was sent. */
  static Failure beforeSending(Throwable cause, Route route) {
    if (cause instanceof TimeoutException) {
      return new Failure(Reason.CONNECT_TIMEOUT, "no connection in time");
    }
    if (cause instanceof SSLException) {
      return new Failure(
          Reason.TLS_REFUSED, Objects.requireNonNullElse(cause.getCause(), cause).toString());
    }
    String message = String.valueOf(causes(cause).getLast().getMessage());
    Proxy proxy = route.proxy();
    if (proxy == null) {
      boolean refused = cause instanceof ConnectException && message.contains("refused");
      return new Failure(
          Reason.UNREACHABLE, refused ? "no server accepted the connection" : message);
    }
    Matcher status = TUNNEL_STATUS.matcher(message);
    if (!status.find()) {
      return new Failure(Reason.UNREACHABLE, "the connection to " + proxy + " failed: " + message);
    }
    String advice =
        status.group(1).matches("40[17]")
            ? CHECK_LOGIN
            : "check its log, or add the host to proxy.except";
    return new Failure(
        Reason.TUNNEL_REFUSED, proxy + " answered " + status.group(1) + "; " + advice);
  }

  /** Returns the failure of a request that was sent, and has no response. */
  static Failure afterSending(Throwable cause, Route route) {
    // With TLS 1.3, a server refuses the certificate of a client after the client has begun to
    // send.
    return causes(cause).stream()
        .filter(SSLHandshakeException.class::isInstance)
        .findFirst()
        .map(refusal -> new Failure(Reason.TLS_REFUSED, refusal.toString()))
        .orElseGet(() -> lost(cause, route));
  }

  /** Returns the failure of a request whose response is invalid or incomplete. */
  static Failure lost(Throwable cause, Route route) {
    if (cause instanceof ProtocolException) {
      return new Failure(Reason.INVALID_ANSWER, String.valueOf(cause.getMessage()));
    }
    // Its message can quote the headers of another stream.
    if (cause instanceof Http2Exception broken) {
      return broken.error() == Http2Error.STREAM_CLOSED
          ? new Failure(Reason.CONNECTION_LOST, "the stream was closed")
          : new Failure(Reason.INVALID_ANSWER, "it breaks the rules of HTTP/2: " + broken.error());
    }
    String detail = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    // With TLS, the proxy has accepted the login before it opened the tunnel.
    if (route.proxy() != null && route.tls() == null) {
      detail += "; %s may have refused the login: %s".formatted(route.proxy(), CHECK_LOGIN);
    }
    return new Failure(Reason.CONNECTION_LOST, detail);
  }

  private static List<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .toList();
  }
}
