package io.distric.verticle.vertx;

import io.distric.telemetry.Health;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects event loops that have stopped working. Each event loop increments a counter at regular
 * intervals. {@link #stalledChecks} is confined to the thread that checks.
 */
public final class EventLoopWatch {

  private static final long TICK_MILLIS = 500;

  /** After this number of checks without a change, an event loop counts as blocked. */
  private static final int CHECKS_MAX = 10;

  private final List<Counter> counters = new CopyOnWriteArrayList<>();
  private volatile int stalledMost;

  /** Starts a counter on each event loop. */
  EventLoopWatch(Vertx vertx, int loops) {
    vertx.deployVerticle(this::counter, new DeploymentOptions().setInstances(loops));
  }

  /** Creates a counter for another event loop. The caller deploys it there. */
  VerticleBase counter() {
    return new Counter();
  }

  /**
   * Checks all event loops. Call it once a second. Counts checks instead of time, so that a pause
   * of the whole process does not look like a stopped event loop.
   *
   * @return for the slowest event loop, the number of checks since its counter last changed
   */
  public int stalledChecks() {
    int most = counters.stream().mapToInt(Counter::stalledChecks).max().orElse(0);
    stalledMost = most;
    return most;
  }

  /** The result of the last check. Any thread. */
  public Health.Result health() {
    int seconds = stalledMost;
    return seconds < CHECKS_MAX
        ? Health.Result.ok()
        : Health.Result.down(
            "a network thread (event loop) has been blocked for " + seconds + " s");
  }

  private final class Counter extends VerticleBase {
    private final AtomicLong ticks = new AtomicLong();
    private long lastTicks = -1;
    private int stalledChecks;

    @Override
    public Future<?> start() {
      vertx.setPeriodic(TICK_MILLIS, timer -> ticks.incrementAndGet());
      counters.add(this);
      return Future.succeededFuture();
    }

    int stalledChecks() {
      long now = ticks.get();
      stalledChecks = now == lastTicks ? stalledChecks + 1 : 0;
      lastTicks = now;
      return stalledChecks;
    }
  }
}
