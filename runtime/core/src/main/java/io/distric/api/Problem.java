package io.distric.api;

import io.distric.cause.Cause;
import io.distric.dsl.source.Diagnostic;
import java.util.List;

/**
 * An error response (RFC 9457).
 *
 * @param status HTTP status
 * @param code error code, {@code DC-nnnn}
 * @param title short description, the same for all problems with this code
 * @param detail sentence that explains the error and how to correct it
 * @param pointer JSON pointer or position in the input; empty if unknown
 * @param retryAfterSeconds delay before the next attempt; 0: not specified
 * @param outcomeUnknown whether the request may have been accepted; the client should repeat it
 *     with the same message id
 * @param diagnostics errors in rules; can be empty
 * @param cause the cause by which other code decides
 */
public record Problem(
    int status,
    String code,
    String title,
    String detail,
    String pointer,
    int retryAfterSeconds,
    boolean outcomeUnknown,
    List<Diagnostic> diagnostics,
    Cause cause)
    implements Reply {

  public Problem {
    diagnostics = List.copyOf(diagnostics);
  }

  /** Creates a problem without a special cause. */
  public Problem(
      int status,
      String code,
      String title,
      String detail,
      String pointer,
      int retryAfterSeconds,
      boolean outcomeUnknown,
      List<Diagnostic> diagnostics) {
    this(
        status,
        code,
        title,
        detail,
        pointer,
        retryAfterSeconds,
        outcomeUnknown,
        diagnostics,
        Cause.OTHER);
  }

  /** Creates a problem without the optional fields. */
  public static Problem of(int status, String code, String title, String detail) {
    return new Problem(status, code, title, detail, "", 0, false, List.of());
  }

  /** Returns the same problem with a cause. */
  public Problem because(Cause why) {
    return new Problem(
        status, code, title, detail, pointer, retryAfterSeconds, outcomeUnknown, diagnostics, why);
  }

  /** Creates the refusal of a request that was not accepted, and that another leader may take. */
  public static Problem withoutLeader(String why) {
    return ProblemCode.NOT_READY
        .retry("nothing was accepted: " + why + "; try again", 1)
        .because(Cause.NO_LEADER);
  }
}
