package io.distric;

import io.distric.config.LoadedConfig;
import io.distric.task.api.TaskPlugin;
import io.distric.verticle.launch.WorkerNode;
import io.distric.verticle.process.ProcessSettings;
import io.distric.verticle.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/**
 * A DistriC worker in a Vert.x application. It runs tasks for the coordinators in {@code
 * cluster.coordinators}.
 *
 * <p>The configuration of the verticle has the sections and keys of a worker's configuration file.
 * Environment variables such as {@code DISTRIC_HTTP_KEY_FILE} override it. The worker has an event
 * loop of its own, and does not use the event bus of the application.
 *
 * <p>The deployment completes when a coordinator has accepted the worker. When the verticle is
 * undeployed, its running tasks start again on other workers. So do tasks of the application that
 * throw or have a retryable failure while Vert.x closes.
 */
public final class WorkerVerticle extends VerticleBase {

  private final List<TaskPlugin> tasks;

  /** Creates a worker for the built-in tasks, and for the plugins in {@code execute.pluginsDir}. */
  public WorkerVerticle() {
    this(List.of());
  }

  /**
   * Creates a worker that also runs tasks of the application.
   *
   * @param tasks additional task types. They can use objects of the application, such as a database
   *     client. Many threads call them at the same time
   */
  public WorkerVerticle(List<TaskPlugin> tasks) {
    this.tasks = List.copyOf(tasks);
  }

  @Override
  public Future<?> start() throws Exception {
    LoadedConfig loaded = VerticleSettings.load(config());
    if (context.getInstanceCount() > 1 && !loaded.config().node().id().isEmpty()) {
      throw new IllegalArgumentException(
          "%d instances of the verticle cannot share the node.id '%s'; deploy one, and set execute.instances"
              .formatted(context.getInstanceCount(), loaded.config().node().id()));
    }
    return BlockingService.start(
        context,
        () -> {
          ProcessSettings.applyToOwnProcess(loaded.config().telemetry());
          return WorkerNode.start(loaded, tasks, () -> Contexts.isClosing(vertx));
        },
        WorkerNode::stop);
  }
}
