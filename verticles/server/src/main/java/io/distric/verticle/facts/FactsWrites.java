package io.distric.verticle.facts;

import io.distric.api.ProblemCode;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsOutcome;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.refusal.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Sends the command of a request to the log {@code facts}. */
final class FactsWrites {

  private static final Duration LEADER_WAIT = Duration.ofSeconds(10);
  private static final long RETRY_MILLIS = 20;

  private FactsWrites() {}

  /** Waits while the log is being created, or changes its leader. */
  static FactsOutcome submit(FactsLog log, FactsCommand command) throws InterruptedException {
    long deadline = System.nanoTime() + LEADER_WAIT.toNanos();
    while (true) {
      String why = "the cluster has not created it yet";
      try {
        // The limits come with the secret.
        if (log.machine().secret().length > 0) {
          return log.submit(List.of(command)).get().getFirst();
        }
      } catch (ExecutionException failed) {
        why = notAccepted(Objects.requireNonNullElse(failed.getCause(), failed));
      }
      if (!log.expectsLeader() || System.nanoTime() - deadline > 0) {
        throw new RefusedException(FactsLog.unreachable(why));
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  /** Returns why the log has no leader. Throws an exception for other failures. */
  private static String notAccepted(Throwable cause) {
    return switch (cause) {
      case ReplicaGroup.NotLeadingException _ -> FailureText.of(cause);
      case ReplicaGroup.EntryTooLargeException _ ->
          throw new RefusedException(
              ProblemCode.BODY_TOO_LARGE.problem(
                  "the change needs more than replica.entryBytesMax; send smaller parts"));
      default ->
          throw new RefusedException(
              ProblemCode.OUTCOME_UNKNOWN.unknown(
                  "the replicated log 'facts' has not confirmed the change; send it again", 1));
    };
  }
}
