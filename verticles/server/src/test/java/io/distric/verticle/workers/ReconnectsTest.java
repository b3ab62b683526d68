package io.distric.verticle.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.protocol.BrokenStream;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReconnectsTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final Reconnects reconnects = new Reconnects(registry);

  @ParameterizedTest
  @CsvSource({
    "size_limit, a:1040:9 a:990:1 a:1010:30",
    "size_limit, a:1024:200 a:1024:200 a:1024:200",
    "size_limit, a:7:900 a:100:1 a:95:4 a:100:2",
    "time_limit, a:36:60 a:36:60 a:36:61",
    "time_limit, a:900:60 a:36:60 a:4000:59",
    "crash, a:1:5 b:1:5 c:1:5",
    "network, a:1:2 a:40:70 a:9:15"
  })
  void shouldNameTheProbableCause(String cause, String streams) {
    // when
    breakStreams(streams);

    // then
    assertEquals(List.of("w " + cause), found(Duration.ZERO));
  }

  @Test
  void shouldIgnoreAFewBreaks() {
    // when
    breakStreams("a:1:5 a:1:5");

    // then
    assertEquals(List.of(), found(Duration.ZERO));
  }

  @Test
  void shouldForgetAWorkerThatHasRecovered() {
    // when
    breakStreams("a:1:5 a:1:5 a:1:5");

    // then
    assertEquals(List.of("w time_limit"), found(Duration.ofMinutes(1)));
    assertEquals(List.of(), found(Duration.ofMinutes(2)));
  }

  /** Each stream has the run of its worker, its size in KiB, and its age in seconds. */
  private void breakStreams(String streams) {
    for (String stream : streams.split(" ", -1)) {
      String[] parts = stream.split(":", -1);
      Duration age = Duration.ofSeconds(Long.parseLong(parts[2]));
      reconnects.add(new BrokenStream("w/" + parts[0], Long.parseLong(parts[1]) << 10, age), 0);
    }
  }

  private List<String> found(Duration later) {
    reconnects.update(later.toNanos());
    return registry.find(Metrics.WORKERS_RECONNECTS).gauges().stream()
        .map(gauge -> gauge.getId().getTag("worker") + " " + gauge.getId().getTag("cause"))
        .toList();
  }
}
