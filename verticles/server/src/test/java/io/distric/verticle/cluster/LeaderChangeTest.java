package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.telemetry.Health.Result;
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
