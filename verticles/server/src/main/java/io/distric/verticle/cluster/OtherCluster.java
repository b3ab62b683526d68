package io.distric.verticle.cluster;

import io.distric.telemetry.Health;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a node without other coordinators is a second cluster by mistake. For example,
 * a coordinator has lost its data, and starts with the configuration from its time as a single
 * node. The others still list it and connect to it, but would never get the messages that it
 * accepts. Thread-safe.
 */
final class OtherCluster {

  private static final Logger LOG = LoggerFactory.getLogger(OtherCluster.class);

  private final DataFolder folder;
  private final LinkVerticle link;
  private final AtomicBoolean reported = new AtomicBoolean();

  /**
   * Creates the check.
   *
   * @param link connections of a node whose configuration lists no other coordinators
   */
  OtherCluster(DataFolder folder, LinkVerticle link) {
    this.folder = folder;
    this.link = link;
  }

  /** Returns why this node must not accept anything; empty if it may. */
  String conflict() {
    for (PeerStatus peer : link.peers()) {
      String own = folder.identity().clusterId();
      if (!peer.cluster().isEmpty() && !peer.cluster().equals(own)) {
        String conflict =
            ("coordinator '%s' of cluster %s lists this node in cluster.coordinators, but the data"
                 + " folder of this node belongs to cluster %s. To move this node to the cluster of"
                 + " '%s', set cluster.coordinators here too, and start the node with an empty data"
                 + " folder. Otherwise remove the address of this node from the configuration of"
                 + " '%s'")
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
    return conflict.isEmpty() ? Health.Result.ok() : Health.Result.down(conflict);
  }
}
