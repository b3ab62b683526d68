package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Route;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.SslClosedEngineException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.nio.channels.ClosedChannelException;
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

  private static final Pattern TEMPORARY_STATUS = Pattern.compile("408|429|5(?!01|05|11)\\d\\d");

  /** The alerts of TLS that refuse nothing. The JDK has them only in its messages. */
  private static final Pattern TEMPORARY_ALERT =
      Pattern.compile("Received .*(close_notify|internal_error|user_canceled)");

  private Failures() {}

  /** Returns the failure of a request of which no byte was sent. */
  static Failure beforeSending(Throwable cause, Route route) {
    if (cause instanceof Failure known) {
      return known;
    }
    if (cause instanceof TimeoutException) {
      return new Failure(Reason.CONNECT_TIMEOUT, "no connection in time");
    }
    if (cause instanceof Http2Exception
        && cause.getCause() instanceof SSLHandshakeException alert) {
      boolean refused = ofHandshake(alert).reason() == Reason.TLS_REFUSED;
      return new Failure(
          refused ? Reason.CLIENT_REFUSED : Reason.UNREACHABLE,
          "the TLS handshake failed: " + alert.getMessage());
    }
    if (cause instanceof SSLException || cause.getCause() instanceof SSLHandshakeException) {
      return ofHandshake(Objects.requireNonNullElse(cause.getCause(), cause));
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
    boolean temporary = TEMPORARY_STATUS.matcher(status.group(1)).matches();
    return new Failure(
        temporary ? Reason.INTERRUPTED : Reason.TUNNEL_REFUSED,
        proxy + " answered " + status.group(1) + "; " + advice);
  }

  private static Failure ofHandshake(Throwable cause) {
    if (cause instanceof ClosedChannelException || cause instanceof SslClosedEngineException) {
      return new Failure(Reason.INTERRUPTED, "the connection was closed in the TLS handshake");
    }
    boolean temporary =
        cause instanceof SSLException
            ? TEMPORARY_ALERT.matcher(String.valueOf(cause.getMessage())).find()
            : cause instanceof IOException;
    return temporary
        ? new Failure(Reason.INTERRUPTED, "the TLS handshake broke off: " + cause.getMessage())
        : new Failure(Reason.TLS_REFUSED, cause.toString());
  }

  /**
   * Returns the failure of a request that was sent, and has no response.
   *
   * @param inHandshake whether a failed handshake proves that the server has not read the request
   */
  static Failure afterSending(Throwable cause, Route route, boolean inHandshake) {
    return causes(cause).stream()
        .filter(it -> inHandshake && isRefusalByServer(it))
        .findFirst()
        .map(refusal -> new Failure(Reason.TLS_REFUSED, refusal.toString()))
        .orElseGet(() -> lost(cause, route));
  }

  /** The client's own objection, as to a session ticket, does not stop the server. */
  private static boolean isRefusalByServer(Throwable cause) {
    return cause instanceof SSLHandshakeException
        && String.valueOf(cause.getMessage()).contains("Received fatal alert");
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
