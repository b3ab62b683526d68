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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    IngestLimits limits = limits(pending, "reports=2,*=8", "1h");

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

  @Test
  void shouldRefuseMessagesWhileManyHaveWaitedTooLong() {
    // given
    PendingTable pending = new PendingTable(10_000, new MemoryBudget(1 << 30));
    IngestLimits limits = limits(pending, "", "2s");
    long longAgo = System.nanoTime() - Duration.ofSeconds(3).toNanos();

    // when
    List<Long> waiting = new ArrayList<>();
    for (int i = 0; i < 4097; i++) {
      waiting.add(pending.add((item, reply) -> {}, 0, 2, longAgo));
    }
    Problem refused = limits.refusal("orders", 1);
    for (long answered : waiting.subList(0, 4000)) {
      pending.reply(answered, ProblemCode.OVERLOADED.problem("scripted"));
    }

    // then
    assertNotNull(refused);
    assertTrue(refused.detail().contains("ingest.queueAgeMax"), refused::detail);
    assertNull(limits.refusal("orders", 1));
  }

  private static IngestLimits limits(PendingTable pending, String priorities, String queueAgeMax) {
    Map<String, String> settings =
        Map.of(
            "ingest.inflightMax",
            "10000",
            "ingest.priorities",
            priorities,
            "ingest.queueAgeMax",
            queueAgeMax);
    return new IngestLimits(
        ConfigLoader.with(settings).ingest(),
        new RateLimits(0, BURST),
        pending,
        new IngestMeters(new SimpleMeterRegistry()));
  }

  @Test
  void shouldNotCountRefusedMessagesForTheRateOfTheirClient() {
    // given
    PendingTable pending = new PendingTable(BURST, new MemoryBudget(1 << 20));
    IngestLimits limits =
        new IngestLimits(
            NodeConfig.defaults().ingest(),
            new RateLimits(PER_SECOND, BURST),
            pending,
            new IngestMeters(new SimpleMeterRegistry()));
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
