package io.distric.verticle.coordinate;

import io.distric.verticle.coordinate.time.EngineClock;
import io.vertx.core.Vertx;

/** Runs a callback when the engine's next timer is due. Confined to the partition's context. */
final class EngineTimer {

  private static final long NONE = Long.MAX_VALUE;

  /** Engine time can jump, for example after the machine was suspended. Check it this often. */
  private static final long CHECK_MILLIS = 1000;

  private final Vertx vertx;
  private final EngineClock clock;
  private final Runnable callback;
  private long id = -1;
  private long dueAt = NONE;

  /** Engine time at which the running timer of Vert.x fires at the latest. */
  private long checkAt = NONE;

  EngineTimer(Vertx vertx, EngineClock clock, Runnable callback) {
    this.vertx = vertx;
    this.clock = clock;
    this.callback = callback;
  }

  /**
   * Replaces the time at which the callback runs.
   *
   * @param due engine time; {@link Long#MAX_VALUE}: never
   */
  void schedule(long due) {
    dueAt = due;
    // Nearly each log entry changes the time. A timer that fires too early starts the next one.
    if (due < checkAt) {
      vertx.cancelTimer(id);
      startTimer();
    }
  }

  void cancel() {
    vertx.cancelTimer(id);
    dueAt = NONE;
    checkAt = NONE;
  }

  private void startTimer() {
    checkAt = dueAt;
    id = vertx.setTimer(Math.min(CHECK_MILLIS, clock.millisUntil(dueAt)), timer -> check());
  }

  private void check() {
    checkAt = NONE;
    if (clock.now() < dueAt) {
      schedule(dueAt);
      return;
    }
    dueAt = NONE;
    callback.run();
  }
}
