package io.distric.verticle.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.backup.Pace.Reading;
import org.junit.jupiter.api.Test;

final class PaceTest {

  private static final Reading BEFORE = new Reading(0, 0, 0);

  @Test
  void shouldTakeOnlyItsShareOfABusyNode() {
    assertEquals(1150, new Reading(100, 100, 100).pauseNanos(BEFORE, 2));
  }

  @Test
  void shouldNotPauseOnAnIdleNodeOrAfterWaitingForTheStore() {
    assertEquals(0, new Reading(100, 100, 10).pauseNanos(BEFORE, 2));
    assertEquals(0, new Reading(5000, 100, 9000).pauseNanos(BEFORE, 2));
  }
}
