package io.distric.placement;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the workers from which a coordinator receives nothing. Confined to the thread that reads
 * their streams. Times are those of {@link System#nanoTime}.
 *
 * <p>Silence counts only while this thread runs. So a coordinator that was paused or overloaded
 * does not suspect workers whose messages it has not read yet.
 */
public final class SilenceWatch {

  private static final Logger LOG = LoggerFactory.getLogger(SilenceWatch.class);

  /** Maximum time that counts between two checks. */
  private static final long STEP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

  /** A worker stays in the list for this time after its lease, which a new leader can extend. */
  private static final Duration KEPT_AFTER_LEASE = Duration.ofMinutes(1);

  /** Workers replace a stream after 3 s of silence, which can begin 1 s before a stall. */
  private static final long STALL_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

  /** Time after a stall in which the thread finds the streams that workers have ended. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Duration limit;
  private final long forgottenNanos;

  /** The counted time of the last message of each worker, by its name. */
  private final Map<String, Long> heardAt = new HashMap<>();

  private Set<String> silent = Set.of();
  private long countedNanos;
  private long checkedAt;
  private long caughtUpAt;

  /**
   * Creates a watch without workers.
   *
   * @param limit a worker is silent after this time without a message
   * @param lease a worker is lost after this time without a heartbeat
   */
  public SilenceWatch(Duration limit, Duration lease, long nanos) {
    this.limit = limit;
    this.forgottenNanos = lease.plus(KEPT_AFTER_LEASE).toNanos();
    this.checkedAt = nanos;
    this.caughtUpAt = nanos;
  }

  /**
   * A heartbeat has arrived.
   *
   * @param hasSlots false for a worker that stops. It is not watched, because it gets no tasks
   */
  public void heartbeat(String worker, boolean hasSlots, long nanos) {
    if (hasSlots) {
      heardAt.put(worker, counted(nanos));
    } else {
      heardAt.remove(worker);
    }
  }

  /** Reports have arrived. The heartbeats of a busy worker can wait behind them. */
  public void reported(String worker, long nanos) {
    heardAt.replace(worker, counted(nanos));
  }

  /** Returns the silent workers if they have changed. Call it several times a second. */
  public Optional<SilentWorkers> check(long nanos) {
    if (nanos - checkedAt > STALL_NANOS_MIN) {
      caughtUpAt = nanos + CATCH_UP_NANOS;
    }
    countedNanos = counted(nanos);
    checkedAt = nanos;
    heardAt.values().removeIf(at -> countedNanos - at > forgottenNanos);
    Set<String> found = new TreeSet<>();
    heardAt.forEach(
        (worker, at) -> {
          if (countedNanos - at > limit.toNanos()) {
            found.add(worker);
          }
        });
    if (found.equals(silent)) {
      return Optional.empty();
    }
    logChanges(found);
    silent = found;
    return Optional.of(new SilentWorkers(found));
  }

  /** Returns whether this thread has just been silent for so long that workers reconnect. */
  public boolean hasStalled(long nanos) {
    return nanos - checkedAt > STALL_NANOS_MIN || nanos - caughtUpAt < 0;
  }

  private long counted(long nanos) {
    return countedNanos + Math.min(nanos - checkedAt, STEP_NANOS_MAX);
  }

  private void logChanges(Set<String> found) {
    List<String> added = found.stream().filter(worker -> !silent.contains(worker)).toList();
    if (!added.isEmpty()) {
      LOG.warn(
          "Workers {} have sent nothing for {} ms, and get no new tasks from this coordinator."
              + " Check their machines, and that their execute.heartbeat is not longer than here",
          added,
          limit.toMillis());
    }
    List<String> resumed =
        silent.stream().filter(it -> !found.contains(it) && heardAt.containsKey(it)).toList();
    if (!resumed.isEmpty()) {
      LOG.info("Workers {} send messages again", resumed);
    }
  }
}
