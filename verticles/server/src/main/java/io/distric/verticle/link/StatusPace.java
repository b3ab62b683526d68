package io.distric.verticle.link;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Lets the coordinators of an idle namespace exchange their status less often, because a node can
 * have 20 namespaces. A namespace is idle if it has no fault, does not move, and its logs have not
 * changed for some seconds. Not thread-safe, except for {@link #isIdle}.
 */
final class StatusPace {

  static final long IDLE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** With the wait for the next tick of the link, this is at most a second. */
  static final long IDLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  /** With a larger difference, a clock may be wrong. */
  private static final long CLOCK_MILLIS_MAX = 3000;

  /** The parts of a coordinator's status that work in the namespace changes. */
  private record Logs(Set<String> led, Map<String, Long> lastEntries) {}

  private Map<String, Logs> seen = Map.of();
  private long changedAt;
  private long sentAt;
  private volatile boolean idle;

  boolean isIdle() {
    return idle;
  }

  boolean isDue(long now) {
    return !idle || now - sentAt >= IDLE_INTERVAL_NANOS;
  }

  /**
   * Notes that this coordinator has sent its status.
   *
   * @param peers the last status of each other coordinator that answers
   * @param holders node ids of the coordinators that should hold the namespace
   */
  void sent(PeerStatus own, List<PeerStatus> peers, Set<String> holders, long now) {
    List<PeerStatus> all = new ArrayList<>(peers);
    all.add(own);
    Map<String, Logs> logs = new HashMap<>();
    Set<String> led = new HashSet<>();
    for (PeerStatus status : all) {
      logs.put(status.node(), new Logs(status.leads().keySet(), status.lastEntries()));
      led.addAll(status.leads().keySet());
    }
    boolean works =
        logs.keySet().equals(holders)
            && !led.isEmpty()
            && led.equals(own.lastEntries().keySet())
            && all.stream().allMatch(status -> isSettled(status, holders, own.millis()));
    if (!works || !logs.equals(seen)) {
      changedAt = now;
    }
    seen = logs;
    sentAt = now;
    idle = now - changedAt >= IDLE_AFTER_NANOS;
  }

  private static boolean isSettled(PeerStatus status, Set<String> holders, long millis) {
    return !status.draining()
        && status.joining().isEmpty()
        && status.startup() != Startup.LOADING
        && Math.abs(status.millis() - millis) <= CLOCK_MILLIS_MAX
        && status.leads().values().stream().allMatch(it -> Set.copyOf(it).equals(holders));
  }
}
