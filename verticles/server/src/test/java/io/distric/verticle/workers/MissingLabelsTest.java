package io.distric.verticle.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.TaskDemand;
import io.distric.dsl.ast.Locality;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.WorkerHello;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class MissingLabelsTest {

  private final ConnectedWorkers workers = new ConnectedWorkers(Duration.ofNanos(100));
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final MissingLabels missing = new MissingLabels(workers, registry);

  @Test
  void shouldCountOnlyTasksThatNoWorkerOfTheirTypeCanTake() {
    // given
    connect("web1", "patch");
    connect("web2", "mail");
    TaskDemand afterFailure = new TaskDemand("patch", host(true, "web9"), "web9", false);

    // when
    missing.update(
        Map.of(
            new TaskDemand("patch", host(true, "web1")),
            1,
            new TaskDemand("patch", host(true, "web2")),
            2,
            new TaskDemand("patch", host(true, "web9")),
            4,
            afterFailure,
            8,
            new TaskDemand("patch", host(false, "web8")),
            16),
        0);

    // then
    assertEquals(Map.of("require(host: \"web2\")", 2.0, "require(host: \"web9\")", 12.0), rows());
  }

  @Test
  void shouldFollowAWorkerThatFallsSilentAndReturns() {
    // given
    TaskDemand demand = new TaskDemand("patch", host(true, "web1"));
    connect("web1", "patch");
    workers.setSilent(new SilentWorkers(Set.of("web1")));
    missing.update(Map.of(demand, 1), 0);
    missing.update(Map.of(demand, 3), 0);
    assertEquals(Map.of("require(host: \"web1\")", 3.0), rows());

    // when
    workers.setSilent(SilentWorkers.NONE);
    missing.update(Map.of(demand, 3), 0);

    // then
    assertEquals(Map.of(), rows());
  }

  private void connect(String host, String type) {
    List<WorkerHello.Slots> slots = List.of(new WorkerHello.Slots(type, 4, 0));
    Map<String, String> labels = Map.of("host", host);
    workers.hello(new WorkerHello(host, host + "/1", "address", slots, 4, 1, labels, null), 0);
  }

  private static Locality host(boolean required, String name) {
    return new Locality(required, Map.of("host", name));
  }

  private Map<String, Double> rows() {
    return registry.find(Metrics.TASKS_LABELS_MISSING).gauges().stream()
        .collect(Collectors.toMap(it -> it.getId().getTag("locality"), Gauge::value));
  }
}
