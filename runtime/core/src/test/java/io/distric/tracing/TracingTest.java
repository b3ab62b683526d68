package io.distric.tracing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests tracing with a collector that accepts connections and never answers. */
final class TracingTest {

  private static final String CLIENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-";

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private ServerSocket collector;

  @BeforeEach
  void listen() throws IOException {
    collector = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    collector.close();
  }

  @Test
  void shouldDropSpansAndStopWhileTheCollectorDoesNotAnswer() {
    // given
    Tracing tracing = open("0%");

    // when
    for (int i = 0; i < 1000; i++) {
      tracing.receive(CLIENT + "01").end();
    }

    // then
    assertTrue(registry.counter(Metrics.SPANS_DROPPED).count() >= 800);
    assertTimeoutPreemptively(Duration.ofSeconds(20), tracing::close);
  }

  @Test
  void shouldFollowTheDecisionOfTheClient() {
    try (Tracing none = open("0%");
        Tracing all = open("100%")) {
      assertTrue(none.receive(CLIENT + "01").isRecording());
      assertFalse(all.receive(CLIENT + "00").isRecording());
      assertFalse(none.receive(null).isRecording());
      assertTrue(all.receive(null).isRecording());
      assertFalse(none.receive("no reference").isRecording());
      assertTrue(all.receive("no reference").isRecording());
    }
  }

  private Tracing open(String ratio) {
    Map<String, String> config =
        Map.of(
            "tracing.endpoint",
            "http://127.0.0.1:" + collector.getLocalPort(),
            "tracing.ratio",
            ratio,
            "tracing.spansMax",
            "100");
    return Tracing.open(ConfigLoader.with(config), "n1", "test", registry);
  }
}
