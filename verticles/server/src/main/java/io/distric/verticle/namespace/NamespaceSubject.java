package io.distric.verticle.namespace;

import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Changes the list of namespaces, and opens those that the list places on this node. A node has one
 * such subject, and each namespace has its routes.
 *
 * @param home the namespace {@code default}
 */
public record NamespaceSubject(RunningNamespace home, Budgets budgets, NamespaceMetrics metrics)
    implements Subject {

  /** Lets a namespace serve its clients. */
  @FunctionalInterface
  public interface Server {
    /**
     * Starts the subjects of a namespace. Returns when it has caught up and serves clients.
     *
     * @param entrances gets the entrances at the ports of the node
     * @param handsOver whether other coordinators should take over when the namespace closes
     */
    void serve(RunningNamespace namespace, OpenResources entrances, BooleanSupplier handsOver)
        throws IOException, InterruptedException;
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new NamespaceRoutes(
            home.cluster.namespaces(), new NamespaceRemains(home), new NamespaceRecovery(home)));
  }

  /** Begins to open the namespaces in the background. They close before all other parts. */
  public void start(Path data, ClientPorts ports, Server server, BooleanSupplier handsOver)
      throws IOException {
    NamespaceHost host =
        new NamespaceHost(home, budgets, metrics, ports, server, new NamespaceFolders(data));
    Namespaces namespaces = new Namespaces(host, home.health, handsOver);
    home.resources.add("namespaces", namespaces);
    namespaces.start(home.jobs);
    new NamespaceRemains(home).listen();
    new OwnCopies(host, namespaces).listen();
    new RestoredNamespaces(data, host).start(home.jobs);
  }
}
