package io.distric.replica.files;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ReplayCostTest {

  private final ReplayCost cost = new ReplayCost(0);

  private void applyCheapEntries(int count) {
    for (int i = 0; i < count; i++) {
      cost.applied(10, 0);
    }
  }

  @Test
  void shouldAskForASnapshotAfterManyEntriesThatCostAWarmJvmNothing() {
    // when
    applyCheapEntries(3000);
    boolean early = cost.isSnapshotDue(0);
    applyCheapEntries(400);
    boolean late = cost.isSnapshotDue(0);
    cost.began();

    // then
    assertFalse(early);
    assertTrue(late);
    assertFalse(cost.isSnapshotDue(0));
  }

  @Test
  void shouldExpectANewJvmToBeSlowerThanThisOne() {
    // when
    cost.applied(10, MILLISECONDS.toNanos(100));
    boolean early = cost.isSnapshotDue(0);
    cost.applied(10, MILLISECONDS.toNanos(100));

    // then
    assertFalse(early);
    assertTrue(cost.isSnapshotDue(0));
  }

  @Test
  void shouldPauseLongerAfterAnExpensiveSnapshot() {
    // given
    cost.ended(0, SECONDS.toNanos(2), 1000);

    // when
    applyCheapEntries(1_000_000);

    // then
    assertFalse(cost.isSnapshotDue(SECONDS.toNanos(49)));
    assertTrue(cost.isSnapshotDue(SECONDS.toNanos(50)));
  }

  @Test
  void shouldAllowALongerReplayIfTheStateTakesLongToLoad() {
    // given
    cost.ended(0, 0, 1_000_000_000);

    // when
    applyCheapEntries(30_000);
    boolean early = cost.isSnapshotDue(0);
    applyCheapEntries(4000);

    // then
    assertFalse(early);
    assertTrue(cost.isSnapshotDue(0));
  }
}
