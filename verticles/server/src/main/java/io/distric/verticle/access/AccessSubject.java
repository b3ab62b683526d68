package io.distric.verticle.access;

import io.distric.catalog.keys.AuditCopier;
import io.distric.catalog.keys.NamespaceAccess;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.util.List;

/**
 * Serves the keys and the audit log of a namespace, and writes the records that have no request.
 */
public final class AccessSubject implements Subject {

  private final NamespaceAccess access;
  private final AnswerRecorder answers;

  public AccessSubject(RunningNamespace namespace) {
    access = namespace.access();
    answers = new AnswerRecorder(namespace);
    if (!namespace.config.scope().isDefault()) {
      AuditCopier.start(access, namespace.jobs);
    }
  }

  @Override
  public List<Routes> routes() {
    return List.of(new AccessRoutes(access, answers::awaitRecords));
  }
}
