package io.distric.endpoint;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.Locale;

/** An endpoint refuses a request. The message has no secret and no text of an unverified sender. */
public final class EndpointRefusal extends Exception {

  private static final long serialVersionUID = 1L;

  /** Why a request is refused. */
  public enum Reason {
    NO_SIGNATURE,
    WRONG_SIGNATURE,
    WRONG_TIME,
    NO_CREDENTIALS,
    WRONG_CREDENTIALS,
    NO_SECRET,
    ROLE_NOT_ALLOWED,
    BAD_PAYLOAD,
    /** Some elements of a list are refused for good. */
    BAD_ELEMENT,
    /** Some elements of a list must be sent again. */
    INCOMPLETE,
    LIMIT;

    /** Returns the reason as metrics show it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Reason reason;
  private final transient Problem problem;

  public EndpointRefusal(Reason reason, Problem problem) {
    super(problem.detail(), null, false, false);
    this.reason = reason;
    this.problem = problem;
  }

  static EndpointRefusal ofSignature(Reason reason, String detail) {
    return new EndpointRefusal(reason, ProblemCode.BAD_SIGNATURE.problem(detail));
  }

  static EndpointRefusal ofPayload(String detail) {
    return new EndpointRefusal(
        Reason.BAD_PAYLOAD, ProblemCode.BAD_ENDPOINT_PAYLOAD.problem(detail));
  }

  public Reason reason() {
    return reason;
  }

  /** Returns the answer for the sender. */
  public Problem problem() {
    return problem;
  }
}
