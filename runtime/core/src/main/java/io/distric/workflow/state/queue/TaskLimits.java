package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.command.TaskLimit;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.views.WaitingFor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The limits for the tasks of certain types, and the recent starts of these tasks. Confined to the
 * apply thread.
 *
 * <p>A second object has the limits of connections. Its types are the names of the connections.
 *
 * <p>Times of starts are rounded up to a hundredth of the period. So the memory and the number of
 * timers do not grow with the limit, and no period ever has more starts than the limit allows.
 */
public final class TaskLimits implements StatePart<TaskLimits.LimitSet> {

  private static final int STEPS = 100;

  private final SnapshotSection section;
  private final TreeMap<String, Limited> types = new TreeMap<>();
  private volatile SortedMap<String, TaskLimit> all = Collections.emptySortedMap();

  /** A new limit for the whole cluster, and the share of this partition. */
  public record LimitSet(String type, TaskLimit total, TaskLimit share) {}

  /**
   * A task type with a limit.
   *
   * @param total limit for the whole cluster
   * @param share limit for this partition
   * @param recent starts within the last period, oldest first
   */
  private record Limited(TaskLimit total, TaskLimit share, Deque<StartCount> recent) {

    int starts(long now) {
      int starts = 0;
      for (StartCount some : recent) {
        starts += some.at + share.periodMillis() > now ? some.count : 0;
      }
      return starts;
    }
  }

  /**
   * Attempts that started at about the same time.
   *
   * @param at engine time, rounded up
   */
  private record StartCount(long at, int count) {}

  public TaskLimits(SnapshotSection section) {
    this.section = section;
  }

  /** Returns the limits for the whole cluster by task type. The map is replaced, not changed. */
  public SortedMap<String, TaskLimit> all() {
    return all;
  }

  @Override
  public SnapshotSection section() {
    return section;
  }

  /** Replaces the limit of a type. Earlier starts count for the new limit too. */
  @Override
  public void apply(LimitSet set) {
    Limited old = types.remove(set.type);
    if (!set.total.isNone()) {
      Deque<StartCount> recent = old == null ? new ArrayDeque<>() : old.recent;
      types.put(set.type, new Limited(set.total, set.share, recent));
    }
    publish();
  }

  private void publish() {
    TreeMap<String, TaskLimit> limits = new TreeMap<>();
    types.forEach((type, limited) -> limits.put(type, limited.total));
    all = Collections.unmodifiableSortedMap(limits);
  }

  /** Returns how many more tasks of a type can start. */
  public int room(String type, int running, long now) {
    Limited limited = types.get(type);
    if (limited == null) {
      return Integer.MAX_VALUE;
    }
    TaskLimit share = limited.share;
    int slots = share.running() == 0 ? Integer.MAX_VALUE : share.running() - running;
    int starts = share.starts() == 0 ? Integer.MAX_VALUE : share.starts() - limited.starts(now);
    return Math.max(0, Math.min(slots, starts));
  }

  /**
   * Returns the engine time at which the next task of a type can start if none can start at {@code
   * now}; {@link Long#MAX_VALUE}: when a running task ends.
   */
  public long opensAt(String type, int running, long now) {
    Limited limited = types.get(type);
    if (limited == null || (limited.share.running() > 0 && running >= limited.share.running())) {
      return Long.MAX_VALUE;
    }
    // Number of starts above the limit. Below 0, another task can start.
    int excess = limited.starts(now) - limited.share.starts();
    for (StartCount some : limited.recent) {
      long end = some.at + limited.share.periodMillis();
      if (end > now) {
        excess -= some.count;
        if (excess < 0) {
          return end;
        }
      }
    }
    return Long.MAX_VALUE;
  }

  /** An attempt has started. */
  public void started(String type, long now) {
    Limited limited = types.get(type);
    if (limited == null || limited.share.starts() == 0) {
      return;
    }
    long period = limited.share.periodMillis();
    long step = Math.max(1, period / STEPS);
    long at = Math.ceilDiv(now, step) * step;
    Deque<StartCount> recent = limited.recent;
    while (!recent.isEmpty() && recent.getFirst().at + period <= now) {
      recent.removeFirst();
    }
    StartCount last = recent.peekLast();
    if (last != null && last.at >= at) {
      recent.removeLast();
      recent.addLast(new StartCount(last.at, last.count + 1));
    } else {
      recent.addLast(new StartCount(at, 1));
    }
  }

  /** Returns the task types that have reached a limit, each with a text that names the limit. */
  public Map<String, String> reasons(ToIntFunction<String> running, long now) {
    Map<String, String> reasons = new TreeMap<>();
    types.forEach(
        (type, limited) -> {
          int attempts = running.applyAsInt(type);
          if (room(type, attempts, now) == 0) {
            reasons.put(type, reason(type, limited.total, opensAt(type, attempts, now)));
          }
        });
    return reasons;
  }

  private String reason(String type, TaskLimit limit, long opensAt) {
    String tasks =
        section == SnapshotSection.TASK_LIMITS
            ? "tasks of the type '"
            : "tasks of the connection '";
    if (opensAt == Long.MAX_VALUE) {
      return "its turn: the limit of "
          + limit.running()
          + " running "
          + tasks
          + type
          + "' is reached";
    }
    return "its turn: the limit of "
        + limit.rate()
        + " for "
        + tasks
        + type
        + "' is reached; the next one starts at "
        + WaitingFor.time(opensAt);
  }

  @Override
  public Copy copy() {
    return Copy.encoded(
        types,
        (out, limited) -> {
          limited.total.writeTo(out);
          limited.share.writeTo(out);
          out.varint(limited.recent.size());
          for (StartCount some : limited.recent) {
            out.signed(some.at);
            out.varint(some.count);
          }
        });
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    String type = in.text();
    TaskLimit total = TaskLimit.readFrom(in);
    TaskLimit share = TaskLimit.readFrom(in);
    Deque<StartCount> recent =
        new ArrayDeque<>(
            in.list(2, () -> new StartCount(in.signed(), in.varintIn(1, Integer.MAX_VALUE))));
    in.expectEnd();
    types.put(type, new Limited(total, share, recent));
    publish();
  }
}
