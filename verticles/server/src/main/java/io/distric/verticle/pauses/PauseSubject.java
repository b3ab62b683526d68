package io.distric.verticle.pauses;

import io.distric.codec.JsonText;
import io.distric.verticle.instances.InstanceSubject;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.util.List;

/** Pauses and resumes the work of a namespace, and runs its schedules on request. */
public final class PauseSubject implements Subject {

  private final PausedWork pauses;
  private final PauseRoutes routes;
  private final ScheduleRoutes schedules;

  public PauseSubject(RunningNamespace namespace, InstanceSubject instances) {
    pauses =
        new PausedWork(
            namespace.gateway, namespace.queries, namespace::model, namespace.catalog.taskTypes());
    routes = new PauseRoutes(pauses, instances.instances(), instances.reading(), namespace.reads);
    schedules =
        new ScheduleRoutes(
            new Schedules(
                namespace.gateway, namespace.queries, namespace::activeCatalog, namespace.choice),
            pauses,
            namespace.reads);
  }

  @Override
  public List<Routes> routes() {
    return List.of(routes, schedules);
  }

  /** Returns the first page of the list of pauses. */
  public JsonText list(int limit) {
    return PauseRoutes.page(pauses, null, null, limit);
  }

  /** Adds the last run and the pause of a schedule to an open object. */
  public void writeSchedule(JsonText out, String id) {
    schedules.writeState(out, id);
  }
}
