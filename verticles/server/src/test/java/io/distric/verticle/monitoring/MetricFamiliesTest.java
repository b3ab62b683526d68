package io.distric.verticle.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class MetricFamiliesTest {

  @Test
  void shouldPutAllSeriesOfAMetricBelowOneDescription() {
    // given
    String text =
        """
        # TYPE a counter
        # HELP a Things.
        a_total 1.0 # {trace_id="7"} 1.0
        # TYPE b gauge
        b{rule="x {y}"} 2.0
        # EOF
        """;
    MetricFamilies families = new MetricFamilies();

    // when
    families.add(text, "");
    families.add("# TYPE c gauge\nc 3.0\n" + text, "pay");

    // then
    assertEquals(
        """
        # TYPE a counter
        # HELP a Things.
        a_total 1.0 # {trace_id="7"} 1.0
        a_total{namespace="pay"} 1.0 # {trace_id="7"} 1.0
        # TYPE b gauge
        b{rule="x {y}"} 2.0
        b{namespace="pay",rule="x {y}"} 2.0
        # TYPE c gauge
        c{namespace="pay"} 3.0
        # EOF
        """,
        families.text());
  }
}
