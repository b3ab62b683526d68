package io.distric.task.isolation;

import com.fasterxml.jackson.core.JsonFactory;
import io.distric.dsl.json.JsonIndex;
import io.distric.security.HostAuthorities;
import io.distric.task.HiddenFiles;
import io.distric.task.JarHost;
import io.distric.task.SandboxJvm;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskPlugin;
import io.distric.task.host.Sandbox;
import io.distric.task.host.TaskCall;
import io.distric.task.host.TaskHost;
import io.distric.task.host.TaskReply;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A process that runs the tasks of a plugin file, for one thread at a time. */
final class TaskProcess {

  /** Maximum time in which a process starts and loads the file. */
  static final Duration START_MAX = Duration.ofSeconds(60);

  private static final Logger LOG = LoggerFactory.getLogger(TaskProcess.class);

  /** A task gets this time to end after a request to stop. */
  private static final Duration STOP_MAX = Duration.ofSeconds(1);

  /** How often the processor time of an attempt with such a limit is checked. */
  private static final Duration CPU_CHECK = Duration.ofMillis(20);

  private final Process process;
  private final ProcessLimits limits;
  private final ProcessLog log;
  private final DataOutputStream requests;
  private final int outputBytesMax;
  private final long startedNanos = System.nanoTime();

  /** The task types of the file; null until it is loaded. */
  private @Nullable List<String> types;

  /** Has space for the response to a request and for the end of the process. */
  private final BlockingQueue<TaskReply> replies = new ArrayBlockingQueue<>(2);

  private final AtomicLong calls = new AtomicLong();

  /** Takes the log lines of the current request. */
  private volatile TaskLog attemptLog = TaskLog.NONE;

  private TaskProcess(Process process, ProcessLimits limits, ProcessLog log, int outputBytesMax) {
    this.limits = limits;
    this.process = process;
    this.log = log;
    this.requests = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
    this.outputBytesMax = outputBytesMax;
  }

  /**
   * Starts a process. It then loads the file, and {@link #awaitTypes} returns the result.
   *
   * @param file absolute path of a shared library or JAR file
   * @param outputBytesMax maximum size of a result
   */
  static TaskProcess start(Path file, ProcessLimits limits, int outputBytesMax, HiddenFiles hidden)
      throws IOException {
    boolean jar = file.toString().endsWith(".jar");
    List<String> classes =
        jar
            ? SandboxJvm.classes(
                JarHost.class,
                TaskPlugin.class,
                JsonFactory.class,
                JsonIndex.class,
                PemReader.class)
            : SandboxJvm.classes(TaskHost.class);
    File folder = file.resolveSibling(".").normalize().toFile();
    List<String> java =
        new ArrayList<>(
            SandboxJvm.command(limits.heapBytes(), limits.denyNetwork(), limits.denyProcesses()));
    Optional<Path> authorities = HostAuthorities.file().filter(Files::isRegularFile);
    authorities.ifPresent(it -> java.add("-D" + HostAuthorities.PROPERTY + '=' + it));
    java.addAll(List.of("-cp", String.join(File.pathSeparator, classes)));

    // The process first runs Sandbox, which sets limits and then replaces itself by the second JVM.
    List<String> command = new ArrayList<>(java);
    command.addAll(List.of(Sandbox.class.getName(), Long.toString(limits.bytesMax())));
    command.add(SandboxJvm.HOME.toString());
    command.addAll(ReadableFiles.of(file, hidden));
    authorities.ifPresent(it -> command.add(it.toString()));
    command.addAll(classes);
    command.add(Sandbox.COMMAND);
    command.addAll(java);
    command.addAll(List.of((jar ? JarHost.class : TaskHost.class).getName(), file.toString()));
    command.add(Integer.toString(outputBytesMax));

    ProcessBuilder builder = new ProcessBuilder(command).directory(folder);
    // The environment of a node can contain keys.
    builder.environment().clear();
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    String name = String.valueOf(file.getFileName());
    ProcessLog errors = ProcessLog.start(name, process, limits);
    TaskProcess started = new TaskProcess(process, limits, errors, outputBytesMax);
    Thread.ofPlatform().daemon().name("replies of " + name).start(started::read);
    return started;
  }

  private void read() {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(process.getInputStream()))) {
      while (accept(TaskReply.read(in, outputBytesMax))) {
        // The next response.
      }
      // The queue is full, because the process sent responses without requests.
      kill();
    } catch (EOFException e) {
      LOG.debug("The process {} of an isolated task has ended", process.pid());
    } catch (IOException e) {
      LOG.debug("The process {} of an isolated task sent an invalid response", process.pid(), e);
      kill();
    }
    try {
      replies.put(TaskReply.of(TaskReply.Kind.ENDED, log.reason()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if there is no space for the response. */
  private boolean accept(TaskReply reply) {
    if (reply.kind() != TaskReply.Kind.LOGGED) {
      return replies.offer(reply);
    }
    int level = Math.clamp(reply.result(), 0, JarHost.LEVELS.size() - 1);
    attemptLog.write(JarHost.LEVELS.get(level), reply.asText());
    return true;
  }

  /**
   * Waits until the file is loaded. Kills the process if it needs more than {@link #START_MAX}.
   *
   * @return the task types of the file, or null if it is not loaded yet
   * @throws IOException if the file cannot be used; the message is for the operator
   */
  @Nullable List<String> awaitTypes(Duration timeout) throws IOException, InterruptedException {
    if (types != null) {
      return types;
    }
    Duration left = START_MAX.minusNanos(System.nanoTime() - startedNanos);
    boolean isLast = left.compareTo(timeout) <= 0;
    TaskReply reply = replies.poll((isLast ? left : timeout).toMillis(), TimeUnit.MILLISECONDS);
    if (reply == null && isLast) {
      kill();
      throw new IOException("it was not loaded within " + START_MAX.toSeconds() + " s");
    }
    if (reply == null) {
      return null;
    }
    if (reply.kind() != TaskReply.Kind.LOADED) {
      kill();
      boolean ended = reply.kind() == TaskReply.Kind.ENDED;
      throw new IOException((ended ? "its process " : "") + reply.asText());
    }
    types = reply.asText().lines().toList();
    return types;
  }

  /**
   * Sends a request, and waits for the response. If it does not arrive in time, or the thread is
   * interrupted, the task is asked to stop, and the process is killed a second later. The method
   * returns when the process has ended.
   *
   * @param cpuMillis processor time after which the process is killed; 0: no such limit
   * @param lines takes the lines that the task logs
   * @return the response, or null if it did not arrive in time
   */
  @Nullable TaskReply call(TaskCall call, Duration timeout, long cpuMillis, TaskLog lines)
      throws InterruptedException {
    calls.incrementAndGet();
    log.beginAttempt();
    attemptLog = lines;
    send(call);
    return await(timeout, cpuMillis);
  }

  ProcessLimits limits() {
    return limits;
  }

  /** Number of requests. Any thread. */
  long calls() {
    return calls.get();
  }

  private void send(TaskCall call) {
    try {
      call.write(requests);
    } catch (IOException e) {
      LOG.debug("The process {} of an isolated task has ended", process.pid(), e);
    }
  }

  private @Nullable TaskReply await(Duration timeout, long cpuMillis) throws InterruptedException {
    TaskReply reply = null;
    try {
      reply =
          cpuMillis > 0
              ? watch(timeout, cpuMillis)
              : replies.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return reply;
    } finally {
      if (reply == null) {
        send(TaskCall.of(TaskCall.Kind.STOP, "", 0, new byte[0]));
        killSoon();
      }
    }
  }

  /**
   * Waits for the response, and measures the processor time, which Linux limits only in seconds.
   */
  private @Nullable TaskReply watch(Duration timeout, long cpuMillis) throws InterruptedException {
    long begin = System.nanoTime();
    long usedBefore = cpuMillis();
    while (timeout.minusNanos(System.nanoTime() - begin).isPositive()) {
      TaskReply reply = replies.poll(CPU_CHECK.toMillis(), TimeUnit.MILLISECONDS);
      if (reply != null) {
        return reply;
      }
      if (cpuMillis() - usedBefore > cpuMillis) {
        killAndWait();
        return TaskReply.of(
            TaskReply.Kind.ENDED,
            "used more than %d ms of processor time; if it needs more, raise limits.cpu of the task"
                .formatted(cpuMillis));
      }
    }
    return null;
  }

  private long cpuMillis() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  /**
   * Kills the process when the task has ended, but at the latest after {@link #STOP_MAX}. Ignores
   * interrupts, because the worker confirms the end of the attempt when its thread has returned.
   */
  private void killSoon() {
    long end = System.nanoTime() + STOP_MAX.toNanos();
    boolean interrupted = false;
    while (true) {
      try {
        replies.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    killAndWait();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void killAndWait() {
    kill();
    var _ = process.toHandle().onExit().join();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Ends the process, and those that it has started. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
