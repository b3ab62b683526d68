package io.distric;

import io.distric.config.NodeConfig;
import io.distric.verticle.launch.Node;
import io.distric.verticle.process.ProcessSettings;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;

/**
 * A whole DistriC node in a Vert.x application. Deploy one instance for each data folder.
 *
 * <p>The configuration of the verticle has the sections and keys of a node's configuration file,
 * for example {@code {"http": {"port": 8081}}}. Environment variables such as {@code
 * DISTRIC_HTTP_PORT} override it. The node has event loops of its own, and does not use the event
 * bus of the application.
 *
 * <p>The deployment completes when the node accepts messages. To stop the node, undeploy the
 * verticle. If the node has a fault that only a restart can repair, it logs the fault, and the
 * verticle undeploys itself.
 */
public final class NodeVerticle extends VerticleBase {

  /** A broken node may never stop, for example if one of its event loops is blocked. */
  private static final Duration STOP_BROKEN_MAX = Duration.ofSeconds(20);

  private volatile boolean broken;

  @Override
  public Future<?> start() throws Exception {
    NodeConfig config = VerticleSettings.load(config()).config();
    return BlockingService.start(
            context,
            () -> {
              ProcessSettings.applyToOwnProcess(config.telemetry());
              return Node.start(config);
            },
            this::stop)
        .onSuccess(this::watch);
  }

  private void watch(Node node) {
    Thread.ofVirtual()
        .name("distric-watch")
        .start(() -> node.awaitStop().ifPresent(fault -> undeploy()));
  }

  private void undeploy() {
    broken = true;
    vertx.undeploy(deploymentID());
  }

  private void stop(Node node) {
    Thread stopping = Thread.ofPlatform().name("distric-node-stop").daemon().start(node::stop);
    try {
      if (broken) {
        stopping.join(STOP_BROKEN_MAX);
      } else {
        stopping.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
