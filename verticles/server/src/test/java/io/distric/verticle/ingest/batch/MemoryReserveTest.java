package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.telemetry.Metrics;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.RateLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests who is refused when a few large messages fill {@code ingest.inflightBytesMax}. */
final class MemoryReserveTest {

  private long nanos;
  private final NodeConfig config = ConfigLoader.with(Map.of());
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final IngestMeters meters = new IngestMeters(registry);
  private final PendingTable pending = new PendingTable(1000, new MemoryBudget(1_000_000));
  private final ClientQueues queues =
      new ClientQueues(
          config, pending, meters, new OverloadReport(config.scope(), registry), () -> nanos);
  private final IngestLimits limits =
      new IngestLimits(config.ingest(), new RateLimits(0, 1), pending, queues, meters);

  @Test
  void shouldRefuseTheClientWithTheBytesAndNotTheOneWithMoreMessages() {
    // when
    send("large", 9, 100_000);
    send("small", 60, 10);

    // then
    assertFalse(limits.admits("large"));
    assertTrue(limits.admits("small"));
  }

  @Test
  void shouldNameTheOnlyClientWhenItHasFilledTheMemoryAndThenKeepRoom() {
    // given
    send("large", 9, 100_000);
    assertTrue(limits.admits("large"));

    // when
    assertEquals(429, limits.noMemory("large").status());
    assertEquals(429, limits.noMemory("newcomer").status());

    // then
    assertEquals(List.of("large"), namedClients());
    assertFalse(limits.admits("large"));
    assertTrue(limits.admits("newcomer"));
  }

  @Test
  void shouldNotBlameAClientForAnsweredMessagesOrForTheUploadsOfOthers() {
    // given
    send("small", 1, 10);
    for (long answered : send("small", 200, 4000)) {
      pending.reply(answered, ProblemCode.BAD_PARAMETER.problem("stands for a receipt"));
      queues.advance(_ -> {});
    }
    pending.memory().keep(999_000);

    // when
    assertEquals(429, limits.noMemory("small").status());

    // then
    assertEquals(List.of(), namedClients());
  }

  /** Sends single messages, and returns their correlations. */
  private List<Long> send(String client, int messages, int length) {
    List<Long> correlations = new ArrayList<>();
    for (int i = 0; i < messages; i++) {
      Request request = queues.begin(client, 0, (_, _) -> {});
      correlations.add(pending.add(request, 0, length, nanos));
      request.add(SimulatedEntrances.message(correlations.getLast(), new byte[length]));
      var _ = queues.passes(request);
    }
    return correlations;
  }

  private List<String> namedClients() {
    nanos += TimeUnit.MILLISECONDS.toNanos(ClientQueues.JUDGE_MILLIS);
    queues.advance(_ -> {});
    return registry.find(Metrics.INGEST_OVERLOAD).gauges().stream()
        .map(gauge -> gauge.getId().getTag(Metrics.CLIENT))
        .toList();
  }
}
