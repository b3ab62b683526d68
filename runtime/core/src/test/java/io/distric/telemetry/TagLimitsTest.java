package io.distric.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TagLimitsTest {

  @ParameterizedTest
  @CsvSource({
    Metrics.WORKFLOW_ENDS + ", workflow, " + TagLimits.WORKFLOWS_MAX,
    Metrics.WORKFLOW_ENDS + ", reason, " + TagLimits.REASONS_MAX,
    Metrics.WORKFLOW_DURATION + ", workflow, " + TagLimits.WORKFLOWS_MAX,
    Metrics.CONNECTION_DURATION + ", connection, " + TagLimits.CONNECTIONS_MAX
  })
  void shouldSumTheValuesBeyondTheLimit(String meter, String tag, int max) {
    // given
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    registry.config().meterFilter(new TagLimits());

    // when
    for (int i = 0; i < max + 5; i++) {
      registry.counter(meter, tag, "v" + i).increment();
    }
    registry.counter(meter, tag, "v0").increment();

    // then
    assertEquals(max + 1, registry.getMeters().size());
    assertEquals(2, registry.get(meter).tag(tag, "v0").counter().count());
    assertEquals(5, registry.get(meter).tag(tag, TagLimits.OTHER).counter().count());
  }
}
