package io.distric.verticle.doctor;

import io.distric.verticle.backup.OldCopies;
import io.distric.verticle.members.MemberSubject;
import io.distric.verticle.monitoring.MonitoringSubject;
import io.distric.verticle.pauses.PauseSubject;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.verticle.secrets.SecretSubject;
import io.distric.verticle.workers.WorkerSubject;
import java.util.List;

/** Examines the answers that other subjects give about a namespace. */
public record DoctorSubject(
    RunningNamespace namespace,
    MonitoringSubject monitoring,
    MemberSubject members,
    SecretSubject secrets,
    WorkerSubject workers,
    PauseSubject pauses,
    OldCopies oldCopies)
    implements Subject {

  @Override
  public List<Routes> routes() {
    return List.of(
        new ChecklistRoute(namespace, workers.connected()),
        new DoctorRoute(namespace, monitoring.own(), members, secrets, workers, pauses, oldCopies));
  }
}
