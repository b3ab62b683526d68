package io.distric.verticle.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.Scope;
import org.jspecify.annotations.Nullable;

/** The errors for messages beyond the rate of their namespace. */
public final class NamespaceRate {

  private NamespaceRate() {}

  /** Returns the error if messages would exceed the rate. Does not count them. */
  public static @Nullable Problem refusal(Scope scope, int messages) {
    if (scope.rate().perSecond() == 0) {
      return null;
    }
    int seconds = scope.rate().waitSeconds(messages, System.nanoTime());
    return seconds == 0 ? null : exceeded(scope, seconds);
  }

  /** Returns the error for a message that can be sent again after some seconds. */
  public static Problem exceeded(Scope scope, int seconds) {
    return ProblemCode.OVERLOADED.retry(
        ("the namespace '%s' exceeded its limit of %d messages per second at this coordinator; try"
                + " again, or raise the limit with 'distric namespace limit %s --rate N'")
            .formatted(scope.name(), scope.rate().perSecond(), scope.name()),
        seconds);
  }
}
