package io.distric.verticle.admin;

import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Call;
import io.distric.verticle.http.Handlers;
import io.distric.verticle.http.PathIds;
import io.distric.verticle.http.Routes;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.eventbus.EventBus;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Routes that send a signal to a workflow instance, retry it, or move it to another version of its
 * workflow. Thread-safe.
 */
public final class OperatorRoutes implements Routes {

  /**
   * Client name of the messages that start a new instance as a retry. The same for all operators,
   * so that a repeated retry starts no further instance: ids are compared only within a client.
   */
  private static final String RETRIES = "retry";

  private final InstanceQueries queries;
  private final InstanceRoutes instances;
  private final Function<String, List<Entry.Definition>> workflows;
  private final BlockingReads threads;
  private final SignalRequests signals;
  private final InstantSource clock = InstantSource.system();

  /**
   * Creates the routes.
   *
   * @param workflows returns the current definitions of a workflow and its child workflows
   * @param signalNames returns the names of the signals for which they wait
   */
  public OperatorRoutes(
      InstanceQueries queries,
      InstanceRoutes instances,
      Function<String, List<Entry.Definition>> workflows,
      Function<String, Set<String>> signalNames,
      BlockingReads threads) {
    this.queries = queries;
    this.instances = instances;
    this.workflows = workflows;
    this.threads = threads;
    this.signals = new SignalRequests(queries, instances, signalNames, threads);
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("sendSignal", signals::toInstance);
    handlers.on("sendSignalByKey", signals::toBusinessKey);
    handlers.on("retryInstance", this::retry);
    handlers.on("moveInstance", this::move);
  }

  static UUID id(Call call) {
    return PathIds.parse(call.pathParam("id"));
  }

  private void retry(Call call) {
    EventBus bus = call.vertx().eventBus();
    UUID id = id(call);
    String from = call.request().getParam("from");
    threads.json(call, () -> retry(bus, id, from));
  }

  private JsonText retry(EventBus bus, UUID id, @Nullable String from) throws Exception {
    InstanceRecord failed = instances.find(id);
    InstanceRecord.Parent parent = failed.parent();
    if (parent != null) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "instance %1$s belongs to instance %2$s; retry instance %2$s"
                  .formatted(id, parent.instance())));
    }
    if (from == null
        && (failed.status() == Status.COMPENSATED || failed.status() == Status.CANCELLED)) {
      // It was undone or cancelled, so it starts again as a new instance.
      UUID again =
          WorkflowStarter.start(
              bus,
              RETRIES,
              failed.workflow(),
              failed.input(),
              forRetry(failed.fields()),
              "retry-" + id,
              clock.millis());
      OperatorRequests.awaitApplied(() -> queries.find(again).isPresent());
      return instances.json(instances.find(again));
    }
    OptionalInt partition = queries.deadLetterPartition(id);
    if (partition.isEmpty()) {
      throw refused(
          failed,
          failed.status() == Status.COMPENSATED || failed.status() == Status.CANCELLED
              ? "can only be retried from its beginning; leave out 'from'"
              : "cannot be retried, because it is not in the list of dead letters");
    }
    OperatorRequests.submit(bus, partition.getAsInt(), new Command.RetryInstance(id, from));
    OperatorRequests.awaitApplied(() -> instances.find(id).completedAt() != failed.completedAt());
    return instances.json(instances.find(id));
  }

  private static TaggedFields forRetry(TaggedFields fields) {
    return TaggedFields.NONE
        .with(Field.MESSAGE, fields.text(Field.MESSAGE))
        .with(Field.BUSINESS_KEY, fields.text(Field.BUSINESS_KEY))
        .with(Field.KEY_LIMIT, fields.text(Field.KEY_LIMIT));
  }

  private void move(Call call) {
    EventBus bus = call.vertx().eventBus();
    UUID id = id(call);
    String to = Objects.requireNonNullElse(call.request().getParam("to"), "latest");
    threads.json(call, () -> move(bus, id, to));
  }

  /** Moves an instance to the latest version of its workflow, or to another one. */
  private JsonText move(EventBus bus, UUID id, String to) throws Exception {
    InstanceRecord instance = instances.find(id);
    List<Entry.Definition> latest = workflows.apply(instance.workflow());
    if (latest.isEmpty()) {
      throw new RefusedException(
          ProblemCode.ITEM_NOT_FOUND.problem(
              "the catalog has no workflow '%s'".formatted(instance.workflow())));
    }
    long newest = latest.getFirst().version();
    long version =
        to.equals("latest")
            ? newest
            : CatalogRequest.number(to, "to must be 'latest' or the number of a version");
    OptionalInt partition =
        instance.completedAt() == 0 ? queries.partition(id) : queries.deadLetterPartition(id);
    if (partition.isEmpty()) {
      throw refused(
          instance, "cannot be moved, because it is neither open nor in the list of dead letters");
    }
    // The catalog has only the newest definitions, so the partition must already have others.
    List<Entry.Definition> known = version == newest ? latest : List.of();
    OperatorRequests.submit(
        bus, partition.getAsInt(), new Command.MoveInstance(id, version, known));
    OperatorRequests.awaitApplied(() -> instances.find(id).version() == version);
    return instances.json(instances.find(id));
  }

  static RefusedException refused(InstanceRecord instance, String why) {
    return new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem(
            "instance %s with the status '%s' %s"
                .formatted(instance.id(), instance.status().word(), why)));
  }
}
