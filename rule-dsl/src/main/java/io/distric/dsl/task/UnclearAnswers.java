package io.distric.dsl.task;

import io.distric.dsl.ast.TaskError;
import java.util.Set;

/** Recognizes the errors of HTTP tasks after which the server may have done its work. */
public final class UnclearAnswers {

  private static final Set<String> READING = Set.of("http.get", "http.head", "http.options");

  private UnclearAnswers() {}

  /** Returns whether a step of a type may have had an effect, although it failed with a status. */
  public static boolean isUnclear(String type, int status) {
    return TaskError.mayHideEffect("http_" + status) && !READING.contains(type);
  }
}
