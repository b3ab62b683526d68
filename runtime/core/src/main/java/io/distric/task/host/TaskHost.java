package io.distric.task.host;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A program that loads a file with tasks, and runs them for the requests in its standard input.
 * Responses go to its standard output. Arguments: a shared library, and the maximum size of an
 * output.
 */
public final class TaskHost {

  /** Stack size of the thread that runs tasks: as much as the main thread of a program in C has. */
  private static final int STACK_BYTES = 8 << 20;

  /** Unit of the function {@code clock} on all systems with POSIX. */
  private static final long CLOCKS_PER_SECOND = 1_000_000;

  /** Added to each limit, because the system measures processor time in whole seconds. */
  private static final int CPU_SECONDS_EXTRA = 2;

  private final DataOutputStream replies;
  private final BlockingQueue<TaskCall> calls = new ArrayBlockingQueue<>(1);
  private volatile @Nullable HostedTasks tasks;

  private TaskHost(DataOutputStream replies) {
    this.replies = replies;
  }

  /** Runs the program for a shared library. */
  public static void main(String[] arguments) throws InterruptedException {
    run(() -> new SharedLibrary(arguments[0], Integer.parseInt(arguments[1])));
  }

  /** Runs the program for any file with tasks. */
  public static void run(HostedTasks.Loader loader) throws InterruptedException {
    // Tasks may use standard input and output too, so that the node needs other descriptors.
    try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(new FileInputStream("/proc/self/fd/0")));
        DataOutputStream out =
            new DataOutputStream(
                new BufferedOutputStream(new FileOutputStream("/proc/self/fd/1")))) {
      try (Arena arena = Arena.ofConfined()) {
        CFunctions.call("dup2", CFunctions.call("open", CFunctions.text(arena, "/dev/null")), 0);
      }
      // The output of tasks goes to standard error, which the node logs.
      CFunctions.call("dup2", 2, 1);
      TaskHost host = new TaskHost(out);
      Thread.setDefaultUncaughtExceptionHandler((thread, e) -> end(e));
      host.read(
          in,
          Thread.ofPlatform().name("task").stackSize(STACK_BYTES).start(() -> host.work(loader)));
    } catch (IOException e) {
      // The node has ended.
      Runtime.getRuntime().halt(0);
    }
  }

  private static void end(Throwable e) {
    e.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  private void read(DataInputStream in, Thread worker) throws IOException, InterruptedException {
    while (true) {
      TaskCall call = TaskCall.read(in);
      HostedTasks running = tasks;
      if (call.kind() != TaskCall.Kind.STOP) {
        calls.put(call);
      } else if (running != null) {
        running.stop();
        worker.interrupt();
      }
    }
  }

  private void work(HostedTasks.Loader loader) {
    try {
      HostedTasks loaded = load(loader);
      while (true) {
        TaskCall call = calls.take();
        limitProcessorTime(Instant.ofEpochMilli(call.deadline()));
        CallReplies answer = new CallReplies(replies);
        answer.end(loaded.call(call, answer));
      }
    } catch (IOException | InterruptedException e) {
      // The file cannot be used, the task was asked to stop, or the node has ended.
      Runtime.getRuntime().halt(1);
    }
  }

  private HostedTasks load(HostedTasks.Loader loader) throws IOException {
    try {
      SystemCallFilter.install(SystemCallFilter.Replacing.DENIED);
      HostedTasks loaded = loader.load();
      String types = String.join("\n", loaded.types());
      tasks = loaded;
      TaskReply.of(TaskReply.Kind.LOADED, types).write(replies);
      return loaded;
    } catch (IOException e) {
      TaskReply.of(TaskReply.Kind.UNUSABLE, String.valueOf(e.getMessage())).write(replies);
      throw e;
    }
  }

  /** Ends the process if a task uses more than one processor on average. */
  private static void limitProcessorTime(Instant deadline) {
    long used = CFunctions.call(CFunctions.find("clock")) / CLOCKS_PER_SECOND;
    long left = Math.max(0, Duration.between(Instant.now(), deadline).toSeconds());
    ResourceLimit.CPU.set(used + left + CPU_SECONDS_EXTRA);
  }
}
