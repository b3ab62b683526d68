package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SilenceWatchTest {

  private static final int CHECK_MILLIS = 200;

  private final SilenceWatch watch =
      new SilenceWatch(Duration.ofMillis(3500), Duration.ofSeconds(10), 0);
  private final List<Set<String>> changes = new ArrayList<>();
  private long nanos;

  @Test
  void shouldReportOnceThatAWorkerIsSilentAndThatItHasResumed() {
    // given
    watch.heartbeat("w", true, nanos);

    // when
    run(3600);

    // then
    assertEquals(List.of(Set.of("w")), changes);
    run(2000);
    watch.heartbeat("w", true, nanos);
    run(CHECK_MILLIS);
    assertEquals(List.of(Set.of("w"), Set.of()), changes);
  }

  @Test
  void shouldKnowOfItsOwnStallUntilItHasCaughtUp() {
    // given
    run(1000);
    assertFalse(watch.hasStalled(nanos));

    // when
    nanos += TimeUnit.SECONDS.toNanos(4);

    // then
    assertTrue(watch.hasStalled(nanos));
    run(1000);
    assertTrue(watch.hasStalled(nanos));
    run(3000);
    assertFalse(watch.hasStalled(nanos));
  }

  @Test
  void shouldIgnoreAPauseOfTwoSecondsJustBeforeAHeartbeat() {
    // when
    for (int pause = 0; pause < 3; pause++) {
      watch.heartbeat("w", true, nanos);
      run(1000 + 2000 + 400);
    }

    // then
    assertEquals(List.of(), changes);
  }

  @Test
  void shouldNotCountAPauseOfTheCoordinator() {
    // given
    watch.heartbeat("alive", true, nanos);
    watch.heartbeat("gone", true, nanos);
    run(1000);

    // when
    checkAfter(600_000);
    run(1800);
    watch.heartbeat("alive", true, nanos);
    run(400);

    // then
    assertEquals(List.of(Set.of("gone")), changes);
  }

  @Test
  void shouldFindASilentWorkerLaterWhileTheCoordinatorIsOverloaded() {
    // given
    watch.heartbeat("gone", true, nanos);

    // when
    for (int check = 0; check < 8; check++) {
      watch.heartbeat("alive", true, nanos);
      checkAfter(4000);
    }

    // then
    assertEquals(List.of(Set.of("gone")), changes);
  }

  @Test
  void shouldTakeReportsAsASignOfLife() {
    // given
    watch.heartbeat("w", true, nanos);
    run(3000);

    // when
    watch.reported("w", nanos);
    run(3000);

    // then
    assertEquals(List.of(), changes);
  }

  @Test
  void shouldNotWatchAWorkerThatStops() {
    // given
    watch.heartbeat("w", true, nanos);

    // when
    watch.heartbeat("w", false, nanos);
    watch.reported("w", nanos);
    run(10_000);

    // then
    assertEquals(List.of(), changes);
  }

  @Test
  void shouldForgetAWorkerAMinuteAfterItsLease() {
    // given
    watch.heartbeat("w", true, nanos);
    run(70_000);
    assertEquals(List.of(Set.of("w")), changes);

    // when
    run(CHECK_MILLIS);

    // then
    assertEquals(List.of(Set.of("w"), Set.of()), changes);
  }

  private void run(int millis) {
    for (int passed = 0; passed < millis; passed += CHECK_MILLIS) {
      checkAfter(CHECK_MILLIS);
    }
  }

  private void checkAfter(int millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    watch.check(nanos).ifPresent(silent -> changes.add(silent.names()));
  }
}
