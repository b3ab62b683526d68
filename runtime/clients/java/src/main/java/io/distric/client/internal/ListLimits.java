package io.distric.client.internal;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** How many starts a list can have, for each node and key. Thread-safe. */
final class ListLimits {
  private static final int ITEMS_MAX = 64;
  private static final int TARGETS_MAX = 1024;

  private final Map<SharedStarts.Target, Limit> limits = new LinkedHashMap<>();
  private final Set<String> logged = new HashSet<>();

  private record Limit(int items, long untilNanos) {}

  /** Returns 1 if starts must be sent alone. */
  synchronized int of(SharedStarts.Target target) {
    Limit limit = limits.get(target);
    return limit == null || System.nanoTime() - limit.untilNanos() >= 0 ? ITEMS_MAX : limit.items();
  }

  /**
   * Lowers a limit for some time. Logs a suspension once for each node and status.
   *
   * @param status of the refusal; 0: there was no answer
   */
  synchronized void lower(
      SharedStarts.Target target, int items, Duration time, int status, String reason) {
    Limit limit = new Limit(Math.min(items, of(target)), System.nanoTime() + time.toNanos());
    limits.remove(target);
    limits.put(target, limit);
    if (limits.size() > TARGETS_MAX) {
      limits.remove(limits.keySet().iterator().next());
    }
    if (items == 1 && logged.add(target.node() + " " + status)) {
      System.getLogger("io.distric.client")
          .log(
              Level.WARNING,
              "POST /api/v1/starts at %s has failed (%s). Starts with this key use slower single requests for %d s. Check the node and its proxy; this warning is not repeated"
                  .formatted(target.node(), reason, time.toSeconds()));
    }
  }
}
