package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.config.ConfigLoader;
import io.distric.config.IngestConfig;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.RateLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Simulates bursts, elections and slow replies, which a server must not take for an overload. */
final class OrdinaryLoadTest {

  private static final Reply REPLY = ProblemCode.OVERLOADED.problem("scripted");
  private static final int NEVER = Integer.MAX_VALUE;

  private final IngestConfig config =
      ConfigLoader.with(Map.of("ingest.priorities", "reports=2,orders=9,*=6")).ingest();
  private final PendingTable pending =
      new PendingTable(config.inflightMax(), new MemoryBudget(1 << 30));
  private final Deque<Long> queue = new ArrayDeque<>();
  private long now = System.nanoTime();
  private final IngestLimits limits =
      new IngestLimits(
          config,
          new RateLimits(0, 1),
          pending,
          new IngestMeters(new SimpleMeterRegistry()),
          () -> now);
  private int refused;

  @Test
  void shouldEndAnOverloadAlthoughRepliesAreSlow() {
    // given
    run(5_000, 2, 300);
    run(3_000, 2, NEVER);
    assertTrue(refused > 0);
    run(1_000, 2, 300);
    refused = 0;

    // when
    run(10_000, 2, 300);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldTakeConcurrentBatchesAfterSlowReplies() {
    // given
    offer("orders", 2);
    run(5_000, 0, 400);

    // when
    IntStream.range(0, 3).forEach(_ -> offer("orders", 600));

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldTakeABurstOfALowPriorityWhenItIsNew() {
    // when
    IntStream.range(0, 8).forEach(_ -> offer("reports", 512));

    // then
    assertEquals(0, refused);
    assertFalse(limits.areNear("reports"));
  }

  @Test
  void shouldTakeTheMessagesOfAWebSocketThatReadsAhead() {
    // when
    IntStream.range(0, 1024).forEach(_ -> offer("orders", 2));
    run(900, 0, NEVER);
    offer("orders", 2);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldWaitForAnElectionWhenItIsNew() {
    // when
    run(2_000, 2, NEVER);
    run(5_000, 2, 20);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldSlowDownAStreamBeforeItsClientIsRefused() {
    // given
    offer("reports", 5_000);

    // when
    run(295, 0, NEVER);

    // then
    assertTrue(limits.areNear("reports"));
    assertTrue(limits.admits("reports"));
    assertFalse(limits.areNear("orders"));
  }

  @Test
  void shouldPaceRefusalsIfPrioritiesKeepTheLimitFromBeingReached() {
    // given
    offer("other", 5_000);
    run(700, 0, NEVER);

    // when
    IntStream.range(0, 1_000).forEach(_ -> limits.delayAfterRefusal());

    // then
    assertTrue(limits.delayAfterRefusal() > 0);
  }

  private void run(int millis, int messagesPerMilli, int replyMillis) {
    for (int step = 0; step < millis; step++) {
      now += TimeUnit.MILLISECONDS.toNanos(1);
      long due = now - TimeUnit.MILLISECONDS.toNanos(replyMillis);
      while (!queue.isEmpty() && pending.since(queue.element()) - due <= 0) {
        pending.reply(queue.remove(), REPLY);
      }
      IntStream.range(0, messagesPerMilli).forEach(_ -> offer("orders", 1));
    }
  }

  private void offer(String client, int messages) {
    if (limits.refusal(client, messages) != null) {
      refused += messages;
      return;
    }
    for (int i = 0; i < messages; i++) {
      queue.add(pending.add((_, _) -> {}, i, 2, now));
    }
  }
}
