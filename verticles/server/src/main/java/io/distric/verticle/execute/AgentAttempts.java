package io.distric.verticle.execute;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.task.command.RootCommands;
import io.distric.task.run.TaskRunner;
import io.vertx.core.Context;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work that an agent adds to the attempts of a worker: it logs each command, and ends the root
 * commands that no thread follows. Confined to the worker's context, except for {@link #run}.
 */
final class AgentAttempts {

  private static final Logger LOG = LoggerFactory.getLogger(AgentAttempts.class);

  private final RootCommands root;
  private final Set<AttemptId> stopping = new HashSet<>();

  AgentAttempts(RootCommands root) {
    this.root = root;
  }

  /** Runs an attempt on its thread. The log gets no error message, which can quote parameters. */
  Command run(RunningAttempts.Attempt attempt, TaskRunner runner) {
    Assignment task = attempt.assignment();
    String name =
        "%s (instance %s, task %s, attempt %s)"
            .formatted(task.type(), task.instance(), task.task(), task.attempt());
    LOG.info("Command {} {}", name, root.hasBegun(attempt.id()) ? "continues" : "starts");
    Command report = runner.run(task, attempt.log());
    if (!(report instanceof Command.FailTask failed)) {
      LOG.info("Command {} has completed", name);
      return report;
    }
    LOG.warn("Command {} has failed with {}", name, failed.code());
    if (!root.hasBegun(attempt.id())) {
      return report;
    }
    // A continued attempt can be interrupted before it reaches its command.
    root.stop(attempt.id());
    return TaskRunner.afterEffect(failed).withLog(attempt.log().lines());
  }

  /** Ends an attempt that an earlier process can have begun, and then calls back. */
  void stop(AttemptId attempt, Context context, Runnable onEnded) {
    if (!stopping.add(attempt)) {
      return;
    }
    Thread.startVirtualThread(
        () -> {
          root.stop(attempt);
          context.runOnContext(
              _ -> {
                stopping.remove(attempt);
                onEnded.run();
              });
        });
  }

  /** Deletes the record of an attempt when a coordinator has stored a report about its end. */
  void onStored(Command report, RunningAttempts attempts) {
    AttemptId attempt =
        switch (report) {
          case Command.CompleteTask it -> new AttemptId(it.task(), it.attempt());
          case Command.FailTask it -> new AttemptId(it.task(), it.attempt());
          case Command.ConfirmEnd it -> new AttemptId(it.task(), it.attempt());
          default -> null;
        };
    if (attempt != null && attempts.find(attempt) == null) {
      root.forget(attempt);
    }
  }
}
