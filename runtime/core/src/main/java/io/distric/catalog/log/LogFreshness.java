package io.distric.catalog.log;

import io.distric.replica.ReplicaGroup;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks whether this node has the newest entries of a replicated log. A node that starts has only
 * old ones, and a member of a cluster without a connection to the leader can miss some.
 * Thread-safe.
 */
public final class LogFreshness {

  /**
   * A member counts as out of date if it has had missing entries for this time. Elections end
   * sooner.
   */
  static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private final ReplicaGroup group;
  private final LongSupplier nanoTime;

  /** Whether {@link #confirm} was called since the start, or since this node was out of date. */
  private volatile boolean confirmed;

  private volatile boolean everConfirmed;

  /** Whether {@link #mustAsk} is in use. A node without a cluster cannot miss entries. */
  private volatile boolean watched;

  /** Whether this node had no leader or missing entries at the last call of {@link #mustAsk}. */
  private volatile boolean lagged;

  /** The last time at which this node had all entries. */
  private volatile long completeAt;

  /**
   * Creates the state of a node that starts.
   *
   * @param nanoTime as {@link System#nanoTime}
   */
  public LogFreshness(ReplicaGroup group, LongSupplier nanoTime) {
    this.group = group;
    this.nanoTime = nanoTime;
  }

  /** Returns whether this node had all entries a few seconds ago. */
  public boolean isFresh() {
    return confirmed && !(watched && isOld(nanoTime.getAsLong()));
  }

  /**
   * Returns whether this node is fresh, and has not been without a leader or entries since the last
   * comparison.
   */
  public boolean isComplete() {
    return isFresh() && !(lagged && lags(group.status()));
  }

  /** Returns whether this node has had all entries at some time since its start. */
  public boolean hasBeenFresh() {
    return everConfirmed;
  }

  private static boolean lags(ReplicaGroup.Status status) {
    return status.leader().isEmpty() || status.applied() < status.commit();
  }

  /** The current time, for {@link #confirm}. */
  public long now() {
    return nanoTime.getAsLong();
  }

  /** Notes that this node has applied all entries that were in the log at a time. */
  public void confirm(long at) {
    completeAt = at;
    everConfirmed = true;
    confirmed = true;
  }

  /**
   * Compares this node with the leader. Call this several times a second on members of a cluster.
   *
   * @return whether this node has to ask the leader for the end of the log, see {@link #confirm}
   */
  public boolean mustAsk() {
    ReplicaGroup.Status status = group.status();
    long now = nanoTime.getAsLong();
    lagged = lags(status);
    if (!watched) {
      completeAt = now;
      watched = true;
    }
    if (status.leader().isEmpty()) {
      return false;
    }
    if (isOld(now)) {
      // After a lost connection, this node does not know yet how many entries it has missed.
      confirmed = false;
    } else if (confirmed && status.applied() >= status.commit()) {
      completeAt = now;
    }
    return !confirmed;
  }

  private boolean isOld(long now) {
    return now - completeAt > AGE_NANOS_MAX;
  }
}
