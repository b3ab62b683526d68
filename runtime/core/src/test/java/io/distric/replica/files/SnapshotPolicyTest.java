package io.distric.replica.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.TestReplicas;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SnapshotPolicyTest {

  private final SnapshotPolicy policy = new SnapshotPolicy(TestReplicas.config(1000, 1 << 20, 0));

  @Test
  void shouldRequestOneSnapshotWhenTheLogHasGrownEnough() {
    // given
    AtomicInteger woken = new AtomicInteger();
    policy.onDue(woken::incrementAndGet);

    // when
    policy.applied(900, 0);
    boolean early = policy.due();
    policy.applied(200, 0);
    policy.applied(200, 0);

    // then
    assertFalse(early);
    assertTrue(policy.due());
    assertEquals(1, woken.get());
  }

  @Test
  void shouldCountFromTheBeginningOfTheLastSnapshot() {
    // given
    policy.applied(2000, 0);

    // when
    policy.began();
    policy.applied(10, 0);

    // then
    assertFalse(policy.due());
  }

  @Test
  void shouldWriteSmallSnapshotsMoreOften() {
    // given
    SnapshotPolicy large = new SnapshotPolicy(TestReplicas.config(256 << 20, 1 << 20, 0));

    // when
    large.written(1000);
    large.applied(16 << 20, 0);
    boolean afterSmall = large.due();
    large.began();
    large.written(30 << 20);
    large.applied(100 << 20, 0);
    boolean afterLarge = large.due();

    // then
    assertTrue(afterSmall);
    assertFalse(afterLarge);
  }

  @Test
  void shouldLetTheLogGrowWithALargeSnapshotRightAfterAStart() {
    // given
    SnapshotPolicy large = new SnapshotPolicy(TestReplicas.config(256 << 20, 1 << 20, 0));

    // when
    large.restored(1, 1 << 30);
    large.applied(1000 << 20, 0);
    large.applied(0, TimeUnit.SECONDS.toNanos(10));
    boolean early = large.due();
    large.applied(24 << 20, 0);

    // then
    assertFalse(early);
    assertTrue(large.due());
  }

  @Test
  void shouldWriteASnapshotWhenFewEntriesTookLongToApply() {
    // given
    policy.applied(10, 0);

    // when
    policy.applied(0, TimeUnit.SECONDS.toNanos(4));
    boolean early = policy.due();
    policy.applied(0, TimeUnit.SECONDS.toNanos(1));
    boolean afterFiveSeconds = policy.due();
    policy.began();
    policy.applied(10, 0);

    // then
    assertFalse(early);
    assertTrue(afterFiveSeconds);
    assertFalse(policy.due());
  }

  @Test
  void shouldWriteOnlyChangesForManySmallEntriesBeforeTheLogCloses() {
    // given
    SnapshotPolicy large = new SnapshotPolicy(TestReplicas.config(256 << 20, 1 << 20, 0));
    for (int i = 1; i < SnapshotPolicy.ENTRIES_BEFORE_CLOSE; i++) {
      large.applied(10, 0);
    }

    // when
    boolean early = large.dueBeforeClose(true);
    large.applied(10, 0);
    boolean changes = large.dueBeforeClose(true);
    boolean complete = large.dueBeforeClose(false);
    large.replay().began();

    // then
    assertFalse(early);
    assertTrue(changes);
    assertFalse(complete);
    assertFalse(large.dueBeforeClose(true));
  }

  @Test
  void shouldDelayTheNextSnapshotAfterAFailure() {
    // given
    policy.applied(2000, 0);

    // when
    long covered = policy.began();
    policy.failed(covered);

    // then
    assertFalse(policy.due(), "the next attempt follows later");
    assertEquals(2001, policy.began());
  }
}
