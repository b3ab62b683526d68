package io.distric.task.isolation;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.task.HiddenFiles;
import io.distric.task.api.TaskLog;
import io.distric.task.host.TaskCall;
import io.distric.task.host.TaskReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * The processes that run the tasks of a shared library or JAR file. Each attempt has a process for
 * itself, which later attempts with the same limits use again. The worker limits how many attempts
 * run at once. Thread-safe.
 */
public final class TaskProcesses {

  /** A process ends after this time without a task. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(5);

  private final Path file;
  private final ExecuteConfig config;
  private final HiddenFiles hidden;
  private final ConcurrentLinkedDeque<TaskProcess> idle = new ConcurrentLinkedDeque<>();

  /** Creates processes when they are needed. {@code file} is an absolute path. */
  public TaskProcesses(Path file, ExecuteConfig config, HiddenFiles hidden) {
    this.hidden = hidden;
    this.file = file;
    this.config = config;
  }

  /**
   * Loads the file in a process.
   *
   * @throws IOException if the file cannot be used; the message is for the operator
   */
  public List<IsolatedTask> load() throws IOException, InterruptedException {
    TaskProcess process = start(limits(Isolation.PROCESS));
    List<String> types = Objects.requireNonNull(process.awaitTypes(TaskProcess.START_MAX));
    idle.push(process);
    return types.stream().map(this::task).toList();
  }

  /** Returns a task type of the file, which runs in these processes. */
  public IsolatedTask task(String type) {
    return new IsolatedTask(type, this, config, Isolation.PROCESS);
  }

  private ProcessLimits limits(Isolation isolation) {
    return ProcessLimits.of(isolation, isJar(), config);
  }

  boolean isJar() {
    return file.toString().endsWith(".jar");
  }

  /**
   * Sends a request to an idle process, or to a new one.
   *
   * @param timeout includes the time in which a new process starts
   * @return the response, or null if it did not arrive in time
   */
  @Nullable TaskReply call(TaskCall call, Duration timeout, Isolation isolation, TaskLog log)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    TaskProcess process = take(limits(isolation));
    if (!awaitLoaded(process, timeout)) {
      return null;
    }
    TaskReply reply =
        process.call(
            call, timeout.minusNanos(System.nanoTime() - begin), isolation.cpuMillis(), log);
    // Without a reply, TaskProcess kills the process.
    if (reply != null && reply.kind() != TaskReply.Kind.ENDED) {
      idle.push(process);
    }
    return reply;
  }

  /** Returns an idle process with these limits, or starts one. */
  private TaskProcess take(ProcessLimits limits) throws IOException {
    idle.removeIf(process -> !process.isAlive());
    for (TaskProcess process : idle) {
      if (process.limits().equals(limits) && idle.remove(process)) {
        return process;
      }
    }
    // Otherwise, tasks with many different limits would leave many idle processes.
    TaskProcess oldest = idle.size() >= config.isolatedTasks() ? idle.pollLast() : null;
    if (oldest != null) {
      oldest.kill();
    }
    return start(limits);
  }

  /**
   * Waits until a process has loaded the file. If the time is too short for that, or the attempt is
   * cancelled, later attempts use the process when no other one is idle.
   */
  private boolean awaitLoaded(TaskProcess process, Duration timeout)
      throws IOException, InterruptedException {
    try {
      boolean loaded = process.awaitTypes(timeout) != null;
      if (!loaded) {
        idle.addLast(process);
      }
      return loaded;
    } catch (InterruptedException cancelled) {
      idle.addLast(process);
      throw cancelled;
    }
  }

  private TaskProcess start(ProcessLimits limits) throws IOException {
    TaskProcess process = TaskProcess.start(file, limits, config.resultBytesMax(), hidden);
    Thread.ofVirtual().name("idle processes").start(() -> killWhenIdle(process));
    return process;
  }

  private void killWhenIdle(TaskProcess process) {
    try {
      while (process.isAlive()) {
        long calls = process.calls();
        Thread.sleep(IDLE_MAX);
        if (process.calls() == calls && idle.remove(process)) {
          process.kill();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
