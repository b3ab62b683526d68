package io.distric.task.command;

import io.distric.dsl.ast.TaskError;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.nio.file.Path;

/** A way to run the file of a command. */
interface CommandRunner {

  /** Returns the exit code, when all processes of the attempt have ended. */
  int run(Path file, TaskContext context, CommandStreams streams)
      throws InterruptedException, CommandVariables.UnfitException, NoExitException;

  /** An attempt has failed without an exit code. */
  final class NoExitException extends Exception {
    private static final long serialVersionUID = 1;
    private static final String NOT_ISOLATED = "isolation_unavailable";

    private final String code;

    NoExitException(String code, String message) {
      super(message);
      this.code = code;
    }

    /** The reason follows the words "was not started". */
    static NoExitException notStarted(Path file, String reason) {
      return new NoExitException("command_unavailable", file + " was not started" + reason);
    }

    static NoExitException notIsolated(Path file) {
      return new NoExitException(
          NOT_ISOLATED,
          file
              + " was not started, because this system cannot hide the files of the worker from it;"
              + " use Linux 5.13 or later with Landlock, or turn off execute.isolationRequired");
    }

    TaskOutcome outcome() {
      boolean retryable = !code.equals(NOT_ISOLATED) && TaskError.isRetryable(code);
      return new TaskOutcome.Failed(code, String.valueOf(getMessage()), retryable);
    }
  }
}
