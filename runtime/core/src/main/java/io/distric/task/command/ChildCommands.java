package io.distric.task.command;

import io.distric.dsl.ast.TaskError;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Runs commands as children of this process. Thread-safe. */
final class ChildCommands implements CommandRunner {

  /** Time in which a child such as {@code tee} can write the rest of the output. */
  private static final Duration LATE_OUTPUT = Duration.ofSeconds(1);

  /** Time to empty the pipes after all known processes have ended, even on a stalled host. */
  private static final Duration READING_MAX = Duration.ofSeconds(10);

  private final Supervisor supervisor;

  ChildCommands(Supervisor supervisor) {
    this.supervisor = supervisor;
  }

  @Override
  public int run(Path file, TaskContext context, CommandStreams streams)
      throws InterruptedException, CommandVariables.UnfitException, NoExitException {
    Optional<String> fault = CommandFile.fault(file);
    if (fault.isPresent()) {
      throw NoExitException.notStarted(file, ", because " + fault.get());
    }
    byte[] input = PlainJson.write(context.input());
    Supervisor.Started command;
    try {
      command = supervisor.start(file, CommandVariables.of(context, CommandVariables.ENCODING));
    } catch (IOException e) {
      throw NoExitException.notStarted(file, ": " + e.getMessage());
    }
    try {
      return await(command, input, streams, context.log());
    } catch (IOException e) {
      throw new NoExitException(
          TaskError.EFFECT_UNKNOWN.code(),
          "the processes of %s can still run, because the worker %s"
              .formatted(CommandFile.type(file), e.getMessage()));
    }
  }

  private int await(Supervisor.Started command, byte[] input, CommandStreams streams, TaskLog log)
      throws InterruptedException, IOException {
    String reason = "the attempt was interrupted";
    try {
      streams.open(command.process(), input);
      command.process().waitFor();
      var _ = streams.awaitEnd(LATE_OUTPUT);
      reason = "the command has ended before its children";
    } finally {
      supervisor.end(command, reason, log::warn);
    }
    if (!streams.awaitEnd(READING_MAX)) {
      log.warn(
          "a process that the worker cannot find keeps the output of the command open; the attempt"
              + " ends without it");
    }
    return command.process().exitValue();
  }
}
