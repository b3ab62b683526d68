package io.distric.verticle.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader of a log to confirm that this node is up to date. One round runs at a time.
 * Requests that arrive during a round share the next one, because the running round may have begun
 * before the change that they look for. Thread-safe.
 */
public final class Confirmations {

  /** The pause between two rounds limits the log entries that clients can cause with reads. */
  private static final Executor AFTER_PAUSE = after(5);

  /** A failed attempt is repeated, so that a change of the leader causes no error. */
  private static final Executor AFTER_FAILURE = after(25);

  private final Supplier<CompletableFuture<Void>> catchUp;
  private final long timeoutNanos;

  /** The round that has not begun. */
  private final AtomicReference<@Nullable CompletableFuture<Void>> next = new AtomicReference<>();

  /** Completes when the next round may begin. */
  private volatile CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

  /** End of the time after a failed round in which only one request waits for the leader. */
  private volatile long failingUntil = System.nanoTime();

  public Confirmations(Supplier<CompletableFuture<Void>> catchUp, Duration timeout) {
    this.catchUp = catchUp;
    this.timeoutNanos = timeout.toNanos();
  }

  private static Executor after(long millis) {
    return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run);
  }

  /**
   * Completes when this node has applied all entries that were committed before the call. Fails
   * after the time-out. Callers share the future, and must not complete it.
   */
  public CompletableFuture<Void> confirm() {
    if (failingUntil - System.nanoTime() > 0 && !idle.isDone()) {
      // Waiting requests would occupy all threads for reads while the log has no leader.
      return CompletableFuture.failedFuture(new TimeoutException());
    }
    CompletableFuture<Void> round = new CompletableFuture<>();
    CompletableFuture<Void> shared = next.compareAndExchange(null, round);
    if (shared != null) {
      return shared;
    }
    var _ = round.orTimeout(timeoutNanos, TimeUnit.NANOSECONDS);
    var _ = idle.thenRun(() -> begin(round));
    return round;
  }

  private void begin(CompletableFuture<Void> round) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    idle = ended;
    next.set(null);
    attempt(round);
    // The only member of a log confirms at once, without an entry.
    Executor pause = round.isDone() ? Runnable::run : AFTER_PAUSE;
    var _ =
        round.whenComplete(
            (_, failure) -> {
              failingUntil = System.nanoTime() + (failure == null ? 0 : timeoutNanos);
              pause.execute(() -> ended.complete(null));
            });
  }

  private void attempt(CompletableFuture<Void> round) {
    if (round.isDone()) {
      return;
    }
    // A log that is being closed can throw. The next round must begin nevertheless.
    var _ =
        CompletableFuture.completedFuture(catchUp)
            .thenCompose(Supplier::get)
            .whenComplete(
                (_, failure) -> {
                  if (failure == null) {
                    round.complete(null);
                  } else {
                    AFTER_FAILURE.execute(() -> attempt(round));
                  }
                });
  }
}
