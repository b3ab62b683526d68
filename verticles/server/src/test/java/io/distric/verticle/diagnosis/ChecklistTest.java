package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.WorkerCertificate;
import io.distric.protocol.WorkerHello;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ChecklistTest {

  @Test
  void shouldNameWorkersWithScopedKeysOrTheCertificateOfACoordinator() {
    // given
    List<WorkerHello> workers =
        List.of(
            worker("n1", "1", WorkerCertificate.Kind.COORDINATOR),
            worker("web1", WorkerHello.agentRun("1", "web1"), WorkerCertificate.Kind.AGENT),
            worker("shared", "1", WorkerCertificate.Kind.COORDINATOR),
            worker("scoped", WorkerHello.scopedRun("1", "key"), WorkerCertificate.Kind.WORKER));

    // when
    List<Finding> found = Checklist.ofWorkers(workers, List.of("n1"));

    // then
    assertEquals(2, found.size());
    assertTrue(found.getFirst().toString().contains("task type: shared"), found::toString);
    assertTrue(found.getLast().toString().contains("any name: scoped"), found::toString);
  }

  private static WorkerHello worker(String name, String run, WorkerCertificate.Kind kind) {
    return new WorkerHello(
            name, WorkerHello.session(name, run), "", List.of(), 1, null, Map.of(), null)
        .with(new WorkerCertificate(kind, name, 1));
  }
}
