package io.distric.verticle.outgoing;

import io.distric.config.NodeConfig;
import io.distric.task.run.TaskRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the HTTP tasks of a worker or namespace their transport. */
public final class OutgoingCalls {

  private static final Logger LOG = LoggerFactory.getLogger(OutgoingCalls.class);

  private OutgoingCalls() {}

  /**
   * Creates the transport. It connects at its first use.
   *
   * @param resources gets the transport, which must close after the tasks have stopped
   */
  public static void open(
      TaskRegistry tasks,
      NodeConfig config,
      Vertx vertx,
      BiConsumer<String, AutoCloseable> resources) {
    List<String> ignored = config.proxy().ignoredVariables();
    if (!ignored.isEmpty() && config.scope().isDefault() && tasks.rootCommands().isEmpty()) {
      LOG.info(
          "HTTP tasks ignore the variables {}. To use a proxy, set proxy.url",
          String.join(", ", ignored));
    }
    VertxTransport transport = new VertxTransport(vertx);
    tasks.http().use(transport);
    resources.accept("connections of HTTP tasks", transport);
  }
}
