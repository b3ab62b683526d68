package io.distric.verticle.cluster;

import io.distric.job.Jobs;
import io.distric.telemetry.Health;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one health check up while the leader of a log changes, because requests wait for the new
 * leader. All coordinators see the change at the same time, so a load balancer would otherwise
 * remove all of them. Thread-safe.
 */
public final class LeaderChange {

  /** The result of a check that is up although no leader accepts entries. */
  public static final Health.Result TOLERATED =
      Health.Result.ok("the leader changes; requests wait for the new one");

  /** Maximum duration of a change, from the first check that finds it. */
  static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final Duration CHECK_PAUSE = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private final AtomicReference<State> state = new AtomicReference<>(new State(false, null));

  /**
   * The result of the earlier checks.
   *
   * @param wasUp whether the check was up before the change; a node that starts needs a leader
   * @param since time of the first check during the change; null outside of a change
   */
  private record State(boolean wasUp, @Nullable Long since) {

    State changing(long now) {
      return since == null ? new State(wasUp, now) : this;
    }

    boolean isTolerated(long now) {
      return wasUp && since != null && now - since < NANOS_MAX;
    }
  }

  /**
   * Creates the state of one check.
   *
   * @param nanoTime as {@link System#nanoTime}
   */
  LeaderChange(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Runs the checks regularly. Otherwise the first request after a long pause would take a log that
   * has had no leader for hours for one whose change has just begun.
   */
  public static void watch(Health health, Jobs jobs) {
    jobs.every("health-checks", CHECK_PAUSE, health::report);
  }

  /**
   * Returns the result to report.
   *
   * @param found result of the check
   * @param requestsWait whether no leader accepts entries, and this node holds requests for one
   */
  Health.Result tolerate(Health.Result found, boolean requestsWait) {
    if (found.up() || !requestsWait) {
      state.set(new State(found.up(), null));
      return found;
    }
    long now = nanoTime.getAsLong();
    return state.updateAndGet(last -> last.changing(now)).isTolerated(now) ? TOLERATED : found;
  }
}
