package io.distric.verticle.pauses;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.runs.InvalidStartException;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.match.MalformedMessage;
import io.distric.partition.PartitionChoice;
import io.distric.protocol.Addresses;
import io.distric.verticle.coordinate.ScheduledRuns;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Parameters;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.messages.PlannedTimes;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs schedules outside of their planned times, and knows their last runs. Thread-safe. */
final class Schedules {

  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final PartitionChoice choice;
  private final Supplier<ActiveCatalog> catalog;

  /** Creates the service. */
  Schedules(
      PartitionGateway gateway,
      InstanceQueries queries,
      Supplier<ActiveCatalog> catalog,
      PartitionChoice choice) {
    this.choice = choice;
    this.gateway = gateway;
    this.queries = queries;
    this.catalog = catalog;
  }

  PlannedTimes.Runs runs(String schedule) {
    return queries.runsOf(schedule);
  }

  /**
   * Starts the workflow of a schedule with its parameters and options.
   *
   * @param messageId a repetition with this id starts nothing, and gets the first receipt
   * @param plannedAt the time of the run, or a day in the zone of the schedule; null: the current
   *     time
   */
  Receipt run(String id, Client client, String messageId, @Nullable String plannedAt) {
    if (!choice.isKnown()) {
      throw new RefusedException(
          ProblemCode.NOT_READY.retry("the node has not loaded its partitions yet", 1));
    }
    ActiveCatalog active = catalog.get();
    Schedule schedule =
        active.model().schedules().stream()
            .filter(it -> it.id().equals(id))
            .findFirst()
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.ITEM_NOT_FOUND.problem("there is no schedule '" + id + "'")));
    Instant now = gateway.clock().instant();
    Instant past =
        plannedAt == null
            ? null
            : Parameters.time("planned_at", plannedAt, now, ZoneId.of(schedule.zone()));
    if (past != null && (past.isAfter(now) || past.isBefore(Instant.EPOCH))) {
      throw RefusedException.badParameter(
          "schedule '%s' cannot run for %s; planned_at must be between 1970 and the current time"
              .formatted(id, past),
          "planned_at");
    }
    try {
      ScheduledRuns.Manual run =
          ScheduledRuns.manual(
                  active, schedule, client.requester(), messageId, past, now.toEpochMilli())
              .placed(active, choice);
      return gateway.accept(Addresses.coordinate(run.batch().partition()), run::withReplyTo);
    } catch (MalformedMessage | InvalidStartException e) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "schedule '%s' cannot start its workflow: %s. Correct the schedule"
                  .formatted(id, e.getMessage())));
    }
  }
}
