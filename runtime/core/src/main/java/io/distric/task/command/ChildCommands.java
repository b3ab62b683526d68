package io.distric.task.command;

import io.distric.dsl.ast.TaskError;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs commands as children of this process. Thread-safe. */
final class ChildCommands implements CommandRunner {

  /** Time in which a child such as {@code tee} can write the rest of the output. */
  private static final Duration LATE_OUTPUT = Duration.ofSeconds(1);

  /** Time to empty the pipes after all known processes have ended, even on a stalled host. */
  private static final Duration READING_MAX = Duration.ofSeconds(10);

  private final Supervisor supervisor;

  /** Null for commands that are not isolated. */
  private final @Nullable CommandSandbox sandbox;

  ChildCommands(Supervisor supervisor) {
    this(supervisor, null);
  }

  private ChildCommands(Supervisor supervisor, @Nullable CommandSandbox sandbox) {
    this.supervisor = supervisor;
    this.sandbox = sandbox;
  }

  /** Returns a runner whose commands are isolated. */
  ChildCommands in(CommandSandbox limited) {
    return new ChildCommands(supervisor, limited);
  }

  boolean isIsolatedByDefault() {
    return sandbox != null && sandbox.config().isolatedCommands().isDefault();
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
      List<String> launcher = sandbox == null ? List.of() : sandbox.launcher(file);
      command =
          supervisor.start(launcher, file, CommandVariables.of(context, CommandVariables.ENCODING));
    } catch (IOException e) {
      throw NoExitException.notStarted(file, ": " + e.getMessage());
    }
    try {
      return await(file, command, input, streams, context);
    } catch (IOException e) {
      throw new NoExitException(
          TaskError.EFFECT_UNKNOWN.code(),
          "the processes of %s can still run, because the worker %s"
              .formatted(CommandFile.type(file), e.getMessage()));
    }
  }

  private int await(
      Path file,
      Supervisor.Started command,
      byte[] input,
      CommandStreams streams,
      TaskContext context)
      throws InterruptedException, IOException, NoExitException {
    TaskLog log = context.log();
    String reason = "the attempt was interrupted";
    try {
      if (sandbox == null) {
        streams.open(command.process(), input);
        command.process().waitFor();
      } else {
        sandbox.awaitLimits(file, command.process());
        ProcessFamily family = supervisor.family(command);
        long allowed = sandbox.cpuMillis(context.deadline());
        long ofLauncher = family.cpuMillisOfRoots();
        streams.open(command.process(), input);
        if (!CommandSandbox.awaitExit(command.process(), family, ofLauncher + allowed)) {
          reason = "the command has used up its processor time";
          throw CommandSandbox.overused(file, allowed);
        }
      }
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
