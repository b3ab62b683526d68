package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.tracing.LogIds;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes an exception that has prevented a decision: an exceeded limit, or a bug. */
final class Faults {

  /** Operators filter by this name. */
  private static final Logger LOG =
      LoggerFactory.getLogger("io.distric.workflow.decide.EntryProcessor");

  private Faults() {}

  /** Returns the rejection of a command. */
  static Outcome rejection(EntryContext context, Throwable fault) {
    Event.Failure limit = Failures.ofLimit(fault);
    if (limit != null) {
      boolean lasts = fault instanceof ValueTooLargeException;
      return new Outcome.Rejection(
          lasts ? Outcome.Reason.VALUE_TOO_LARGE : Outcome.Reason.NOT_POSSIBLE, limit.message());
    }
    LOG.error(
        "Partition {} rejects a command of log entry {} because of a bug",
        context.partition(),
        context.index(),
        fault);
    return new Outcome.Rejection(
        Outcome.Reason.INTERNAL,
        "an internal error prevented this command; nothing was changed. The node's log has"
            + " details");
  }

  /**
   * Logs that an instance fails, if the reason is a bug.
   *
   * @param undoes whether its completed tasks can still be undone
   */
  static void log(InstanceState instance, Event.Failure cause, Throwable fault, boolean undoes) {
    if (undoes && Failures.ofLimit(fault) != null) {
      return;
    }
    try (LogIds _ = LogIds.of(instance.header.trace())) {
      LOG.error(
          "Workflow instance {} fails because of a bug{}: {}",
          instance.header.id(),
          undoes ? "" : ", and its completed tasks are not undone",
          cause.message(),
          fault);
    }
  }
}
