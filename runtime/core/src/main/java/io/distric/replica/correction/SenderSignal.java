package io.distric.replica.correction;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes the sender of a log. Ratis would lose a signal that arrives just before the sender waits,
 * so that a new entry waited for the next heartbeat. Ratis would also wake the sender after each
 * answer and each commit, when it seldom has work. Thread-safe; one thread waits.
 */
final class SenderSignal extends AwaitForSignal {

  private final Semaphore signals = new Semaphore(0);
  private final long shortMillis;
  private final BooleanSupplier hasWork;
  private volatile boolean wakesSoon;

  /**
   * Creates a signal.
   *
   * @param shortMillis only urgent work ends a wait of at most this length
   * @param hasWork whether the sender has urgent work
   */
  SenderSignal(String name, long shortMillis, BooleanSupplier hasWork) {
    super(name);
    this.shortMillis = shortMillis;
    this.hasWork = hasWork;
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    var _ = signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    wakesSoon = unit.toMillis(time) <= shortMillis;
    try {
      return signals.tryAcquire(time, unit);
    } finally {
      // The sender looks for work next, which covers all signals so far.
      wakesSoon = false;
      var _ = signals.drainPermits();
    }
  }

  @Override
  public void signal() {
    if (!wakesSoon || hasWork.getAsBoolean()) {
      signals.release();
    }
  }
}
