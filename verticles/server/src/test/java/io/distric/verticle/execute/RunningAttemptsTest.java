package io.distric.verticle.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.TaskReferences;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RunningAttemptsTest {

  private final RunningAttempts attempts = new RunningAttempts();

  @Test
  void shouldInterruptOnlyAttemptsThatExceedTheirTimeLimit() {
    // given
    Thread late = add(1, 1, 300);
    Thread early = add(2, 1, 100);
    Thread same = add(3, 1, 100);

    // when
    attempts.interruptOverdue(100);

    // then
    assertTrue(early.isInterrupted());
    assertTrue(same.isInterrupted());
    assertFalse(late.isInterrupted());
  }

  @Test
  void shouldReplaceAnOlderAttemptOfTheSameTask() {
    // given
    Thread older = add(1, 1, 100);
    Thread newer = add(1, 2, 100);

    // when
    attempts.interruptOverdue(100);

    // then
    assertTrue(older.isInterrupted());
    assertTrue(newer.isInterrupted());
    assertEquals(1, attempts.size());
    assertEquals(1, attempts.size("slow"));
  }

  @Test
  void shouldCountTheAttemptsThatIgnoreAnInterruptForAWhile() {
    // given
    var _ = add(1, 1, 100);
    var _ = add(2, 1, 100);

    // when
    attempts.cancel(new UUID(1, 1));

    // then
    assertEquals(Map.of(), attempts.stuckByType(System.nanoTime()));
    assertEquals(Map.of("slow", 1), attempts.stuckByType(System.nanoTime() + 6_000_000_000L));
  }

  @Test
  void shouldInterruptACancelledAttemptAgainOnlyAtItsTimeLimit() {
    // given
    AtomicInteger interrupts = new AtomicInteger();
    RunningAttempts.Attempt attempt = new RunningAttempts.Attempt(assignment(1, 1), 100);
    attempt.runsOn(
        new Thread(() -> {}) {
          @Override
          public void interrupt() {
            interrupts.incrementAndGet();
          }
        });
    attempts.add(attempt);
    attempts.cancel(new UUID(1, 1));

    // when
    assertTrue(attempts.await(new AttemptId(new UUID(1, 1), 1)));

    // then
    assertEquals(1, interrupts.get());
    attempts.interruptOverdue(100);
    assertEquals(2, interrupts.get());
  }

  /** Adds an attempt, and returns its thread, which never starts. */
  private Thread add(long task, int number, long deadline) {
    RunningAttempts.Attempt attempt =
        new RunningAttempts.Attempt(assignment(task, number), deadline);
    Thread thread = Thread.ofPlatform().unstarted(() -> {});
    attempt.runsOn(thread);
    attempts.add(attempt);
    return thread;
  }

  static Assignment assignment(long task, int number) {
    return new Assignment(
        0,
        new UUID(1, task),
        new UUID(1, 0),
        "s",
        "slow",
        number,
        "w",
        "s",
        0,
        "",
        new byte[0],
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }
}
