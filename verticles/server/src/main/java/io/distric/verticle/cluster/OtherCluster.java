package io.distric.verticle.cluster;

import io.distric.telemetry.Health;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.lineage.Strangers.Stranger;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports other clusters. Also finds out whether a node without other coordinators is a second
 * cluster by mistake. For example, a coordinator has lost its data, and starts with the
 * configuration from its time as a single node. The others still list it and connect to it, but
 * would never get the messages that it accepts. Thread-safe.
 */
final class OtherCluster {

  private static final Logger LOG = LoggerFactory.getLogger(OtherCluster.class);

  private final DataFolder folder;
  private final boolean alone;
  private final AtomicBoolean reported = new AtomicBoolean();

  /**
   * Creates the check.
   *
   * @param alone whether the configuration lists no other coordinators
   */
  OtherCluster(DataFolder folder, boolean alone) {
    this.folder = folder;
    this.alone = alone;
  }

  /** Returns why this node must not accept anything; empty if it may. */
  String conflict() {
    String replaced = folder.lineage().refusal();
    if (!alone || !replaced.isEmpty()) {
      return replaced;
    }
    for (Stranger peer : folder.lineage().strangers().list()) {
      String own = folder.identity().clusterId();
      if (!peer.related() && !peer.node().equals(folder.identity().nodeId())) {
        String conflict =
            ("coordinator '%s' of cluster %s lists this node in cluster.coordinators, but the data"
                 + " folder of this node belongs to cluster %s. To move this node to the cluster of"
                 + " '%s', set cluster.coordinators here too, and give the node a new data folder;"
                 + " the present data does not reach that cluster. Otherwise remove the address of"
                 + " this node from the configuration of '%s'")
                .formatted(peer.node(), peer.cluster(), own, peer.node(), peer.node());
        if (!reported.getAndSet(true)) {
          LOG.error("This node accepts no messages: {}", conflict);
        }
        return conflict;
      }
    }
    return "";
  }

  Health.Result health() {
    String conflict = conflict();
    List<String> others =
        folder.lineage().strangers().list().stream().map(Stranger::description).toList();
    return conflict.isEmpty()
        ? Health.Result.ok(String.join("; ", others))
        : Health.Result.down(conflict);
  }
}
