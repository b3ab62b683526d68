package io.distric.verticle.namespace;

import io.distric.config.NodeConfig;
import io.distric.telemetry.Health;
import io.distric.verticle.cluster.Cluster;
import io.distric.verticle.cluster.Placement;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.process.Exemplars;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.running.Place;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.SharedParts;
import io.distric.verticle.vertx.EventLoops;
import java.io.IOException;

/**
 * A namespace other than {@code default} on this node. It has logs, verticles and routes of its
 * own, and shares the threads and ports of the node. Thread-safe.
 */
final class Namespace implements AutoCloseable {

  private final OpenResources resources = new OpenResources();
  private final OpenResources entrances = new OpenResources();
  private final RunningNamespace parts;
  private volatile boolean handsOver = true;

  /**
   * Opens a namespace. Returns when it has caught up and serves clients.
   *
   * @param folder open, with its identity read; the caller closes it
   * @throws IOException if it cannot start; the message is for the operator
   * @throws InterruptedException after all parts were closed again
   */
  Namespace(
      NamespaceHost host, Placement placement, NodeConfig config, DataFolder folder, Health health)
      throws IOException, InterruptedException {
    try {
      Place place =
          Place.prepare(config, folder, health, Exemplars.registry(config.tracing()), resources);
      parts = openLogs(host.home(), placement, place);
      host.server().serve(parts, entrances, () -> handsOver);
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      boolean interrupted = Thread.interrupted();
      closeWithoutHandOver();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw failed;
    }
  }

  private RunningNamespace openLogs(RunningNamespace home, Placement placement, Place place)
      throws IOException, InterruptedException {
    SharedParts shared = home.shared;
    EventLoops loops = shared.loops().scoped();
    resources.add("event bus", loops::close);
    Cluster cluster =
        new Cluster(
            home.cluster,
            placement,
            place.config(),
            place.folder(),
            shared.disk(),
            loops,
            shared.session());
    resources.add("connections to other nodes", cluster::close);
    NodeAccess clients = home.clients.forNamespace(place.config());
    cluster.identifyWorkers(clients.gate());
    return new RunningNamespace(shared, place, loops, cluster, clients);
  }

  /** Returns its logs, catalog and connections. */
  RunningNamespace parts() {
    return parts;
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
