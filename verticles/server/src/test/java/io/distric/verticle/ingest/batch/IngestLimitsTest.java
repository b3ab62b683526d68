package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.RateLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IngestLimitsTest {

  /** So slow that no message is added to the rate during a test. */
  private static final int PER_SECOND = 1;

  private static final int BURST = 1_000;

  @Test
  void shouldRefuseClientsOfLowPriorityFirst() {
    // given
    PendingTable pending = new PendingTable(10_000, new MemoryBudget(1 << 30));
    IngestLimits limits =
        limits(
            pending,
            Map.of("ingest.inflightMax", "10000", "ingest.priorities", "reports=2,*=8"),
            new RateLimits(0, BURST));

    // when
    for (int i = 0; i < 3_000; i++) {
      pending.add((item, reply) -> {}, 0, 2, System.nanoTime());
    }
    Problem refused = limits.refusal("reports", 1);

    // then
    assertNotNull(refused);
    assertEquals(429, refused.status());
    assertEquals(1, refused.retryAfterSeconds());
    assertTrue(refused.detail().contains("client 'reports' only below 30 %"), refused::detail);
    assertFalse(limits.admits("reports"));
    assertTrue(limits.admits("orders"));
    assertNull(limits.refusal("orders", 1));
  }

  private static IngestLimits limits(
      PendingTable pending, Map<String, String> settings, RateLimits rates) {
    NodeConfig config = ConfigLoader.with(settings);
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    IngestMeters meters = new IngestMeters(registry);
    ClientQueues queues =
        new ClientQueues(config, pending, meters, new OverloadReport(config.scope(), registry));
    return new IngestLimits(config.ingest(), rates, pending, queues, meters);
  }

  @Test
  void shouldNotCountRefusedMessagesForTheRateOfTheirClient() {
    // given
    PendingTable pending = new PendingTable(BURST, new MemoryBudget(1 << 20));
    IngestLimits limits = limits(pending, Map.of(), new RateLimits(PER_SECOND, BURST));
    long waiting = pending.add((item, reply) -> {}, 0, 2, System.nanoTime());

    // when
    Problem full = limits.refusal("orders", BURST);
    boolean fast = limits.admits("orders");
    pending.reply(waiting, ProblemCode.OVERLOADED.problem("scripted"));

    // then
    assertNotNull(full);
    assertTrue(full.detail().contains("ingest.inflightMax"), full::detail);
    assertTrue(fast);
    assertNull(limits.refusal("orders", BURST - 1));
    assertEquals(429, limits.refusal("orders", BURST).status());
  }
}
