package io.distric.verticle.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets a server finish its work before it stops. */
public final class Drain {

  private static final long POLL_MILLIS = 5;

  private Drain() {}

  /**
   * Completes when no work is left, or when the time is over.
   *
   * @param finished whether no work is left; called on the current context
   */
  public static Future<Void> await(Vertx vertx, Duration timeout, BooleanSupplier finished) {
    Promise<Void> drained = Promise.promise();
    long deadline = System.nanoTime() + timeout.toNanos();
    vertx.setPeriodic(
        POLL_MILLIS,
        timer -> {
          if (finished.getAsBoolean() || System.nanoTime() - deadline > 0) {
            vertx.cancelTimer(timer);
            drained.tryComplete();
          }
        });
    return drained.future();
  }
}
