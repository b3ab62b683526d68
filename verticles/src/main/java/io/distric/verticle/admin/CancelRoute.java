package io.distric.verticle.admin;

import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.PathIds;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.eventbus.EventBus;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;

/** The route that cancels a workflow instance. Thread-safe. */
final class CancelRoute {

  /** Error code of a cancelled instance. */
  private static final String CANCELLED = "cancelled";

  private final InstanceQueries queries;
  private final InstanceRoutes instances;
  private final BlockingReads threads;

  CancelRoute(InstanceQueries queries, InstanceRoutes instances, BlockingReads threads) {
    this.queries = queries;
    this.instances = instances;
    this.threads = threads;
  }

  void mount(Router router) {
    router.post("/api/v1/instances/:id/cancel").handler(this::cancel);
  }

  private void cancel(RoutingContext context) {
    EventBus bus = context.vertx().eventBus();
    UUID id = PathIds.parse(Objects.requireNonNull(context.pathParam("id")));
    String reason =
        Objects.requireNonNullElse(
            context.request().getParam("reason"), "an operator cancelled it");
    boolean now = CatalogRequest.flag(context.request(), "now");
    threads.json(context, () -> cancel(bus, new Command.CancelInstance(id, reason, now)));
  }

  /** Cancels an instance, and waits until this node shows the change. */
  private JsonText cancel(EventBus bus, Command.CancelInstance cancel) throws Exception {
    UUID id = cancel.instance();
    InstanceRecord open = instances.find(id);
    if (open.completedAt() != 0) {
      throw ended(open);
    }
    submit(bus, cancel);
    OperatorRequests.awaitApplied(() -> isApplied(instances.find(id), cancel.now()));
    InstanceRecord cancelled = instances.find(id);
    if (cancelled.status() == Status.COMPLETED) {
      throw ended(cancelled);
    }
    return instances.json(cancelled);
  }

  private static boolean isApplied(InstanceRecord instance, boolean now) {
    return instance.completedAt() != 0 || (!now && isCancelled(instance));
  }

  private void submit(EventBus bus, Command.CancelInstance cancel) {
    OptionalInt partition = queries.partition(cancel.instance());
    if (partition.isEmpty()) {
      // The instance has ended since it was read.
      return;
    }
    try {
      OperatorRequests.submit(bus, partition.getAsInt(), cancel);
    } catch (RefusedException refused) {
      if (refused.problem().status() != ProblemCode.INSTANCE_NOT_FOUND.status()) {
        throw refused;
      }
    }
  }

  private static boolean isCancelled(InstanceRecord instance) {
    return instance.status() == Status.CANCELLED
        || (instance.error() != null && instance.error().code().equals(CANCELLED));
  }

  private static RefusedException ended(InstanceRecord instance) {
    return new RefusedException(
        ProblemCode.INSTANCE_ENDED.problem(
            "instance %s cannot be cancelled, because it has ended with the status '%s'"
                .formatted(instance.id(), instance.status().word())));
  }
}
