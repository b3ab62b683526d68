package io.distric.verticle.workers;

import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.util.List;

/** Follows the workers of a namespace, and serves their task types and the limits of tasks. */
public final class WorkerSubject implements Subject {

  private final RunningNamespace namespace;
  private final ConnectedWorkers connected;
  private final Limits limits;

  public WorkerSubject(RunningNamespace namespace) {
    this.namespace = namespace;
    connected = new ConnectedWorkers(namespace.config.coordinate().leaseDuration());
    connected.register(namespace.registry);
    limits = new Limits(namespace.gateway, namespace.queries);
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new WorkerRoutes(connected),
        new TaskTypeRoute(namespace.catalog.taskTypes(), namespace.reads),
        new TaskLimitRoutes(limits, namespace.reads));
  }

  public ConnectedWorkers connected() {
    return connected;
  }

  /** Returns the task types that have a limit. */
  public List<String> limitedTypes() {
    return List.copyOf(limits.all().keySet());
  }
}
