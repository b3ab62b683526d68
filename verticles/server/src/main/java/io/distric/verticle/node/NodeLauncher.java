package io.distric.verticle.node;

import io.distric.config.NodeConfig;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts nodes in this JVM, for commands that need one. */
public interface NodeLauncher {

  /**
   * Starts a node, and uses its log settings for this process. On return it is ready.
   *
   * @param config configuration of the node
   * @return the node, which the caller stops
   * @throws IOException if it cannot start; the message is for the operator
   * @throws InterruptedException if the thread was interrupted
   */
  RunningNode launch(NodeConfig config) throws IOException, InterruptedException;

  /**
   * Returns a launcher that also reports a node that is reachable, but waits for its watched
   * folder. A launcher that cannot tell returns itself.
   */
  default NodeLauncher reporting(Consumer<RunningNode> onWaiting) {
    return this;
  }

  /** Returns why a coordinator must not listen at {@code http.host}; empty if it may. */
  default Optional<String> hostRefusal(NodeConfig config) throws IOException {
    return Optional.empty();
  }
}
