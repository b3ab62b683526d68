package io.distric.verticle.node;

import java.util.Optional;

/** A worker or gossip-only member that was started in this JVM. Thread-safe. */
public interface RunningMember {

  /** Leaves the cluster and closes all resources. May be called twice. */
  void stop();

  /**
   * Waits until it has stopped. Returns the reason if the coordinators have stopped admitting it.
   */
  Optional<String> awaitStop();
}
