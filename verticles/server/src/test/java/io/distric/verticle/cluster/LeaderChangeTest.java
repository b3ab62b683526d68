package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.job.Jobs;
import io.distric.telemetry.Health;
import io.distric.telemetry.Health.Result;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LeaderChangeTest {

  private static final Result NO_LEADER = Result.down("no leader");

  private long now;
  private final LeaderChange change = new LeaderChange(() -> now);

  @Test
  void shouldStayUpDuringEachShortChange() {
    for (int i = 0; i < 3; i++) {
      assertEquals(Result.ok(), change.tolerate(Result.ok(), false));
      assertTrue(change.tolerate(NO_LEADER, true).up());
      now += LeaderChange.NANOS_MAX - 1;
      assertTrue(change.tolerate(NO_LEADER, true).up());
    }
  }

  @Test
  void shouldBeDownIfNoLeaderComes() {
    // given
    change.tolerate(Result.ok(), false);
    change.tolerate(NO_LEADER, true);

    // when
    now += LeaderChange.NANOS_MAX;

    // then
    assertEquals(NO_LEADER, change.tolerate(NO_LEADER, true));
  }

  @Test
  void shouldBeDownAtTheFirstRequestAfterALongTimeWithoutALeader() throws InterruptedException {
    // given: the leader is lost after the last request
    change.tolerate(Result.ok(), false);
    CountDownLatch checked = new CountDownLatch(1);
    Health health = new Health();
    health.register(
        "log",
        () -> {
          Result result = change.tolerate(NO_LEADER, true);
          checked.countDown();
          return result;
        });
    try (Jobs jobs = new Jobs()) {
      LeaderChange.watch(health, jobs);
      assertTrue(checked.await(1, TimeUnit.MINUTES));
    }

    // when
    now += LeaderChange.NANOS_MAX;

    // then
    assertFalse(health.report().up());
  }

  @Test
  void shouldBeDownAtOnceIfRequestsAreRefused() {
    change.tolerate(Result.ok(), false);

    assertEquals(NO_LEADER, change.tolerate(NO_LEADER, false));
  }

  @Test
  void shouldNotBecomeReadyThroughAChange() {
    assertEquals(NO_LEADER, change.tolerate(NO_LEADER, true));
    change.tolerate(Result.down("behind"), false);
    assertEquals(NO_LEADER, change.tolerate(NO_LEADER, true));
  }
}
