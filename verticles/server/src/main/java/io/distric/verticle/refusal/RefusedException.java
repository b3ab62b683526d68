package io.distric.verticle.refusal;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses a request. The client gets the problem as response. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // never serialized
  private final Problem problem;

  public RefusedException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  /** Refuses a parameter of a request, or a key of its body. */
  public static RefusedException badParameter(String detail, String key) {
    return new RefusedException(ProblemCode.BAD_PARAMETER.at(detail, key));
  }

  /** Refuses a cursor that is not from the requested list. */
  public static RefusedException badCursor(String cursor) {
    return new RefusedException(
        ProblemCode.BAD_PAGE.at(
            "'" + cursor + "' is not a cursor of this list; use \"next\" of the previous page",
            "cursor"));
  }

  /** Throws if there is a problem. */
  public static void ifPresent(Optional<Problem> problem) {
    ifPresent(problem.orElse(null));
  }

  /** Throws if there is a problem. */
  public static void ifPresent(@Nullable Problem problem) {
    if (problem != null) {
      throw new RefusedException(problem);
    }
  }

  public Problem problem() {
    return problem;
  }
}
