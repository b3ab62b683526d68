package io.distric.verticle.cluster;

import io.distric.command.EngineFeature;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import io.distric.verticle.coordinate.CoordinateVerticle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a replicated log works on this node. A follower under load is always a few entries
 * behind, so that it is down only if it applies entries too late. Thread-safe.
 */
public final class GroupHealth {

  /** Maximum time from the commit of an entry until a healthy follower has applied it. */
  static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  /**
   * Maximum number of rounds after a start in which a follower may be late. In each round, it
   * applies the entries that were committed when the round began. After the last one, it counts as
   * started although it is behind: the leader commits entries as fast as this node applies them, so
   * that waiting would not help.
   */
  static final int ROUNDS_MAX = 5;

  private static final Health.Result LOW_LEVEL =
      Health.Result.down(
          "the log takes no work until its leader has raised its engine level. If coordinators run"
              + " an older release, see docs/operate/upgrade.md");

  private final LongSupplier nanoTime;
  private final AtomicReference<@Nullable Progress> progress = new AtomicReference<>();

  /**
   * How a follower applies entries.
   *
   * @param inTime whether it reached the last target in time
   * @param rounds number of rounds in which it may still be late after a start; 0: it has caught up
   * @param target last entry that was committed when the round began: the follower has to apply it
   * @param since time when the round began
   */
  private record Progress(boolean inTime, int rounds, long target, long since) {

    static Progress begin(long applied, long commit, long now) {
      boolean reached = applied >= commit;
      return new Progress(reached, reached ? 0 : ROUNDS_MAX, commit, now);
    }

    Progress next(long applied, long commit, long now) {
      // After the log was opened again, the known commit index can be lower than the target.
      boolean reached = applied >= Math.min(target, commit);
      boolean late = now - since >= DELAY_NANOS_MAX;
      if (rounds == 0) {
        // It has caught up since the start. Each target is replaced when it is reached or missed.
        return reached || late ? new Progress(reached, 0, commit, now) : this;
      }
      if (!reached) {
        return this;
      }
      int left = late ? rounds - 1 : 0;
      return new Progress(left == 0, left, commit, now);
    }
  }

  /**
   * Creates the check of one log.
   *
   * @param nanoTime as {@link System#nanoTime}
   */
  GroupHealth(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Adds the check of a log.
   *
   * @param level returns the engine level of the log on this node
   * @return whether the check has passed at least once
   */
  public static BooleanSupplier register(ReplicaGroup group, IntSupplier level, Health health) {
    GroupHealth check = new GroupHealth(System::nanoTime);
    LeaderChange change = new LeaderChange(System::nanoTime);
    AtomicBoolean passed = new AtomicBoolean();
    Supplier<Health.Result> current =
        () -> {
          boolean knowsCommit = group.knowsCommit();
          ReplicaGroup.Status status = group.status();
          boolean awaitsLeader = status.leader().isEmpty() || (status.elected() && !status.leads());
          Health.Result result = check.of(knowsCommit, status, group.votes());
          if (result.up() && !passed.get() && level.getAsInt() < EngineFeature.LEVEL_WORKING) {
            return LOW_LEVEL;
          }
          passed.compareAndSet(false, result.up());
          return change.tolerate(result, awaitsLeader && group.expectsLeader());
        };
    health.register("log-" + group.name(), current);
    return () -> passed.get() || (current.get().up() && passed.get());
  }

  /** Returns the check of a partition, which fails while its new leader accepts no messages. */
  public static Supplier<Health.Result> ofPartition(
      CoordinateVerticle coordinator, ReplicaGroup group) {
    LeaderChange change = new LeaderChange(System::nanoTime);
    return () -> change.tolerate(of(coordinator), group.expectsLeader());
  }

  Health.Result of(boolean knowsCommit, ReplicaGroup.Status status, boolean votes) {
    boolean follows = votes && !status.leader().isEmpty() && !status.elected();
    return follows && !knowsCommit
        ? Health.Result.down("this node is behind: it waits for the first entries of the leader")
        : of(status, votes);
  }

  Health.Result of(ReplicaGroup.Status status, boolean votes) {
    Health.Result result = of(status);
    return !result.up() || votes || status.leads()
        ? result
        : Health.Result.down("this node copies the log, but cannot vote in it yet");
  }

  Health.Result of(ReplicaGroup.Status status) {
    if (!status.running()) {
      return Health.Result.down("the log does not run: " + status.detail());
    }
    if (status.leader().isEmpty()) {
      return Health.Result.down("the log has no leader, or this node is not connected to it");
    }
    if (status.elected() && !status.leads()) {
      return Health.Result.down(
          "this node was elected, but has not applied all entries of the log yet");
    }
    if (status.leads()) {
      // When this node becomes a follower, it does not have to catch up as after a start.
      progress.set(new Progress(true, 0, status.commit(), nanoTime.getAsLong()));
      return Health.Result.ok();
    }
    return follows(status.applied(), status.commit())
        ? Health.Result.ok()
        : Health.Result.down(
            "this node is behind: it has applied %d of %d entries"
                .formatted(status.applied(), status.commit()));
  }

  private boolean follows(long applied, long commit) {
    long now = nanoTime.getAsLong();
    Progress latest =
        progress.updateAndGet(
            last ->
                last == null
                    ? Progress.begin(applied, commit, now)
                    : last.next(applied, commit, now));
    return latest != null && latest.inTime();
  }

  private static Health.Result of(CoordinateVerticle coordinator) {
    return coordinator.isReady()
        ? Health.Result.ok()
        : Health.Result.down("this node was elected, but does not accept messages yet");
  }
}
