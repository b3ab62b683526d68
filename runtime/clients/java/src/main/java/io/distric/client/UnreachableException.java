package io.distric.client;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** No node has answered. */
public final class UnreachableException extends DistricException {

  private static final long serialVersionUID = 1L;

  /** The ways in which a node can fail to answer. */
  public enum Kind {
    /** The connection has failed, or the answer was too late. */
    NO_RESPONSE,
    /** Another server has answered, such as a proxy. */
    NOT_A_NODE,
    STREAM_NOT_OPENED,
    STREAM_LOST
  }

  private final Kind kind;
  private final URI url;
  private final int status;

  private UnreachableException(
      Kind kind, URI url, int status, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.url = url;
    this.status = status;
  }

  static UnreachableException noResponse(URI node, IOException cause) {
    String message = "no response from %s (%s)".formatted(node, reason(cause));
    return new UnreachableException(Kind.NO_RESPONSE, node, 0, message, cause);
  }

  static UnreachableException notANode(URI url, int status) {
    String message =
        status < 400
            ? url + " did not answer in the format of a DistriC node"
            : url + " answered " + status + ", but not in the format of a DistriC node";
    return new UnreachableException(Kind.NOT_A_NODE, url, status, message, null);
  }

  static UnreachableException streamNotOpened(URI url, int status, @Nullable Throwable cause) {
    String why = status == 0 ? reason(cause) : "HTTP status " + status;
    String message = "cannot open the event stream %s: %s".formatted(url, why);
    return new UnreachableException(Kind.STREAM_NOT_OPENED, url, status, message, cause);
  }

  static UnreachableException streamLost(URI url, String message) {
    return new UnreachableException(Kind.STREAM_LOST, url, 0, message, null);
  }

  /** Some exceptions of the HTTP client have no message. */
  private static String reason(@Nullable Throwable cause) {
    String message = cause == null ? null : cause.getMessage();
    return message == null ? "the connection failed" : message;
  }

  /** Returns the way in which the last attempt has failed. */
  public Kind kind() {
    return kind;
  }

  /** Returns the URL of the last attempt. */
  public URI url() {
    return url;
  }

  /** Returns the HTTP status of the answer; 0 if there was none. */
  public int status() {
    return status;
  }

  @Override
  public Optional<String> code() {
    return Optional.of("DC-7002");
  }
}
