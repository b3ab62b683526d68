package io.distric.task.command;

/** The parts of an attempt that only commands use. */
public interface CommandAttempt {

  /** Returns whether the task has the option {@code ok}, and completes with an exit code. */
  boolean accepts(int exitCode);

  /** Returns the lines of standard error that the log has kept, without secrets. */
  String errors();

  /** Lets the worker keep a long log, because commands print many lines at once. */
  void extendLog();
}
