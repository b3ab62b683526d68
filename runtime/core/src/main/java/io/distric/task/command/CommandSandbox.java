package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.TaskError;
import io.distric.task.HiddenFiles;
import io.distric.task.SandboxJvm;
import io.distric.task.command.CommandRunner.NoExitException;
import io.distric.task.host.Sandbox;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Puts one attempt of a command into the {@link Sandbox} of the plugins.
 *
 * @param limits of the task
 * @param required whether the command must not start if the system cannot hide files from it
 */
record CommandSandbox(
    Isolation limits, ExecuteConfig config, boolean required, HiddenFiles hidden) {

  private static final long HEAP_BYTES = 16 << 20;
  private static final long START_CHECK_MILLIS = 5;
  private static final long CPU_CHECK_MILLIS_MIN = 20;
  private static final int REASON_BYTES_MAX = 500;

  /**
   * The shell sets the limit for memory, because the JVM could not go on under a low one. Its empty
   * line tells the worker that all limits hold.
   */
  private static final String LAST_STEP = "ulimit -d \"$0\" && echo && exec \"$@\"";

  /** Returns a program that sets the limits, and then runs its further arguments. */
  List<String> launcher(Path file) throws IOException {
    List<String> classes = SandboxJvm.classes(Sandbox.class);
    long bytesMax = config.isolatedBytesMax();
    long bytes = limits.memoryBytes() > 0 ? Math.min(limits.memoryBytes(), bytesMax) : bytesMax;
    List<String> words =
        new ArrayList<>(
            SandboxJvm.command(HEAP_BYTES, limits.denyNetwork(), limits.denyProcesses()));
    // The JVM writes its warnings to standard output, which is the result of the command.
    words.add("-Xlog:disable");
    words.add("-D" + Sandbox.FILTERED + "=true");
    words.add("-D" + Sandbox.FILES_REQUIRED + '=' + required);
    words.addAll(List.of("-cp", String.join(File.pathSeparator, classes)));
    words.addAll(List.of(Sandbox.class.getName(), Long.toString(bytesMax)));
    // The file can be a link that leads out of its folder.
    words.add(file.toString());
    words.addAll(hidden.readableIn(file.resolveSibling(".")));
    words.add(SandboxJvm.HOME.toString());
    words.addAll(classes);
    words.addAll(
        List.of(Sandbox.COMMAND, Supervisor.SHELL, "-c", LAST_STEP, Long.toString(bytes >> 10)));
    return words;
  }

  /** Waits until the limits hold. A failure of the launcher must not look like an exit code. */
  void awaitLimits(Path file, Process process) throws InterruptedException, NoExitException {
    try {
      InputStream output = process.getInputStream();
      while (output.available() == 0
          && !process.waitFor(START_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        // The JVM still starts.
      }
      if (output.read() == '\n') {
        return;
      }
      if (process.waitFor() == Sandbox.UNPROTECTED) {
        throw NoExitException.notIsolated(file);
      }
      throw new IOException(
          new String(process.getErrorStream().readNBytes(REASON_BYTES_MAX), UTF_8).strip());
    } catch (IOException e) {
      throw NoExitException.notStarted(file, ", because its sandbox has failed: " + e.getMessage());
    }
  }

  /** Returns the processor time of an attempt: that of its task, or one processor on average. */
  long cpuMillis(Instant deadline) {
    return limits.cpuMillis() > 0
        ? limits.cpuMillis()
        : Duration.between(Instant.now(), deadline).toMillis();
  }

  /**
   * Waits until a command has exited. Returns false if its processes have first used too much
   * processor time.
   *
   * @param cpuMillisMax including the time of the launcher
   */
  static boolean awaitExit(Process process, ProcessFamily family, long cpuMillisMax)
      throws InterruptedException, IOException {
    int processors = Runtime.getRuntime().availableProcessors();
    for (long left = cpuMillisMax - family.cpuMillisOfRoots();
        left >= 0;
        left = cpuMillisMax - family.cpuMillis()) {
      // A check reads all of /proc, so it waits until the limit can have been reached.
      long pause = Math.max(CPU_CHECK_MILLIS_MIN, left / processors);
      if (process.waitFor(pause, TimeUnit.MILLISECONDS)) {
        return true;
      }
    }
    return false;
  }

  /** Has the code of a plugin in this case, because the command may have had its effect. */
  static NoExitException overused(Path file, long cpuMillis) {
    return new NoExitException(
        TaskError.CONNECTION_LOST.code(),
        "%s used more than %d ms of processor time; if it needs more, raise limits.cpu of the task"
            .formatted(CommandFile.type(file), cpuMillis));
  }
}
