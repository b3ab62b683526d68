package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SilencesTest {

  private static final long STEP_MILLIS = 100;

  private Silences silences = new Silences(Duration.ofSeconds(1), Duration.ofSeconds(2), 0);
  private Set<String> cold = Set.of();
  private long now;

  @Test
  void shouldReportAnOverdueAnswerUntilItComes() {
    stall(500);
    assertFalse(silences.isOverdue("n1"));
    step(600);
    assertTrue(silences.isOverdue("n1"));
    step(0);
    assertFalse(silences.isOverdue("n1"));
  }

  @Test
  void shouldReportASuddenSilenceAtTheTimeout() {
    // given
    assertFalse(stall(700));

    // when, then
    assertTrue(stall(1000));
    assertEquals(Set.of("n1"), silences.silent());
  }

  @Test
  void shouldBePatientForAMinuteAfterAShortStall() {
    // given
    assertFalse(stall(900));

    // when, then
    assertFalse(stall(10_000));
    assertEquals(Set.of("n1"), silences.silent());
    answerFor(Silences.SHORT_STALL_MEMORY);
    assertTrue(stall(1000));
  }

  @Test
  void shouldReportOnlyTheFirstOfRegularLongPauses() {
    // given
    assertTrue(stall(1500));

    // when, then
    for (int pause = 0; pause < 12; pause++) {
      stall(800);
      answerFor(Duration.ofMinutes(5));
      assertFalse(stall(1500));
    }
    answerFor(Silences.LONG_STALL_MEMORY);
    assertTrue(stall(1500));
  }

  @Test
  void shouldNotTakeAnOutageForLoad() {
    assertTrue(stall(10_000));
    assertFalse(silences.isSudden("n1"), "further questions would delay the election of Ratis");
    assertTrue(stall(10_000));
  }

  @Test
  void shouldNotBlameOthersForAStallOfThisProcess() {
    // given
    step(0);

    // when
    now += Duration.ofMillis(1400).toNanos();
    step(1500);

    // then
    assertEquals(Set.of(), silences.silent());
    assertFalse(stall(1500));
  }

  @Test
  void shouldNeitherReportNorRememberStallsDuringAStart() {
    // given
    cold = Set.of("n1");
    assertFalse(stall(1500));
    step(0);

    // when
    cold = Set.of();

    // then
    assertTrue(stall(1000));
  }

  @Test
  void shouldFollowTheConfiguredTimeoutDownToASecond() {
    silences = new Silences(Duration.ofSeconds(5), Duration.ofSeconds(6), now);
    assertFalse(stall(3000));
    assertTrue(stall(5000));
    silences = new Silences(Duration.ofMillis(300), Duration.ofMillis(600), now);
    assertFalse(stall(900));
  }

  @Test
  void shouldTolerateLongerStallsIfOnlyTheMaximumIsRaised() {
    // given
    silences = new Silences(Duration.ofSeconds(1), Duration.ofSeconds(10), now);

    // when, then
    assertFalse(stall(3000));
    assertTrue(stall(5000));
  }

  @Test
  void shouldNotTakeABacklogOrAnOwnStallDuringAnOutageForAnAnswer() {
    // given
    assertTrue(stall(1900));

    // when
    step(1700);
    now += Duration.ofMillis(500).toNanos();
    for (long silence = 2300; silence < 10_000; silence += STEP_MILLIS) {
      step(silence);
    }
    answerFor(Silences.SHORT_STALL_MEMORY);

    // then
    assertTrue(stall(1000));
  }

  /**
   * The member answers once, and then not for some time. Returns whether this counted as sudden.
   */
  private boolean stall(long millis) {
    boolean sudden = false;
    for (long silence = 0; silence <= millis; silence += STEP_MILLIS) {
      step(silence);
      sudden |= silences.isSudden("n1");
    }
    return sudden;
  }

  private void answerFor(Duration time) {
    for (long millis = 0; millis < time.toMillis(); millis += STEP_MILLIS) {
      step(millis % 500);
    }
  }

  private void step(long silenceMillis) {
    now += Duration.ofMillis(STEP_MILLIS).toNanos();
    silences.update(Map.of("n1", Duration.ofMillis(silenceMillis)), cold, now);
  }
}
