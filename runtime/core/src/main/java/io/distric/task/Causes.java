package io.distric.task;

import java.util.Objects;
import java.util.stream.Stream;

/** Describes the exception of a task in its error message. */
public final class Causes {

  /** Causes can form a cycle. */
  private static final int CAUSES_MAX = 8;

  private Causes() {}

  /** Names an exception and its causes, except those that an outer one quotes. */
  public static String summary(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .map(Throwable::toString)
        .reduce((text, cause) -> text.contains(cause) ? text : text + "; caused by " + cause)
        .orElseThrow();
  }
}
