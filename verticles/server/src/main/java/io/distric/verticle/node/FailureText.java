package io.distric.verticle.node;

import java.util.Objects;

/** Describes exceptions in messages for users. */
public final class FailureText {

  private FailureText() {}

  /** Returns the message of an exception, or its class if it has none. */
  public static String of(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }
}
