package io.distric.verticle.launch;

import io.distric.access.Tickets;
import io.distric.api.ClusterStatus;
import io.distric.catalog.AccessService;
import io.distric.catalog.CatalogService;
import io.distric.catalog.MessageExplainer;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.protocol.Addresses;
import io.distric.protocol.Evaluator;
import io.distric.protocol.WorkerHello;
import io.distric.replica.Replicas;
import io.distric.task.TaskRegistry;
import io.distric.task.TaskRunner;
import io.distric.telemetry.Health;
import io.distric.tracing.Tracing;
import io.distric.verticle.admin.AccessRoutes;
import io.distric.verticle.admin.AdminParts;
import io.distric.verticle.admin.AdminRoutes;
import io.distric.verticle.admin.BackupRoutes;
import io.distric.verticle.admin.CatalogRoutes;
import io.distric.verticle.admin.MemberRoutes;
import io.distric.verticle.admin.MessageRoutes;
import io.distric.verticle.admin.WebhookRoutes;
import io.distric.verticle.cluster.ClusterTable;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.data.AfterRelease;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.OperatorVerticle;
import io.distric.verticle.ingest.IngestVerticle;
import io.distric.verticle.news.ClusterNews;
import io.distric.verticle.news.LeaderWork;
import io.distric.verticle.news.NodeNews;
import io.distric.verticle.process.EventLoops;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.stream.TicketRoute;
import io.distric.webhook.Webhooks;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts what a node offers to clients: its servers, the events of the cluster, and webhooks.
 *
 * @param resources gets the servers
 * @param loops run the servers
 * @param cluster has the port for gRPC
 */
record ClientServers(
    NodeConfig config,
    DataFolder.Identity identity,
    OpenResources resources,
    EventLoops loops,
    Cluster cluster,
    Replicas replicas,
    Partitions partitions,
    CatalogService catalog,
    TaskRegistry tasks,
    UnmatchedMessages unmatched,
    Sources sources,
    Health health,
    PrometheusMeterRegistry registry,
    Tracing tracing) {

  /**
   * Starts the servers.
   *
   * @param key the key with all roles, or null if clients need none
   * @return the open ports
   */
  ClientPorts start(
      @Nullable String key,
      List<? extends Evaluator> evaluators,
      ClusterUpgrade upgrade,
      NodeStatus status)
      throws IOException, InterruptedException {
    AccessService access = catalog.access();
    Tickets tickets =
        new Tickets(
            key == null ? "" : key,
            KeyGate.holder(key),
            access::state,
            access::isCurrent,
            InstantSource.system());
    KeyGate gate = new KeyGate(key, access::client, tickets, cluster.tls(), config.ingest());
    Supplier<ClusterStatus> reported =
        () -> cluster.addReports(status.get()).withHold(partitions.isHeld());
    MemberRoutes members = new MemberRoutes(cluster.commands(replicas), upgrade, reported);
    AdminRoutes admin =
        new AdminRoutes(
            new AdminParts(
                config,
                gate::identify,
                gate::identifyAgain,
                gate::unauthorized,
                access::record,
                id -> catalog.reference().get().definitions(id),
                id -> catalog.reference().get().signals(id),
                partitions.queries(),
                partitions.journals(),
                partitions.cursors(identity.clusterId()),
                partition -> replicas.group(Partitions.group(partition)).status(),
                reported,
                health,
                registry,
                routes(gate, tickets, members)));
    ClientPorts ports = openPorts(gate, evaluators, admin);
    resources.add(
        "gRPC services", cluster.serveClients(gate, evaluators, admin, registry, tracing));
    return ports;
  }

  /**
   * Starts the thread that publishes the events of the cluster and sends webhooks. It is only
   * active while this node leads the first partition.
   *
   * @param nodes finds nodes that join or leave; gets the heartbeats of the workers for this
   */
  void startLeaderWork(ClusterTable table, NodeNews nodes, NodeStatus status) {
    loops
        .vertx()
        .eventBus()
        .<WorkerHello>localConsumer(
            Addresses.WORKERS, hello -> nodes.onHeartbeat(hello.body(), System.nanoTime()));
    ClusterNews news =
        new ClusterNews(
            table,
            nodes,
            status,
            cluster::connected,
            () -> catalog.queries().versions(),
            () -> catalog.access().state().approvals().proposals());
    Webhooks webhooks =
        new Webhooks(
            config.webhook(),
            table,
            partitions.journals(),
            partitions.cursors(identity.clusterId()),
            new TaskRunner(tasks, config.execute().resultBytesMax(), Tracing.OFF),
            InstantSource.system(),
            registry);
    resources.add("work of the leader", new LeaderWork(news, webhooks)::close);
  }

  /**
   * Begins to read from the sources, unless the cluster is held.
   *
   * @param giveUp ends the node, if a source cannot start after the hold
   */
  void startSources(Consumer<String> giveUp) throws IOException, InterruptedException {
    AfterRelease.start(
        partitions,
        resources,
        giveUp,
        opened ->
            sources.start(config, loops, replicas, catalog.reference(), opened, health, registry));
  }

  /** Returns the routes that {@link AdminRoutes} does not create itself. */
  private Consumer<Router> routes(KeyGate gate, Tickets tickets, MemberRoutes members) {
    MessageExplainer explainer = catalog.explainer(new Dialects(config.catalog().mvel()));
    List<Consumer<Router>> routes =
        List.of(
            new CatalogRoutes(catalog, config, registry)::mount,
            new MessageRoutes(partitions.history(), unmatched, explainer, config)::mount,
            members::mount,
            new BackupRoutes(new NodeBackup(identity, replicas, partitions))::mount,
            new AccessRoutes(catalog.access())::mount,
            new TicketRoute(tickets, gate::keyOf)::mount,
            new WebhookRoutes(
                    config.webhook(),
                    // The first partition stores the webhooks.
                    partitions.machine(0).engine()::values,
                    partitions.journals(),
                    partitions.cursors(identity.clusterId()),
                    Objects.requireNonNull(tasks.find("http.post")))
                ::mount,
            sources.routes()::mount);
    return router -> routes.forEach(each -> each.accept(router));
  }

  private ClientPorts openPorts(
      KeyGate gate, List<? extends Evaluator> evaluators, AdminRoutes admin)
      throws IOException, InterruptedException {
    ClientPorts ports = ClientPorts.of(config);
    if (config.ports().hasAdmin()) {
      // The first one to open is the last one to close, so that operators see a shutdown.
      OperatorVerticle server =
          new OperatorVerticle(config, ports, gate, admin::router, IngestVerticle::takes);
      resources.add("port for operators", loops.deployAlone(server));
      ports = server.actualPorts();
    }
    for (int i = 0; i < config.ingest().instances(); i++) {
      IngestVerticle server =
          new IngestVerticle(
              config,
              i,
              ports,
              gate,
              evaluators,
              partitions.queries(),
              catalog.reference(),
              admin::router,
              registry,
              tracing);
      resources.add("ingest", loops.deploy(server));
      // If the first server has picked a free port, the others share it.
      ports = server.actualPorts();
    }
    return ports;
  }
}
