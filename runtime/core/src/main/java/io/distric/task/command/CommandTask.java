package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.task.HiddenFiles;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A task type that runs an executable file. No process of an attempt outlasts it. */
public final class CommandTask implements TaskPlugin {

  /** The parameters and the result that all commands have. */
  public static final TaskSignature SIGNATURE =
      TaskSignature.of("Runs a command of the worker.")
          .acceptingOthers()
          .result("stdout", TaskSignature.Shape.TEXT)
          .result("json", TaskSignature.Shape.ANY)
          .result("exit_code", TaskSignature.Shape.NUMBER)
          .result("stderr", TaskSignature.Shape.TEXT);

  /** With these codes, shells and common programs exit when they cannot open a file. */
  private static final Set<Integer> EXITS_OF_DENIAL = Set.of(1, 2, 126);

  private static final String TRUST =
      "; the command is isolated. If it needs files, set execute.isolatedCommands to requested,"
          + " with which all commands can read the keys and data of this node";

  /** A longer line is left out of an error, because a cut could keep a secret from being masked. */
  private static final int QUOTED_CHARS_MAX = 500;

  private static final int LOGGED_OUTPUT_CHARS = 2000;
  private static final int JSON_DEPTH_MAX = 64;

  private final String type;
  private final Path file;
  private final CommandRunner runner;

  CommandTask(String type, Path file, CommandRunner runner) {
    this.type = type;
    this.file = file;
    this.runner = runner;
  }

  /** Returns the same command in a sandbox. A command that {@link #isDetached} has none. */
  public CommandTask isolated(
      Isolation limits, ExecuteConfig config, boolean required, HiddenFiles hidden) {
    if (!(runner instanceof ChildCommands children)) {
      throw new IllegalStateException("the root command " + type + " cannot be isolated");
    }
    return new CommandTask(
        type, file, children.in(new CommandSandbox(limits, config, required, hidden)));
  }

  /** Returns whether the attempts outlive this process. */
  public boolean isDetached() {
    return runner instanceof RootCommands;
  }

  /**
   * Returns whether a command that has failed with this code has run, and so can have an effect.
   */
  public static boolean hasRun(String code) {
    return code.startsWith(TaskError.EXIT);
  }

  @Override
  public String name() {
    return type;
  }

  @Override
  public Optional<TaskSignature> signature() {
    return Optional.of(SIGNATURE);
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    if (context instanceof CommandAttempt attempt) {
      attempt.extendLog();
    }
    CommandStreams streams = new CommandStreams(context.log(), context.resultBytesMax());
    try {
      return outcome(runner.run(file, context, streams), streams, context);
    } catch (InterruptedException e) {
      logOutput(streams, context.log());
      throw e;
    } catch (CommandVariables.UnfitException e) {
      return TaskOutcome.rejected(
          TaskError.BAD_INPUT.code(), type + " was not started, because " + e.getMessage());
    } catch (CommandRunner.NoExitException e) {
      logOutput(streams, context.log());
      return e.outcome();
    }
  }

  private TaskOutcome outcome(int exit, CommandStreams streams, TaskContext context) {
    CommandFile.warning(file).ifPresent(context.log()::warn);
    CommandAttempt accepting = context instanceof CommandAttempt it && it.accepts(exit) ? it : null;
    if (exit != 0 && accepting == null) {
      logOutput(streams, context.log());
      String line = streams.lastLine();
      String quoted = line.isEmpty() || line.length() > QUOTED_CHARS_MAX ? "" : ": " + line;
      boolean denied =
          runner instanceof ChildCommands children
              && children.isIsolatedByDefault()
              && EXITS_OF_DENIAL.contains(exit);
      return TaskOutcome.failed(
          TaskError.EXIT + exit,
          type + " has exited with " + exit + quoted + (denied ? TRUST : ""));
    }
    if (streams.outputBytes() > context.resultBytesMax()) {
      return TaskOutcome.rejected(
          TaskError.RESULT_TOO_LARGE.code(),
          "%s has written %d bytes to its standard output, but execute.resultBytesMax allows %d; write them to standard error or to a file"
              .formatted(type, streams.outputBytes(), context.resultBytesMax()));
    }
    Map<String, Object> result = result(streams.output(), context.log());
    if (accepting != null) {
      result.put("exit_code", exit);
      result.put("stderr", accepting.errors());
    }
    return TaskOutcome.completed(result);
  }

  /** An attempt that fails has no result, and many programs explain their errors here. */
  private static void logOutput(CommandStreams streams, TaskLog log) {
    if (streams.hasLoggedAllOutput()) {
      return;
    }
    byte[] output = streams.output();
    String text = new String(output, UTF_8).stripTrailing();
    if (text.isEmpty() || streams.outputBytes() > output.length) {
      return;
    }
    int from = text.lastIndexOf('\n', text.length() - LOGGED_OUTPUT_CHARS) + 1;
    log.info(
        (from == 0 ? "standard output:\n" : "end of standard output:\n") + text.substring(from));
  }

  @SuppressWarnings("NullAway") // the output can be the JSON value null
  private static Map<String, Object> result(byte[] output, TaskLog log) {
    String text = new String(output, UTF_8);
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("stdout", text);
    if (!Arrays.equals(text.getBytes(UTF_8), output)) {
      log.warn("the standard output is not UTF-8, so stdout has U+FFFD in place of some bytes");
      return result;
    }
    try {
      // Workflows cannot read any part of a result that the parser of the engine refuses.
      var _ = Json.parse(output, 0, output.length, JSON_DEPTH_MAX);
      result.put("json", PlainJson.readValue(output));
    } catch (MalformedJson | IOException e) {
      if (text.stripLeading().startsWith("{")) {
        log.warn(
            "the result has no json, because the standard output is invalid: " + e.getMessage());
      }
    }
    return result;
  }
}
