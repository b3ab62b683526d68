package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates overloads. {@link OrdinaryLoadTest} has the loads that must not be refused. */
final class WaitingRoomTest {

  private final SimulatedServer server = new SimulatedServer("");

  @ParameterizedTest
  @CsvSource({"8, 2", "8, 10", "20, 2", "20, 10", "60, 2", "60, 10"})
  void shouldAnswerWithinASecondAndAtFullSpeed(int answersPerMilli, int factor) {
    // given
    server.answersPerMilli = answersPerMilli;
    server.replyMillis = 10;

    // when: long enough for the overload to begin a second time
    server.run(12_000, factor * answersPerMilli);

    // then
    assertTrue(server.longestWaitMillis < 1000, () -> server.longestWaitMillis + " ms");
    assertTrue(server.answered > 0.99 * 12_000 * answersPerMilli, () -> "" + server.answered);
    assertTrue(server.refusedAtOnce > 4 * server.refusedLater);
  }

  @Test
  void shouldAnswerEachMessageOnceAndNeverEvaluateARefusedOne() {
    // given
    server.answersPerMilli = 10;

    // when
    server.run(2_000, 50);
    server.run(1_000, 0);

    // then
    assertTrue(server.refusedLater > 0);
    assertEquals(server.answered, server.evaluated);
    assertEquals(server.offered, server.answered + server.refused());
  }

  @Test
  void shouldTakeABurstAgainSoonAfterAnOverload() {
    // given
    server.answersPerMilli = 20;
    server.run(2_000, 100);
    server.run(600, 0);
    int refused = server.refused();

    // when
    IntStream.range(0, 8).forEach(_ -> server.offer("orders", 1_000));
    server.run(1_000, 0);

    // then
    assertEquals(refused, server.refused());
  }

  @Test
  void shouldKeepTwoLargeBatchesInWork() {
    // when
    IntStream.range(0, 3).forEach(_ -> server.offer("orders", 5_000));

    // then
    assertEquals(10_000, server.evaluated);
  }
}
