package io.distric.verticle.coordinate;

import io.distric.verticle.coordinate.time.ClockLag;
import io.distric.verticle.coordinate.time.EngineClock;
import io.vertx.core.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets operators read and confirm the clock of a partition. Confined to the partition's context,
 * except for the public methods.
 */
public final class LeaderClock {

  /** A jump would end running tasks. So no task starts for up to this time, while they finish. */
  public static final Duration DRAIN_MAX = Duration.ofSeconds(15);

  private final Context context;
  private final EngineClock clock;
  private final PartitionLeader leader;
  private final Workers workers;
  private volatile ClockLag lastLag = ClockLag.NONE;
  private @Nullable Confirmation pending;
  private long pendingSince;

  /**
   * The statement of an operator that the wall clock is right.
   *
   * @param time the time that the operator has seen, in milliseconds since the epoch
   * @param force whether engine time jumps although tasks are running
   */
  public record Confirmation(long time, boolean force) {}

  /**
   * The clock of a partition on this node.
   *
   * @param drains whether a confirmation waits for running tasks
   * @param disagrees whether the wall clock is ahead, and does not fit the confirmed time
   */
  public record Status(boolean leads, ClockLag lag, boolean drains, boolean disagrees) {}

  LeaderClock(Context context, EngineClock clock, PartitionLeader leader, Workers workers) {
    this.context = context;
    this.clock = clock;
    this.leader = leader;
    this.workers = workers;
  }

  /** Returns the lag at the last check; none if another node leads. */
  public ClockLag lastLag() {
    return lastLag;
  }

  /** Takes a confirmation if there is one, and returns the status after it. */
  public CompletableFuture<Status> ask(@Nullable Confirmation confirmation) {
    return CompletableFuture.supplyAsync(
        () -> answer(confirmation), task -> context.runOnContext(_ -> task.run()));
  }

  private Status answer(@Nullable Confirmation confirmation) {
    boolean disagrees =
        confirmation != null && lag().isBehind() && !clock.agreesWith(confirmation.time());
    if (confirmation != null && !disagrees) {
      pending = confirmation;
      pendingSince = System.nanoTime();
    }
    check();
    return new Status(leader.leads(), lastLag, pending != null, disagrees);
  }

  /** Carries out a confirmation, or gives it up. Call it several times a second. */
  void check() {
    if (!lag().isBehind() || System.nanoTime() - pendingSince > DRAIN_MAX.toNanos()) {
      pending = null;
    }
    boolean runsTasks = leader.state().runningTasks() > 0 || workers.hasReservations();
    if (pending != null && (pending.force() || !runsTasks)) {
      clock.confirm(pending.time());
      pending = null;
      // The entry also stores the time for the next leader.
      leader.onTimer();
    }
    workers.setDraining(pending != null);
    lastLag = lag();
  }

  private ClockLag lag() {
    return leader.leads() ? clock.lag() : ClockLag.NONE;
  }
}
