package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.cause.Cause;
import io.distric.replica.ReplicaGroup;
import java.time.Duration;

/**
 * Replies to clients whose commands the replicated log did not accept or confirm.
 *
 * @param log the log of the partition
 */
record LogProblems(ReplicaGroup log) {

  private static final int RETRY_SECONDS = 1;

  /** The reply of a node that stops. */
  static final Problem STOPPING =
      ProblemCode.NOT_READY
          .retry("the node is shutting down", RETRY_SECONDS)
          .because(Cause.NO_LEADER);

  /** The reply to messages from another node, if their rules were replaced too long ago. */
  static final Problem OLD_RULES =
      ProblemCode.NOT_READY
          .retry(
              "the node that received the message does not have the newest rules yet; try again",
              RETRY_SECONDS)
          .because(Cause.OLD_RULES);

  /** The reply to a start with {@code once} while another partition does not answer. */
  static final Problem KEYS_UNKNOWN =
      ProblemCode.NOT_READY.retry(
          "the workflow has once, and another partition has not confirmed that the business key is"
              + " free; nothing was started, so try again",
          RETRY_SECONDS);

  /** Whether a request was certainly not accepted, and another leader may accept it. */
  static boolean lacksLeader(Problem problem) {
    return problem.cause() == Cause.NO_LEADER;
  }

  /** Nothing was accepted, because this replica does not lead. */
  Problem notLeading() {
    return Problem.withoutLeader(whyNotLeading());
  }

  /** Nothing was accepted, because no leader took the request in time. */
  Problem noLeaderWithin(Duration timeout) {
    return Problem.withoutLeader(
        "no leader of replicated log '%s' took the request within %d ms"
                .formatted(log.name(), timeout.toMillis())
            + " (coordinate.proposalTimeout)");
  }

  /** The commands may be in the log. */
  Problem outcomeUnknown(String why) {
    return ProblemCode.OUTCOME_UNKNOWN.unknown(why, RETRY_SECONDS);
  }

  /** Translates a failure of {@link ReplicaGroup#submit}. */
  Problem of(Throwable failure) {
    Throwable cause = cause(failure);
    return switch (cause) {
      case ReplicaGroup.NotLeadingException _ -> notLeading();
      case ReplicaGroup.EntryTooLargeException _ ->
          // A problem without a retry: the entry would be too large again.
          ProblemCode.EFFECTS_TOO_LARGE.problem(
              "the message starts too many workflows for one log entry, or their parameters are too"
                  + " long: "
                  + cause.getMessage());
      default -> outcomeUnknown(String.valueOf(failure.getMessage()));
    };
  }

  /** Returns the exception of the log, which a future can wrap into another one. */
  static Throwable cause(Throwable failure) {
    return failure.getCause() == null ? failure : failure.getCause();
  }

  private String whyNotLeading() {
    ReplicaGroup.Status status = log.status();
    if (!status.running()) {
      return "replicated log '" + log.name() + "' does not run: " + status.detail();
    }
    return status.leads()
        ? "replicated log '" + log.name() + "' accepts no entries at the moment (see /health/ready)"
        : "this node does not lead replicated log '" + log.name() + "'";
  }
}
