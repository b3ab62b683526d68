package io.distric.task;

import io.distric.dsl.ast.TaskError;

/** An attempt cannot start, because of a secret or a connection. The message is for users. */
final class UnresolvedException extends Exception {

  private static final long serialVersionUID = 1;

  private final TaskError error;

  UnresolvedException(TaskError error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  TaskError error() {
    return error;
  }
}
