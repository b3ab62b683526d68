package io.distric.verticle.coordinate.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class EngineClockTest {

  private static final long START = Instant.parse("2026-05-04T10:00:00Z").toEpochMilli();
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;

  private long wall = START;
  private long nanos;
  private long suspended;
  private boolean wrong;
  private final EngineClock clock =
      new EngineClock(() -> Instant.ofEpochMilli(wall), () -> nanos, () -> suspended, () -> wrong);

  @Test
  void shouldFollowTheWallClock() {
    // given
    clock.restart(START - 500, true);

    // then
    assertEquals(START, clock.now());
    pass(7);
    assertEquals(START + 7, clock.now());
  }

  @Test
  void shouldStartAtTheWallClockWhenTheLogIsEmpty() {
    // when
    clock.restart(0, true);

    // then
    assertEquals(START, clock.now());
  }

  @Test
  void shouldAddTheTimeForWhichTheNodeWasStopped() {
    // when
    clock.restart(START - 20 * HOUR, true);

    // then
    assertEquals(START, clock.now());
  }

  @Test
  void shouldNotJumpToAWallClockThatIsDaysAheadAtTheStart() {
    // given
    long stamp = START - 8 * DAY;

    // when
    clock.restart(stamp, true);
    run(10 * 60_000, true);

    // then
    assertTrue(clock.now() - stamp <= 11 * 60_000, "moved by " + (clock.now() - stamp));
    wall = stamp + 10 * 60_000;
    clock.restart(clock.now(), true);
    assertSpeed(10_000, 9_000, 11_000);
  }

  @Test
  void shouldNotJumpToTheClockOfANewLeaderThatIsHoursAhead() {
    // given
    long stamp = START - 5 * HOUR;

    // when
    clock.restart(stamp, false);

    // then
    assertEquals(stamp, clock.now());
  }

  @Test
  void shouldIgnoreASetWallClockWhenItLeadsAgain() {
    // given
    clock.restart(START, true);
    wall += 2 * HOUR;

    // when
    clock.restart(START + 10, true);

    // then
    assertEquals(START + 10, clock.now());
  }

  @Test
  void shouldJumpToAWallClockThatStaysDaysAhead() {
    // given
    clock.restart(START - 3 * DAY, true);

    // when
    run(16 * 60_000, true);

    // then
    assertEquals(wall, clock.now());
  }

  @Test
  void shouldKeepTheLengthOfTimeLimitsWhenTheWallClockIsSetBack() {
    // given
    clock.restart(START, true);
    clock.checkWallClock(true);

    // when
    wall -= 2 * HOUR;
    clock.checkWallClock(true);

    // then
    assertEquals(START, clock.now());
    assertSpeed(60_000, 54_000, 60_000);
  }

  @Test
  void shouldNotJumpForwardWhileTasksAreRunning() {
    // given
    clock.restart(START, true);
    clock.checkWallClock(false);

    // when
    wall += 2 * HOUR;

    // then
    assertSpeed(HOUR / 2, HOUR / 2, HOUR * 11 / 20);
    clock.checkWallClock(true);
    assertEquals(wall, clock.now());
  }

  @Test
  void shouldNotJumpToAWallClockThatOtherCoordinatorsContradict() {
    // given
    wrong = true;

    // when
    clock.restart(START - HOUR, false);
    run(2 * 60_000, true);

    // then
    assertTrue(clock.now() < START - HOUR + 3 * 60_000, () -> "time " + clock.now());
    assertTrue(clock.scheduleTime() < START - HOUR + 3 * 60_000);
    wrong = false;
    clock.checkWallClock(true);
    assertEquals(wall, clock.now());
  }

  @Test
  void shouldGiveSchedulesTheSteadyWallClockWhileTasksAreRunning() {
    // given: all members were stopped for three hours
    clock.restart(START - 3 * HOUR, false);

    // when
    long atStart = clock.scheduleTime();
    run(2 * 60_000, false);
    long steady = clock.scheduleTime();
    wall += 8 * DAY;

    // then
    assertEquals(START - 3 * HOUR, atStart);
    assertEquals(START + 2 * 60_000, steady);
    assertTrue(clock.now() < START - 2 * HOUR);
    assertTrue(clock.scheduleTime() < START, "the wall clock was just set");
  }

  @Test
  void shouldIgnoreAWallClockThatIsCorrectedWithinAMinute() {
    // given
    clock.restart(START, true);
    clock.checkWallClock(true);

    // when
    wall += 2 * HOUR;
    run(50_000, true);
    wall -= 2 * HOUR;
    run(50_000, true);

    // then
    assertTrue(Math.abs(clock.now() - START - 100_000) < 5_000, () -> "time " + clock.now());
  }

  @Test
  void shouldAddTheTimeForWhichTheMachineWasSuspended() {
    // given
    clock.restart(START, true);
    clock.checkWallClock(false);

    // when
    wall += 5 * HOUR;
    suspended += 5 * HOUR;
    clock.checkWallClock(false);

    // then
    assertEquals(START + 5 * HOUR, clock.now());
  }

  @Test
  void shouldConvertDeadlinesToWallClockTime() {
    // given
    clock.restart(START, true);

    // when
    wall -= 2 * HOUR;

    // then
    assertEquals(wall + 300, clock.toWall(START + 300));
  }

  @Test
  void shouldReturnTheMillisecondsUntilATime() {
    // given
    clock.restart(START, true);

    // then
    assertEquals(50, clock.millisUntil(START + 50));
    assertEquals(1, clock.millisUntil(START - 100));
  }

  @Test
  void shouldEndTheWaitWhenAnOperatorConfirmsTheClock() {
    // given
    clock.restart(START - 40 * DAY, true);
    ClockLag before = clock.lag();
    run(60_000, true);

    // when
    clock.confirm(START);

    // then
    assertEquals(new ClockLag(40 * DAY / 1000, 200 * 60), before);
    assertEquals(wall, clock.now());
    assertEquals(ClockLag.NONE, clock.lag());
  }

  @Test
  void shouldIgnoreAConfirmationOfAnotherTimeOrOfAContradictedClock() {
    // given
    clock.restart(START - 40 * DAY, true);

    // when
    clock.confirm(START - HOUR);
    clock.confirm(START + HOUR);
    wrong = true;
    clock.confirm(START);

    // then
    assertEquals(START - 40 * DAY, clock.now());
  }

  @Test
  void shouldNotRunBackwardsAfterAConfirmation() {
    // given
    clock.restart(START + DAY, true);

    // when
    clock.confirm(START);

    // then
    assertEquals(START + DAY, clock.now());
  }

  private void assertSpeed(long millis, long min, long max) {
    long before = clock.now();
    run(millis, false);
    long passed = clock.now() - before;
    assertTrue(passed >= min && passed <= max, passed + " ms of engine time in " + millis + " ms");
  }

  /** Lets time pass, and calls checkWallClock() as a leader does. */
  private void run(long millis, boolean mayJump) {
    for (long passed = 0; passed < millis; passed += 250) {
      pass(250);
      clock.checkWallClock(mayJump);
    }
  }

  private void pass(long millis) {
    wall += millis;
    nanos += millis * 1_000_000;
  }
}
