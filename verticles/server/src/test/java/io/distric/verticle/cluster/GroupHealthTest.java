package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.ReplicaGroup.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class GroupHealthTest {

  private static final List<String> MEMBERS = List.of("m", "n");

  private long now;
  private final GroupHealth health = new GroupHealth(() -> now);

  @Test
  void shouldBeDownWhileAFollowerCannotVote() {
    Status follows = new Status(true, false, false, "m", 1, 7, 7, MEMBERS, "", false);

    assertFalse(health.of(follows, false).up());
    assertTrue(health.of(follows, true).up());
  }

  @Test
  void shouldBeDownAfterAStartUntilAFollowerKnowsWhatItLacks() {
    assertFalse(health.of(false, follower(7, 7), true).up());
    assertFalse(health.of(true, follower(7, 900), true).up());
    assertTrue(health.of(true, follower(900, 900), true).up());
  }

  @Test
  void shouldBeUpAsTheOnlyMemberWithoutNewsFromOthers() {
    Status alone = new Status(true, true, true, "n", 1, 7, 7, List.of("n"), "", false);

    assertTrue(health.of(false, alone, true).up());
  }

  @Test
  void shouldBeDownWhileTheElectedLeaderIsNotReady() {
    // In a new log nothing is committed, so that all entries count as applied.
    Status elected = new Status(true, true, false, "n", 1, -1, -1, List.of("n"), "", false);

    assertFalse(health.of(elected).up());
    assertEquals(
        "this node was elected, but has not applied all entries of the log yet",
        health.of(elected).detail());
  }

  @Test
  void shouldBeUpWhenTheElectedLeaderIsReady() {
    assertTrue(health.of(new Status(true, true, true, "n", 1, 7, 6, List.of("n"), "", false)).up());
  }

  @Test
  void shouldBeUpWhenAFollowerHasAppliedAllEntries() {
    assertEquals(
        "this node is behind: it has applied 6 of 7 entries", health.of(follower(6, 7)).detail());
    assertTrue(health.of(follower(7, 7)).up());
  }

  @Test
  void shouldStayUpWhenTheLeaderBecomesAFollower() {
    assertTrue(health.of(new Status(true, true, true, "n", 1, 7, 7, MEMBERS, "", false)).up());
    now += 10 * GroupHealth.DELAY_NANOS_MAX;
    assertTrue(health.of(follower(61, 62)).up());
  }

  @Test
  void shouldStayUpWhileAFollowerIsAFewEntriesBehind() {
    assertTrue(health.of(follower(7, 7)).up());
    for (int i = 8; i < 50; i++) {
      now += GroupHealth.DELAY_NANOS_MAX / 4;
      assertTrue(health.of(follower(i, i + 3)).up());
    }
  }

  @Test
  void shouldBeDownUntilAFollowerAppliesEntriesInTime() {
    assertTrue(health.of(follower(7, 7)).up());
    assertTrue(health.of(follower(7, 100)).up());
    for (int i = 0; i < 5; i++) {
      now += GroupHealth.DELAY_NANOS_MAX;
      assertFalse(health.of(follower(8 + i * 90, 200 + i * 100)).up());
    }
    now += 1;
    assertTrue(health.of(follower(600, 610)).up());
  }

  @Test
  void shouldBeDownAfterAStartWhileItGetsCloserToTheLeader() {
    // given: it applies 40 entries in a second, and the leader commits 10
    int start = 4000;

    // when
    long upAfter = secondsUntilUp(seconds -> 40 * seconds, seconds -> start + 10 * seconds);

    // then: the distance to the leader was 100 s, 25 s, 7 s and 1 s
    assertEquals(133, upAfter);
  }

  @Test
  void shouldNotWaitForeverAfterAStartIfEntriesAreCommittedAsFastAsItAppliesThem() {
    // given: it is 6 seconds behind the leader all the time
    int behind = 60;

    // when
    long upAfter = secondsUntilUp(seconds -> 10 * seconds, seconds -> behind + 10 * seconds);

    // then
    assertEquals(6 * GroupHealth.ROUNDS_MAX, upAfter);
  }

  private long secondsUntilUp(LongUnaryOperator applied, LongUnaryOperator commit) {
    long seconds = 0;
    while (!health.of(follower(applied.applyAsLong(seconds), commit.applyAsLong(seconds))).up()) {
      seconds++;
      now += TimeUnit.SECONDS.toNanos(1);
      assertTrue(seconds < 1000, "it is never up");
    }
    return seconds;
  }

  private static Status follower(long applied, long commit) {
    return new Status(true, false, false, "m", 1, commit, applied, MEMBERS, "", false);
  }

  @Test
  void shouldReportThatThereIsNoLeader() {
    Status orphan = new Status(true, false, false, "", 1, 7, 7, List.of("n"), "", false);

    assertEquals(
        "the log has no leader, or this node is not connected to it", health.of(orphan).detail());
  }
}
