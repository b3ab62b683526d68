package io.distric.verticle.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.telemetry.Metrics;
import io.distric.telemetry.TagLimits;
import io.distric.workflow.state.views.InstanceCounts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WorkflowGaugesTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final WorkflowGauges gauges = new WorkflowGauges(registry);

  @Test
  void shouldNameTheLargestWorkflowsAndSumTheOthers() {
    // given
    gauges.update(
        Map.of("ended", new InstanceCounts(0, 1, 0, 0), "order", new InstanceCounts(0, 1, 0, 0)));
    Map<String, InstanceCounts> counts = new HashMap<>();
    for (int i = 0; i < TagLimits.WORKFLOWS_MAX + 2; i++) {
      counts.put("small" + i, new InstanceCounts(0, 1, 0, 0));
    }
    counts.put("order", new InstanceCounts(1, 2, 3, 4));

    // when
    gauges.update(counts);

    // then
    assertEquals(TagLimits.WORKFLOWS_MAX + 1, registry.get(Metrics.WORKFLOW_OPEN).gauges().size());
    assertEquals(6, value(Metrics.WORKFLOW_OPEN, "order"));
    assertEquals(4, value(Metrics.WORKFLOW_DEAD_LETTERS, "order"));
    assertEquals(3, value(Metrics.WORKFLOW_OPEN, TagLimits.OTHER));
  }

  private double value(String gauge, String workflow) {
    return registry.get(gauge).tag(Metrics.WORKFLOW, workflow).gauge().value();
  }
}
