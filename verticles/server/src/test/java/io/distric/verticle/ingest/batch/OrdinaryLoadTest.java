package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates bursts, elections and slow replies, which a server must not take for an overload. */
final class OrdinaryLoadTest {

  private static final int NEVER = Integer.MAX_VALUE;

  private static final String PRIORITIES = "reports=2,orders=9,*=6";

  private SimulatedServer server = new SimulatedServer("");

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 20})
  void shouldEndAnOverloadAlthoughRepliesAreSlow(int messagesPerMilli) {
    // given
    run(5_000, messagesPerMilli, 300);
    run(3_000, messagesPerMilli, NEVER);
    assertTrue(server.refused() > 0);
    run(12_000, messagesPerMilli, 300);
    int refused = server.refused();

    // when
    run(10_000, messagesPerMilli, 300);

    // then
    assertEquals(refused, server.refused());
  }

  @Test
  void shouldKeepAHighRateAlthoughRepliesAreSlow() {
    // given
    IntStream.range(1, 20).forEach(perMilli -> run(1_000, perMilli, 300));

    // when
    server.longestWaitMillis = 0;
    run(10_000, 20, 300);

    // then
    assertEquals(0, server.refused());
    assertEquals(300, server.longestWaitMillis);
  }

  @Test
  void shouldTakeConcurrentBatchesAfterSlowReplies() {
    // given
    server.offer("orders", 2);
    run(5_000, 0, 400);

    // when
    IntStream.range(0, 3).forEach(_ -> server.offer("orders", 600));

    // then
    assertEquals(0, server.refused());
  }

  @Test
  void shouldTakeABurstOfALowPriorityWhenItIsNew() {
    // given
    server = new SimulatedServer(PRIORITIES);

    // when
    IntStream.range(0, 8).forEach(_ -> server.offer("reports", 512));

    // then
    assertEquals(0, server.refused());
    assertFalse(server.limits.areNear("reports"));
  }

  @Test
  void shouldTakeALargeBurstThatItCanAnswerInTime() {
    // given
    server.answersPerMilli = 100;

    // when
    IntStream.range(0, 40).forEach(_ -> server.offer("orders", 1_000));
    run(1_000, 0, 5);

    // then
    assertEquals(40_000, server.answered);
  }

  @ParameterizedTest
  @ValueSource(ints = {170, 450})
  void shouldTakeALargeBurstAlthoughRepliesAreSlow(int replyMillis) {
    // when
    IntStream.range(0, 9).forEach(_ -> server.offer("orders", 1_000));
    run(1_000, 0, replyMillis);

    // then
    assertEquals(9_000, server.answered);
  }

  @Test
  void shouldWaitForAPauseOfLessThanASecondAtAHighRate() {
    // given
    server.answersPerMilli = 30;
    run(2_000, 10, 10);

    // when
    run(900, 10, NEVER);
    run(2_000, 10, 10);

    // then
    assertEquals(0, server.refused());
  }

  @Test
  void shouldNotDelayMessagesWhileFewWait() {
    // when
    run(2_048, 2, NEVER);

    // then
    assertEquals(4_096, server.evaluated);
  }

  @Test
  void shouldNotRefuseAHighPriorityBecauseALowOneFloods() {
    // given
    server = new SimulatedServer(PRIORITIES);
    server.answersPerMilli = 25;

    for (int milli = 0; milli < 3_000; milli++) {
      // when
      server.offer("reports", 200);
      int refused = server.refused();
      server.run(1, 1);

      // then
      assertEquals(refused, server.refused());
    }
  }

  @Test
  void shouldLetFewMessagesWaitForALargeBatch() {
    // given
    server.offer("orders", 10_000);

    // when
    run(900, 1, 900);
    run(2_000, 0, 900);

    // then
    assertEquals(10_900, server.answered);
  }

  @Test
  void shouldTakeTheMessagesOfAWebSocketThatReadsAhead() {
    // when
    IntStream.range(0, 1024).forEach(_ -> server.offer("orders", 2));
    run(900, 0, NEVER);
    server.offer("orders", 2);

    // then
    assertEquals(0, server.refused());
  }

  @Test
  void shouldWaitForAnElectionWhenItIsNew() {
    // when
    run(2_000, 2, NEVER);
    run(5_000, 2, 20);

    // then
    assertEquals(0, server.refused());
  }

  @Test
  void shouldSlowDownAStreamBeforeItsClientIsRefused() {
    // given
    server = new SimulatedServer(PRIORITIES);
    server.offer("reports", 5_000);

    // when
    run(295, 0, NEVER);

    // then
    assertTrue(server.limits.areNear("reports"));
    assertTrue(server.limits.admits("reports"));
    assertFalse(server.limits.areNear("orders"));
  }

  @Test
  void shouldPaceRefusalsIfPrioritiesKeepTheLimitFromBeingReached() {
    // given
    server = new SimulatedServer(PRIORITIES);
    server.offer("other", 5_000);
    run(700, 0, NEVER);

    // when
    IntStream.range(0, 1_000).forEach(_ -> server.limits.delayAfterRefusal());

    // then
    assertTrue(server.limits.delayAfterRefusal() > 0);
  }

  private void run(int millis, int messagesPerMilli, int replyMillis) {
    server.replyMillis = replyMillis;
    server.run(millis, messagesPerMilli);
  }
}
