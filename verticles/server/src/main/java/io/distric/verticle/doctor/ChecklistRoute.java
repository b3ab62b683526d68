package io.distric.verticle.doctor;

import io.distric.access.Token;
import io.distric.catalog.keys.NamespaceAccess;
import io.distric.verticle.diagnosis.Checklist;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.workers.ConnectedWorkers;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** The route with the open points of the checklist for production, for this coordinator. */
record ChecklistRoute(RunningNamespace namespace, ConnectedWorkers workers) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "getChecklist", call -> namespace.reads.json(call, () -> DoctorRoute.json(openPoints())));
  }

  private List<Finding> openPoints() {
    long now = InstantSource.system().millis();
    String nodeId = namespace.identity.nodeId();
    NamespaceAccess access = namespace.access();
    List<Token> keys = access.keys().stream().filter(key -> !key.expired(now)).toList();
    List<Finding> open = new ArrayList<>(Checklist.ofSettings(nodeId, namespace.config));
    open.addAll(Checklist.ofKeys(keys));
    open.addAll(Checklist.ofWorkers(workers.all(System.nanoTime()), namespace.members()));
    open.addAll(Checklist.ofApproval(access.own().state().approvals().required()));
    return open;
  }
}
