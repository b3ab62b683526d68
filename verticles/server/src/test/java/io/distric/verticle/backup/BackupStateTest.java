package io.distric.verticle.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.cause.ReleasedTexts;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class BackupStateTest {

  private static final Duration EVERY = Duration.ofMinutes(15);
  private static final BackupState FIRST = new BackupState("o", "f", at(0), false, at(0), 0, "");

  @Test
  void shouldBeginAtOnceAndThenAtEachInterval() {
    BackupState saved = FIRST.succeeded(at(1), at(60));

    assertTrue(FIRST.isDue(at(0), EVERY));
    assertDueAt(901, saved);
    assertDueAt(901, saved.with("old backups were not deleted"));
    assertTrue(saved.isDue(at(-5000), EVERY), "the clock was set back");
  }

  @Test
  void shouldRetryLaterAfterEachFailureUpToTheInterval() {
    BackupState state = FIRST.succeeded(at(1), at(2));

    for (int seconds : new int[] {10, 20, 40, 80, 160, 320, 640, 900, 900}) {
      state = state.failed("full", at(1000));
      assertDueAt(1000 + seconds, state);
    }

    assertEquals(at(1), state.since());
  }

  @Test
  void shouldReportAFailureAndTheCheckTogether() {
    String report = ReleasedTexts.BACKUP_CHECK + "found damage";

    BackupState both = FIRST.failed("x".repeat(5000), at(1)).withCheck(report);

    assertTrue(both.failure().startsWith("xxx"));
    assertEquals(report, both.check());
    assertEquals(report, FIRST.withCheck(report).failure());
    assertEquals("", FIRST.failed("full", at(1)).withCheck("").check());
  }

  @Test
  void shouldEndTheCheckBeforeTheNextBackupIsDue() {
    assertEquals(Duration.ofSeconds(450), BackupCheck.timeMax(EVERY, Duration.ZERO));
    assertEquals(Duration.ofMinutes(3), BackupCheck.timeMax(EVERY, Duration.ofMinutes(12)));
    assertEquals(Duration.ofSeconds(90), BackupCheck.timeMax(EVERY, Duration.ofHours(1)));
  }

  private static void assertDueAt(int second, BackupState state) {
    assertFalse(state.isDue(at(second - 1), EVERY));
    assertTrue(state.isDue(at(second), EVERY));
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
