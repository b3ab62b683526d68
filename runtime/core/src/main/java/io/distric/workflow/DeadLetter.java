package io.distric.workflow;

import io.distric.api.Event;
import java.util.Objects;
import java.util.UUID;

/**
 * A workflow instance that ended as {@code failed}, and was neither retried nor discarded.
 *
 * @param step id of the step that failed; empty if no step did, for example after a deadline
 * @param error failure of the instance
 * @param createdAt start in milliseconds since the epoch
 * @param failedAt end in milliseconds since the epoch
 */
public record DeadLetter(
    UUID instance,
    String workflow,
    long version,
    String step,
    Event.Failure error,
    long createdAt,
    long failedAt) {

  private static final Event.Failure UNKNOWN = new Event.Failure("unknown", "");

  static DeadLetter of(InstanceState failed) {
    InstanceHeader header = failed.header;
    return new DeadLetter(
        header.id(),
        header.plan.workflow,
        header.plan.version,
        failed.failedTask < 0 ? "" : header.plan.node(failed.failedTask).id(),
        Objects.requireNonNullElse(failed.error, UNKNOWN),
        header.createdAt,
        DeadLetters.endedAt(failed));
  }
}
