package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class MessageRateTest {

  private static final long SECOND = 1_000_000_000;

  private final AtomicInteger perSecond = new AtomicInteger(10);
  private final MessageRate rate = new MessageRate(perSecond::get);

  @Test
  void shouldSaveUpAtMostOneSecond() {
    assertEquals(10, rate.takeUpTo(500, 0));
    assertEquals(0, rate.takeUpTo(500, 0));
    assertEquals(5, rate.takeUpTo(500, SECOND / 2));
    assertEquals(10, rate.takeUpTo(500, 60 * SECOND));
  }

  @Test
  void shouldAcceptALongBatchAndDelayTheNextMessages() {
    assertEquals(0, rate.waitSeconds(50, 0));

    rate.count(50);

    assertEquals(5, rate.waitSeconds(1, 0));
    assertEquals(0, rate.takeUpTo(1, SECOND));
    assertEquals(0, rate.waitSeconds(1, 5 * SECOND));
  }

  @Test
  void shouldUseAnotherRateAtOnce() {
    assertEquals(10, rate.takeUpTo(500, 0));

    perSecond.set(100);
    assertEquals(100, rate.takeUpTo(500, 0));
    perSecond.set(0);
    assertEquals(500, rate.takeUpTo(500, 0));
  }
}
