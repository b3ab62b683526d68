package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.Problem;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node has refused a request. */
public final class ProblemException extends DistricException {

  private static final long serialVersionUID = 1L;

  /** Groups of problems that an application handles in the same way. */
  public enum Kind {
    /** The request is wrong, and must be corrected. */
    INVALID,
    /** The key is missing or wrong, or does not have the role. */
    NOT_ALLOWED,
    NOT_FOUND,
    /** The state of the cluster does not allow the request, or the item has changed. */
    CONFLICT,
    /** The node has reached a limit, or cannot process requests at the moment. */
    UNAVAILABLE,
    /** The node has a fault. */
    INTERNAL
  }

  private final URI url;
  private final int status;

  /** Text, because exceptions are serializable. */
  private final String problem;

  ProblemException(URI url, int status, Problem problem, @Nullable Throwable cause) {
    super(problem.code() + ": " + problem.detail(), cause);
    this.url = url;
    this.status = status;
    this.problem = problem.json().toString();
  }

  /** Returns the group of the problem. */
  public Kind kind() {
    return switch (status) {
      case 401, 403 -> Kind.NOT_ALLOWED;
      case 404 -> Kind.NOT_FOUND;
      case 409, 412 -> Kind.CONFLICT;
      case 429, 503 -> Kind.UNAVAILABLE;
      default -> status < 500 ? Kind.INVALID : Kind.INTERNAL;
    };
  }

  /** Returns the answer of the node. */
  public Problem problem() {
    return new Problem(Json.parseObject(problem));
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }

  /** Returns the URL of the request. */
  public URI url() {
    return url;
  }

  @Override
  public Optional<String> code() {
    return Optional.of(problem().code());
  }
}
