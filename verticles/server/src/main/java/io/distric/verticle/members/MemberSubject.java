package io.distric.verticle.members;

import io.distric.codec.JsonText;
import io.distric.config.NodeConfig;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.security.NodeTls;
import io.distric.verticle.cluster.MemberCommands;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.verticle.workers.ConnectedWorkers;
import io.vertx.core.eventbus.EventBus;
import java.time.Duration;
import java.util.List;

/** Shows and changes the members of a cluster, and publishes its changes as events. */
public final class MemberSubject implements Subject {

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final RunningNamespace namespace;
  private final NodeRoutes nodes;
  private final NodeNews nodeNews;
  private final CoordinatorHosts hosts = new CoordinatorHosts();

  public MemberSubject(RunningNamespace namespace, ConnectedWorkers workers) {
    this.namespace = namespace;
    NodeConfig config = namespace.config;
    // The ports belong to the node, so that other namespaces must not see who connects to them.
    NodeTls tls = config.scope().isDefault() ? namespace.cluster.tls() : null;
    MachineReport machines =
        new MachineReport(
            namespace.identity.nodeId(), hosts, tls == null ? List::of : tls.refusals()::list);
    KeyOriginReport keys =
        new KeyOriginReport(namespace.partitions, config.coordinate().defaultKeys());
    keys.addMetric(namespace.registry);
    nodes =
        new NodeRoutes(
            namespace::reportedStatus,
            keys::word,
            () -> namespace.choice.fields().names(),
            namespace.reads,
            workers,
            machines);
    nodeNews =
        new NodeNews(config.coordinate().leaseDuration(), config.execute().silenceMax(), hosts);
  }

  @Override
  public List<Routes> routes() {
    MemberCommands commands = namespace.cluster.commands(namespace.replicas);
    var losses =
        new LossRoutes(
            namespace.replicas.losses(),
            namespace.cluster.lostMembers(),
            namespace.clients.service()::recordText);
    return List.of(nodes, new MemberRoutes(commands, namespace.upgradeEnd, nodes), losses);
  }

  /** Returns the state of the cluster, as its route does. */
  public JsonText status(boolean withNamespaces) {
    return nodes.status(withNamespaces);
  }

  /** Returns the list of nodes, as its route does. */
  public JsonText nodes() {
    return nodes.members();
  }

  /** Adds the certificates that this coordinator has refused to an open object. */
  public void refusedCertificates(JsonText out) {
    nodes.machines().refusedCertificates(out);
  }

  /** Creates the listener that turns the findings of gossip into events. */
  public MemberNewsPublisher gossipListener() {
    return new MemberNewsPublisher(namespace.loops.vertx().eventBus(), nodeNews);
  }

  /** Begins to publish the events of the cluster, while this node leads the first partition. */
  public void publishEvents() {
    EventBus bus = namespace.loops.vertx().eventBus();
    bus.<WorkerHello>localConsumer(
        Addresses.WORKERS, hello -> nodeNews.onHeartbeat(hello.body(), System.nanoTime()));
    bus.<SilentWorkers>localConsumer(
        Addresses.SILENT_WORKERS, silent -> nodeNews.setSilent(silent.body()));
    namespace.jobs.every("cluster-news", PAUSE, new ClusterNews(namespace, nodeNews, hosts)::check);
  }
}
