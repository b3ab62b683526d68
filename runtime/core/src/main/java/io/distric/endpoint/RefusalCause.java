package io.distric.endpoint;

import io.distric.api.Problem;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Why an endpoint refuses a sender whose token or signature is not at fault. */
public enum RefusalCause {
  TOO_LARGE,
  INVALID,
  ROLE_NOT_ALLOWED,
  /** A repetition of the request can succeed. */
  TEMPORARY,
  /** The body was not read, so its signature was not checked. Anybody can cause this. */
  UNVERIFIED;

  /** How long a refusal is reported. Alertmanager sends a group every 5 minutes by default. */
  public static final Duration REPORTED_FOR = Duration.ofMinutes(15);

  private static final int CONTENT_TOO_LARGE = 413;

  /** Returns the cause of a refusal; empty if the verification has failed. */
  public static Optional<RefusalCause> of(EndpointRefusal refusal) {
    return switch (refusal.reason()) {
      case NO_SIGNATURE,
          WRONG_SIGNATURE,
          WRONG_TIME,
          NO_CREDENTIALS,
          WRONG_CREDENTIALS,
          NO_SECRET ->
          Optional.empty();
      case ROLE_NOT_ALLOWED -> Optional.of(ROLE_NOT_ALLOWED);
      case INCOMPLETE -> Optional.of(TEMPORARY);
      case BAD_PAYLOAD, BAD_ELEMENT, LIMIT -> Optional.of(of(refusal.problem()));
    };
  }

  /** Returns the cause of the answer to a verified request. */
  public static RefusalCause of(Problem problem) {
    if (problem.status() == CONTENT_TOO_LARGE) {
      return TOO_LARGE;
    }
    return ElementReplies.isTemporary(problem) ? TEMPORARY : INVALID;
  }

  /** Returns the cause as metrics show it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
