package io.distric.verticle.instances;

import io.distric.api.InstanceJson;
import io.distric.command.EngineFeature;
import io.distric.verticle.repair.RepairWarnings;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.LateLogExpiry;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.verticle.workers.LiveLogReader;
import io.vertx.core.Vertx;
import java.util.List;

/** Reads and changes the instances of a namespace, for requests and for other subjects. */
public final class InstanceSubject implements Subject {

  private final RunningNamespace namespace;
  private final ConnectedWorkers workers;
  private final Instances instances;
  private final InstanceRepairs repairs;
  private final InstanceRoutes reading;

  public InstanceSubject(RunningNamespace namespace, ConnectedWorkers workers) {
    this.namespace = namespace;
    this.workers = workers;
    instances = new Instances(namespace.gateway, namespace.queries, this::latest);
    repairs =
        new InstanceRepairs(
            instances,
            namespace.gateway,
            namespace.queries,
            this::latest,
            new RepairWarnings(() -> namespace.model().workflows()),
            () -> EngineFeature.SAFE_PLANS.isIn(namespace.upgrade.highestLevel()));
    reading =
        new InstanceRoutes(
            namespace.queries,
            instances,
            namespace.reads,
            workers,
            namespace::reportedStatus,
            new InstanceJson(client -> namespace.clients.service().state().logins().who(client)),
            new InstanceNotes(
                namespace.queries, id -> WorkflowHeading.find(namespace.activeCatalog(), id)),
            filterNames(),
            new LiveLogReader(namespace)::addTo);
    new LateLogExpiry(namespace).start();
  }

  @Override
  public List<Routes> routes() {
    BlockingReads reads = namespace.reads;
    return List.of(
        reading,
        new InstanceRoute(instances, reading, reads, namespace.config.ingest()),
        new MoveAllRoute(new WorkflowMoves(repairs), reads),
        new WorkflowOverviewRoutes(namespace.catalog.reference(), namespace.queries, reads),
        new OperatorRoutes(repairs, reading, reads),
        new SignalRoutes(
            signals(),
            states(),
            reading,
            id -> namespace.activeCatalog().signals(id),
            namespace.clients.gate().rates(),
            reads,
            namespace.config.ingest()),
        new DeadLetterRoutes(
            deadLetters(),
            () -> RequestSelection.listsOf(namespace.partitions),
            reads,
            filterNames()));
  }

  public Instances instances() {
    return instances;
  }

  public InstanceRepairs repairs() {
    return repairs;
  }

  /** Returns the routes that write an instance as the answer to a request. */
  public InstanceRoutes reading() {
    return reading;
  }

  public Signals signals() {
    return new Signals(namespace.gateway, namespace.queries, instances);
  }

  /** Returns the waits for the messages of one event loop. */
  public StateWaits stateWaits(Vertx vertx) {
    return new StateWaits(
        vertx, states(), namespace.reads, namespace.config.ingest().inflightMax());
  }

  private States states() {
    return new States(namespace.gateway, namespace.queries, () -> namespace.model().workflows());
  }

  public DeadLetters deadLetters() {
    return new DeadLetters(repairs);
  }

  public FilterNames filterNames() {
    return new FilterNames(() -> namespace.model().workflows());
  }

  /** Returns why instances wait at this moment. */
  public Reasons reasons() {
    return new Reasons(
        namespace.queries, new WorkerSupply(workers, namespace::reportedStatus, namespace.queries));
  }

  /** Returns the version of a workflow in the active catalog. */
  public WorkflowMoves.Target latest(String workflow) {
    return WorkflowMoves.Target.latest(namespace.activeCatalog(), workflow);
  }
}
