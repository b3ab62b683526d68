package io.distric.verticle.http;

import io.distric.access.VisibleText;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.cause.Cause;

/** Tells clients in the header {@code WWW-Authenticate} why a token is refused (RFC 6750). */
final class BearerChallenge {

  private static final String PLAIN = "Bearer realm=\"distric\"";
  private static final String REFUSED = "the access token is refused: ";
  private static final int CAUSE_CHARS_MAX = 400;

  private BearerChallenge() {}

  /** Returns the error for an invalid access token. */
  static Problem refusedToken(String cause) {
    String text = VisibleText.of(cause);
    int shown = Math.min(text.codePointCount(0, text.length()), CAUSE_CHARS_MAX);
    return ProblemCode.UNAUTHORIZED
        .problem(REFUSED + text.substring(0, text.offsetByCodePoints(0, shown)))
        .because(Cause.INVALID_TOKEN);
  }

  /** Returns the value of the header for an error with status 401. */
  static String of(Problem problem) {
    if (problem.cause() != Cause.INVALID_TOKEN) {
      return PLAIN;
    }
    // The description allows only ASCII, without quotes and backslashes.
    String cause = problem.detail().substring(REFUSED.length()).replaceAll("[^ !#-\\[\\]-~]", "?");
    return PLAIN + ", error=\"invalid_token\", error_description=\"" + cause + "\"";
  }
}
