package io.distric.dsl.task;

import java.util.Set;

/** Recognizes the errors of HTTP tasks after which the server may have done its work. */
public final class UnclearAnswers {

  private static final Set<String> READING = Set.of("http.get", "http.head", "http.options");
  private static final Set<Integer> STATUSES = Set.of(500, 502, 504);

  private UnclearAnswers() {}

  /** Returns whether a step of a type may have had an effect, although it failed with a status. */
  public static boolean isUnclear(String type, int status) {
    return STATUSES.contains(status) && !READING.contains(type);
  }
}
