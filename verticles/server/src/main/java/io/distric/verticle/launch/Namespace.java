package io.distric.verticle.launch;

import io.distric.config.NodeConfig;
import io.distric.task.run.TaskRegistry;
import io.distric.telemetry.Health;
import io.distric.verticle.cluster.Cluster;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.members.NodeNews;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.util.stream.IntStream;

/**
 * A namespace other than {@code default} on this node. It has logs, verticles and routes of its
 * own, and shares the threads and ports of the node. Thread-safe.
 */
final class Namespace implements AutoCloseable {

  private final OpenResources resources = new OpenResources();
  private final OpenResources entrances = new OpenResources();
  private final Place place;
  private NamespaceEngine engine;
  private ClientServers servers;
  private volatile boolean handsOver = true;

  /**
   * What a namespace has for itself on a node.
   *
   * @param folder open, with its identity read; the caller closes it
   */
  record Place(
      NodeConfig config, DataFolder folder, Health health, PrometheusMeterRegistry registry) {}

  /** Connects a namespace to its other coordinators. */
  @FunctionalInterface
  interface Connector {
    /**
     * Opens the connections.
     *
     * @param loops have the event bus of the namespace
     */
    Cluster connect(EventLoops loops) throws IOException, InterruptedException;
  }

  @SuppressWarnings("NullAway.Init") // start() sets the fields before open() returns
  private Namespace(Place place) {
    this.place = place;
  }

  /**
   * Opens a namespace. Returns when it has caught up and serves clients.
   *
   * @throws IOException if it cannot start; the message is for the operator
   * @throws InterruptedException after all parts were closed again
   */
  static Namespace open(SharedParts node, NodePorts ports, Place place, Connector connector)
      throws IOException, InterruptedException {
    Namespace namespace = new Namespace(place);
    try {
      namespace.start(node, ports, connector);
      return namespace;
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      boolean interrupted = Thread.interrupted();
      namespace.closeWithoutHandOver();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw failed;
    }
  }

  private void start(SharedParts node, NodePorts ports, Connector connector)
      throws IOException, InterruptedException {
    NodeConfig config = place.config();
    KeyGate gate =
        ports
            .access()
            .gate()
            .forNamespace(config.scope().name(), config.scope().id(), config.ingest());
    TaskRegistry tasks = NamespaceEngine.loadTasks(config, resources);
    OpenResources journals = new OpenResources();
    resources.add("journals", journals::close);
    EventLoops loops = node.loops().scoped();
    resources.add("event bus", loops::close);
    Cluster cluster = connector.connect(loops);
    resources.add("connections to other nodes", cluster::close);
    cluster.identifyWorkers(gate);
    engine = new NamespaceEngine(node, place, loops, tasks, resources);
    engine.start(cluster, journals);
    servers = new ClientServers(engine, ports.access());
    servers.status().setHttpPort(ports.ports().http());
    ServedNamespace served = servers.start(gate, ports.clusterRoutes(), ports.backups());
    engine.readiness().awaitReachable(Node.FAULT_TIMEOUT, engine.folderRead);
    resources.add("entrances", entrances::close);
    ports.add(engine, served, entrances);
    resources.add("backups", ports.backups().add(engine));
    showMetrics(node.metrics());
    engine.handOverAtClose(() -> handsOver);
    servers.startLeaderWork(
        new NodeNews(config.coordinate().leaseDuration(), config.execute().silenceMax()));
    cluster.announceStarted();
    servers.startSources(
        fault -> place.health().register("sources", () -> Health.Result.down(fault)));
  }

  private void showMetrics(NamespaceMetrics metrics) {
    NodeConfig config = place.config();
    Partitions partitions = engine.partitions;
    metrics.add(
        config.scope().id(),
        new NamespaceMetrics.Open(
            place.registry(),
            () -> place.health().report().up(),
            () ->
                IntStream.range(0, partitions.size())
                    .anyMatch(p -> partitions.isFull(p, config.coordinate()))));
    resources.add("metrics", () -> metrics.remove(config.scope().id()));
  }

  /** Returns its logs, catalog and connections. */
  NamespaceEngine engine() {
    return engine;
  }

  /** Waits for accepted messages, and then leaves the clients to other coordinators. */
  void closeEntrances() {
    entrances.close();
  }

  /** Lets other coordinators lead, waits for accepted messages, and closes all parts. */
  @Override
  public void close() {
    resources.close();
  }

  /** Closes all parts, also if this node leads. */
  void closeWithoutHandOver() {
    handsOver = false;
    close();
  }
}
