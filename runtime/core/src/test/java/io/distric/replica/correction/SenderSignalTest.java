package io.distric.replica.correction;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.Waiting;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class SenderSignalTest {

  private final AtomicBoolean hasWork = new AtomicBoolean();
  private final SenderSignal signal = new SenderSignal("n2", MINUTES.toMillis(1), hasWork::get);

  @Test
  void shouldKeepSignalsThatArriveBeforeTheWait() throws InterruptedException {
    // when
    signal.signal();
    signal.signal();

    // then
    assertTrue(signal.await(1, MINUTES));
    assertFalse(signal.await(1, MILLISECONDS));
  }

  @Test
  void shouldEndAShortWaitForUrgentWork() throws Exception {
    // given
    FutureTask<Boolean> woken = startWait(1);

    // when
    hasWork.set(true);
    signal.signal();

    // then
    assertTrue(woken.get());
  }

  @Test
  void shouldEndALongWaitForEachSignal() throws Exception {
    // given
    FutureTask<Boolean> woken = startWait(2);

    // when
    signal.signal();

    // then
    assertTrue(woken.get());
  }

  private FutureTask<Boolean> startWait(int minutes) {
    FutureTask<Boolean> woken = new FutureTask<>(() -> signal.await(minutes, MINUTES));
    Thread sender = Thread.ofPlatform().daemon().start(woken);
    Waiting.until("the sender waits", () -> sender.getState() == Thread.State.TIMED_WAITING);
    return woken;
  }
}
