package io.distric.verticle.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterStatus;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Locality;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.WorkerHello;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectedWorkersTest {

  private final ConnectedWorkers workers = new ConnectedWorkers(Duration.ofNanos(100));

  @Test
  void shouldReportATypeThatNoWorkerCanRun() {
    // given
    List<WorkerHello.Slots> slots =
        List.of(new WorkerHello.Slots("http.get", 4, 0), new WorkerHello.Slots("http.post", 4, 0));
    workers.hello(new WorkerHello("w1", "w1/1", "address", slots, 4, 1, Map.of(), null), 0);

    // when
    Optional<String> waits = workers.waitingFor(task("http.pst", Status.PENDING), Map.of(), 0);

    // then
    assertEquals(Optional.of("a worker that can run the task type 'http.pst'"), waits);
    assertEquals(
        Optional.empty(), workers.waitingFor(task("http.post", Status.PENDING), Map.of(), 0));
    assertEquals(
        Optional.empty(), workers.waitingFor(task("http.pst", Status.CANCELLED), Map.of(), 0));
  }

  @Test
  void shouldForgetWorkersThatSendNoHeartbeats() {
    // given
    List<WorkerHello.Slots> special = List.of(new WorkerHello.Slots("special", 4, 0));
    List<WorkerHello.Slots> usual = List.of(new WorkerHello.Slots("http.get", 4, 0));
    workers.hello(new WorkerHello("w1", "w1/1", "address", special, 4, 1, Map.of(), null), 0);

    // when
    workers.hello(new WorkerHello("w2", "w2/1", "address", usual, 4, 1, Map.of(), null), 100);
    Optional<String> within = workers.waitingFor(task("special", Status.PENDING), Map.of(), 100);
    Optional<String> after = workers.waitingFor(task("special", Status.PENDING), Map.of(), 101);

    // then
    assertEquals(Optional.empty(), within);
    assertEquals(Optional.of("a worker that can run the task type 'special'"), after);
    assertEquals(1, workers.all(200).size());
    assertEquals(List.of(), workers.all(201));
    assertEquals(Optional.empty(), workers.find("w2", 201));
  }

  @Test
  void shouldReportNothingWithoutWorkers() {
    assertEquals(
        Optional.empty(), workers.waitingFor(task("http.pst", Status.PENDING), Map.of(), 0));
  }

  @Test
  void shouldReportLabelsThatNoWorkerHas() {
    // given
    List<WorkerHello.Slots> slots = List.of(new WorkerHello.Slots("http.get", 4, 0));
    workers.hello(
        new WorkerHello("w1", "w1/1", "address", slots, 4, 1, Map.of("gpu", "no"), null), 0);
    TaskRecord waits =
        new TaskRecord(
            new UUID(0, 1),
            "a",
            "http.get",
            Status.PENDING,
            null,
            0,
            0,
            0,
            null,
            null,
            new TaskDemand("http.get", new Locality(true, Map.of("gpu", "yes"))),
            null);

    // when
    Optional<String> reason = workers.waitingFor(waits, Map.of(), 0);

    // then
    assertEquals(
        Optional.of("a worker for 'http.get' with the labels of require(gpu: \"yes\")"), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "SECRETS, '; a value chooses the host of the task, so upgrade a worker to 3.0.0 or later'",
    "GUARDS, ''"
  })
  void shouldAdviseAnUpgradeOnlyIfAWorkerLacksGuards(WorkerFeature offered, String advice) {
    // given
    offer(new WorkerHello.Slots("a", 4, 0, false, List.of(offered), 0, null, 0));

    // when
    Optional<String> reason = reasonFor(WorkerFeature.SECRETS, WorkerFeature.GUARDS);

    // then
    assertEquals(Optional.of("a worker for 'a' that supports secrets and guards" + advice), reason);
  }

  @Test
  void shouldListWorkersThatAreNoMembersOfTheCluster() {
    // given
    ClusterStatus.Node member =
        new ClusterStatus.Node(
            "n1", "worker", "h:1", "active", 0, 4, 1, "", "2", 0, Map.of(), null);
    workers.hello(
        new WorkerHello("n1", "n1/1", "address", List.of(), 4, 1, Map.of("a", "b"), null), 0);
    workers.hello(
        new WorkerHello(
            "js",
            "js/1",
            "address",
            List.of(),
            3,
            1,
            Map.of("zone", "eu"),
            null,
            new WorkerHello.Origin("", "2.1.0", 0)),
        0);

    // when
    List<ClusterStatus.Node> nodes = workers.addTo(List.of(member), 0, 7);

    // then
    assertEquals(
        new ClusterStatus.Node(
            "n1", "worker", "h:1", "active", 0, 4, 0, "", "2", 0, Map.of("a", "b"), null),
        nodes.getFirst());
    assertEquals("js", nodes.get(1).id());
    assertEquals("eu", nodes.get(1).zone());
    assertEquals("2.1.0", nodes.get(1).version());
    assertEquals(List.of(member), workers.addTo(List.of(member), 101, 7));
  }

  @Test
  void shouldShowSilentWorkersAsSuspected() {
    // given
    List<WorkerHello.Slots> slots = List.of(new WorkerHello.Slots("a", 4, 0));
    for (String name : List.of("failed", "gossips", "library")) {
      workers.hello(new WorkerHello(name, name + "/1", "address", slots, 4, 1, Map.of(), null), 0);
    }
    List<ClusterStatus.Node> members =
        List.of(member("failed", "failed"), member("gossips", "active"));
    TaskDemand demand = new TaskDemand("a", null);
    TaskRecord waits =
        new TaskRecord(
            new UUID(0, 1), "a", "a", Status.PENDING, null, 0, 0, 0, null, null, demand, null);

    // when
    workers.setSilent(new SilentWorkers(Set.of("failed", "gossips", "library")));

    // then
    assertEquals(
        List.of("failed", "suspected", "suspected"),
        workers.addTo(members, 0, 7).stream().map(ClusterStatus.Node::status).toList());
    assertEquals(
        Optional.of("a worker for 'a' that is not silent"), workers.waitingFor(waits, Map.of(), 0));
    assertTrue(workers.lack(demand, Set.of(), 0));
  }

  @Test
  void shouldSumTheStuckTasksOfAllWorkers() {
    // given
    ConnectedWorkers live = new ConnectedWorkers(Duration.ofHours(1));
    MeterRegistry registry = new SimpleMeterRegistry();
    live.register(registry);
    List<WorkerHello.Slots> slots =
        List.of(new WorkerHello.Slots("a", 4, 3, false, List.of(), 0, null, 2));

    // when
    for (String name : List.of("w1", "w2")) {
      live.hello(
          new WorkerHello(name, name + "/1", "address", slots, 4, 1, Map.of(), null),
          System.nanoTime());
    }

    // then
    assertEquals(4, registry.get(Metrics.WORKERS_STUCK).gauge().value());
    assertEquals(2, live.all(System.nanoTime()).size());
  }

  private void offer(WorkerHello.Slots slots) {
    workers.hello(
        new WorkerHello("w1", "w1/1", "address", List.of(slots), 4, 1, Map.of(), null), 0);
  }

  private Optional<String> reasonFor(WorkerFeature... needs) {
    TaskDemand demand = new TaskDemand("a", null, "", false, List.of(needs), false);
    return workers.waitingFor(
        new TaskRecord(
            new UUID(0, 1), "a", "a", Status.PENDING, null, 0, 0, 0, null, null, demand, null),
        Map.of(),
        0);
  }

  private static ClusterStatus.Node member(String id, String status) {
    return new ClusterStatus.Node(id, "worker", "h:1", status, 0, 4, 1, "", "2", 1, Map.of(), null);
  }

  private static TaskRecord task(String type, Status status) {
    return new TaskRecord(new UUID(0, 1), "a", type, status, null, 0, 0, 0, null, null, null, null);
  }
}
