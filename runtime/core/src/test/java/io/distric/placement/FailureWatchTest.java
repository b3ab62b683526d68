package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.placement.FailureWatch.Outcome;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class FailureWatchTest {

  private final Map<String, WorkerSession> sessions = new LinkedHashMap<>();
  private final FailureWatch watch = new FailureWatch(sessions.values());
  private final WorkerSession good = worker("good");
  private final WorkerSession bad = worker("bad");

  @Test
  void shouldPauseAWorkerWhoseTasksFailMuchMoreOften() {
    // when
    end(good, 20, false, 0);
    end(bad, 19, true, 0);
    boolean early = bad.paused();
    end(bad, 1, true, 0);

    // then
    assertFalse(early);
    assertEquals(Map.of("bad", "20 of its last 20 tasks failed"), watch.paused());
    assertEquals(0, bad.room("t"));
    assertEquals(100, good.room("t"));
  }

  @Test
  void shouldNotPauseWorkersIfTasksFailEverywhere() {
    // when
    for (int i = 0; i < 100; i++) {
      end(good, 1, true, 0);
      end(bad, 1, true, 0);
    }

    // then
    assertEquals(Set.of(), watch.paused().keySet());
  }

  @Test
  void shouldNotPauseTheOnlyWorker() {
    // given
    sessions.remove("good");

    // when
    end(bad, 100, true, 0);

    // then
    assertEquals(Map.of(), watch.paused());
  }

  @Test
  void shouldBlameAWorkerForAnUnreachableHostOnlyIfOthersSucceed() {
    // when
    end(bad, 50, Outcome.UNREACHABLE, 0);
    boolean early = bad.paused();
    end(good, 1, false, 0);
    end(bad, 1, Outcome.UNREACHABLE, 0);

    // then
    assertFalse(early);
    assertTrue(bad.paused());
  }

  @Test
  void shouldEndAPauseIfTheOthersFailToo() {
    // given
    end(bad, 20, true, 0);
    end(good, 20, true, 0);

    // when
    watch.update(seconds(31));
    end(bad, 1, true, seconds(32));

    // then
    assertEquals(Map.of(), watch.paused());
  }

  @Test
  void shouldUseAPausedWorkerIfNoOtherRunsTheType() {
    // given
    bad.type("special").capacity = 5;

    // when
    end(bad, 20, true, 0);

    // then
    assertEquals(0, bad.room("t"));
    assertEquals(5, bad.room("special"));
  }

  @Test
  void shouldTryAWorkerWithOneTaskAfterThePause() {
    // given
    end(bad, 20, true, 0);

    // when
    watch.update(seconds(31));
    int trial = bad.room("t");
    end(bad, 1, true, seconds(32));
    watch.update(seconds(91));
    boolean twiceAsLong = bad.paused();
    watch.update(seconds(93));
    end(bad, 1, false, seconds(94));

    // then
    assertEquals(1, trial);
    assertTrue(twiceAsLong);
    assertEquals(100, bad.room("t"));
  }

  @Test
  void shouldUseAPausedWorkerIfTheOthersAreSilent() {
    // given
    end(bad, 20, true, 0);

    // when
    good.silent = true;
    watch.update(seconds(1));

    // then
    assertEquals(100, bad.room("t"));
  }

  private void end(WorkerSession session, int tasks, boolean failed, long nanos) {
    end(session, tasks, failed ? Outcome.FAILED : Outcome.COMPLETED, nanos);
  }

  private void end(WorkerSession session, int tasks, Outcome outcome, long nanos) {
    for (int i = 0; i < tasks; i++) {
      watch.ended(session, "t", outcome, nanos);
    }
  }

  private WorkerSession worker(String name) {
    WorkerSession session = new WorkerSession(name, name);
    session.capacity = 100;
    session.type("t").capacity = 100;
    sessions.put(name, session);
    return session;
  }

  private static long seconds(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
