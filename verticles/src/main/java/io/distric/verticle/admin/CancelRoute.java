package io.distric.verticle.admin;

import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Call;
import io.distric.verticle.http.Handlers;
import io.distric.verticle.http.PathIds;
import io.distric.verticle.http.Routes;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.eventbus.EventBus;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;

/** The route that cancels a workflow instance. Thread-safe. */
public final class CancelRoute implements Routes {

  /** Error code of a cancelled instance. */
  private static final String CANCELLED = "cancelled";

  private final InstanceQueries queries;
  private final InstanceRoutes instances;
  private final BlockingReads threads;

  public CancelRoute(InstanceQueries queries, InstanceRoutes instances, BlockingReads threads) {
    this.queries = queries;
    this.instances = instances;
    this.threads = threads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("cancelInstance", this::cancel);
  }

  private void cancel(Call call) {
    EventBus bus = call.vertx().eventBus();
    UUID id = PathIds.parse(call.pathParam("id"));
    String reason =
        Objects.requireNonNullElse(call.request().getParam("reason"), "an operator cancelled it");
    boolean now = CatalogRequest.flag(call.request(), "now");
    threads.json(call, () -> cancel(bus, new Command.CancelInstance(id, reason, now)));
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
