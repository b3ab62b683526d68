package io.distric.verticle.ingest.batch;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Time-outs that are nearly always cancelled. Those with the same length that begin together share
 * a timer, so they can be late by a few milliseconds. Confined to one context.
 */
public final class SharedTimers {
  private static final long LATE_MILLIS_MAX = 5;

  private final Vertx vertx;
  private @Nullable Group newest;

  SharedTimers(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Runs an action after a time. The returned function cancels it. */
  public Runnable start(long millis, Runnable action) {
    if (newest == null || !newest.takes(millis)) {
      newest = new Group(millis);
    }
    return newest.add(action);
  }

  private final class Group {
    private final long millis;
    private final long createdAt = System.nanoTime();
    private final List<@Nullable Runnable> actions = new ArrayList<>();
    private final long timer;
    private int waiting;

    Group(long millis) {
      this.millis = millis;
      this.timer = vertx.setTimer(millis + LATE_MILLIS_MAX, _ -> fire());
    }

    boolean takes(long otherMillis) {
      return otherMillis == millis
          && waiting > 0
          && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdAt) < LATE_MILLIS_MAX;
    }

    Runnable add(Runnable action) {
      int position = actions.size();
      actions.add(action);
      waiting++;
      return () -> {
        if (actions.set(position, null) != null && --waiting == 0) {
          vertx.cancelTimer(timer);
        }
      };
    }

    /** Each action gets its own task, so that an exception does not skip the others. */
    private void fire() {
      for (int i = 0; i < actions.size(); i++) {
        int position = i;
        vertx.runOnContext(_ -> run(position));
      }
    }

    private void run(int position) {
      Runnable action = actions.set(position, null);
      if (action != null) {
        action.run();
      }
    }
  }
}
