package io.distric.verticle.execute;

import io.distric.command.Command;
import io.distric.dsl.ast.TaskError;
import io.distric.task.run.BegunAttempt;
import io.distric.task.run.TaskRunner;
import io.distric.task.run.TaskThread;
import io.distric.verticle.execute.RunningAttempts.Attempt;
import io.vertx.core.Context;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the attempts that can wait, with a thread if they need one. Confined to the worker's
 * context.
 *
 * @param onReturned gets the report of each attempt, on the context
 */
record AttemptThreads(
    Context context,
    TaskRunner runner,
    @Nullable AgentAttempts agent,
    BiConsumer<Attempt, Command> onReturned) {

  void start(Attempt attempt, TaskThread kind) {
    BegunAttempt begun = runner.begin(attempt.assignment(), attempt.log());
    if (begun != null) {
      attempt.waitsFor(begun.response());
      var _ =
          begun
              .response()
              .whenComplete((_, _) -> context.runOnContext(_ -> resume(attempt, begun)));
      return;
    }
    Supplier<Command> work =
        () ->
            agent == null
                ? runner.run(attempt.assignment(), attempt.log())
                : agent.run(attempt, runner);
    if (kind != TaskThread.PLATFORM || !run(attempt, Thread.ofPlatform().daemon(), work)) {
      run(attempt, Thread.ofVirtual(), work);
    }
  }

  private void resume(Attempt attempt, BegunAttempt begun) {
    if (begun.endsQuickly().getAsBoolean()) {
      onReturned.accept(attempt, begun.rest().get());
    } else {
      run(attempt, Thread.ofVirtual(), begun.rest());
    }
  }

  /** Without a report, the attempt would keep its slot for good. */
  private Command reportOf(Attempt attempt, Supplier<Command> work) {
    try {
      return work.get();
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      // The message of the exception can quote a secret.
      String message = "the attempt has ended with " + e.getClass().getName();
      return runner.failure(attempt.assignment(), TaskError.PLUGIN_ERROR.code(), message);
    }
  }

  /** Runs work on a new thread. Returns false if the system does not allow more threads. */
  private boolean run(Attempt attempt, Thread.Builder threads, Supplier<Command> work) {
    Runnable reporting =
        () -> {
          Command report = reportOf(attempt, work);
          context.runOnContext(_ -> onReturned.accept(attempt, report));
        };
    Thread thread = threads.name(attempt.assignment().type()).unstarted(reporting);
    attempt.runsOn(thread);
    try {
      thread.start();
      return true;
    } catch (OutOfMemoryError e) {
      // The JVM also throws this error at the thread limit of the system or container.
      return false;
    }
  }
}
