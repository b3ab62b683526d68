package io.distric.verticle.node;

import java.nio.file.Path;
import java.util.Optional;

/** A node that was started in this JVM. Thread-safe. */
public interface RunningNode {

  /** Id of the node. */
  String nodeId();

  /** URL for HTTP clients, without a slash at the end. */
  String url();

  /** The key that clients have to send; empty if they need none. */
  Optional<String> key();

  /** The data folder. */
  Path data();

  /** Completes the open requests and closes all resources. May be called twice. */
  void stop();

  /**
   * Waits until the node has stopped, or has a fault that only a restart of the process can repair.
   *
   * @return the fault, after which the caller has to stop the node; empty if the node has stopped
   */
  Optional<String> awaitStop();
}
