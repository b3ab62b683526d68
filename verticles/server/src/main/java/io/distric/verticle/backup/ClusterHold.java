package io.distric.verticle.backup;

import io.distric.api.ClusterStatus;
import io.distric.command.Hold;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import java.util.function.Supplier;

/**
 * Ends the {@link Hold} of a restored cluster. Thread-safe.
 *
 * @param cluster returns the state of the cluster as this node sees it
 */
record ClusterHold(PartitionGateway gateway, Supplier<ClusterStatus> cluster) {

  /** Releases the cluster if it is held, and returns its state. */
  Changed<ClusterStatus> release() {
    ClusterStatus before = cluster.get();
    // Level 0: this node has no data yet, and cannot know whether the cluster is held.
    boolean held = before.held() || before.engineLevel().used() == 0;
    String position = held ? gateway.submitToAll(Hold.release()) : gateway.position();
    return new Changed<>(cluster.get(), position);
  }
}
