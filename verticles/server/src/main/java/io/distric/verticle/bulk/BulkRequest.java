package io.distric.verticle.bulk;

import io.distric.api.InstanceFilter;
import io.distric.api.Status;
import io.distric.verticle.instances.DeadLetterSelection;
import io.distric.verticle.instances.Exclusions;
import io.distric.verticle.repair.Acceptance;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The request for a bulk action. An instance has to meet all conditions.
 *
 * @param accepted the effects that the sender accepts
 * @param closed the statuses of the selected instances that are neither open nor dead letters
 * @param exclusions the conditions that are false
 * @param failure conditions that only dead letters can meet, or null
 * @param attention whether only instances count that need attention
 * @param rate maximum number of instances in a second; a dry run has no limit
 * @param filterJson the conditions as the client wrote them
 * @param confirms id of the dry run that limits the action; null in a stored request
 */
record BulkRequest(
    BulkOperation operation,
    Acceptance accepted,
    InstanceFilter filter,
    Set<Status> closed,
    Exclusions exclusions,
    @Nullable DeadLetterSelection failure,
    boolean attention,
    int rate,
    boolean dryRun,
    String filterJson,
    @Nullable String confirms) {

  /** Returns whether open instances can match. */
  boolean selectsOpen() {
    return operation.reachesOpen()
        && failure == null
        && filter.end().isEmpty()
        && filter.statuses().stream().anyMatch(status -> !status.terminal());
  }

  /** Returns whether closed instances can match. */
  boolean selectsClosed() {
    return !closed.isEmpty() && failure == null && !attention && !filter.paused();
  }

  /** Returns whether dead letters can match. */
  boolean selectsDeadLetters() {
    return operation.reachesDeadLetters()
        && !filter.paused()
        && filter.statuses().contains(Status.FAILED);
  }
}
