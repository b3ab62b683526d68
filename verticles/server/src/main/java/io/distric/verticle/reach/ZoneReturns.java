package io.distric.verticle.reach;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a log can return to a better zone. The delay keeps logs away from a coordinator that
 * fails again and again. Confined to one thread.
 */
public final class ZoneReturns {

  private final long delayNanos;

  /** For each log of this leader: since when each better member could have taken it. */
  private final Map<String, Map<String, Long>> since = new HashMap<>();

  public ZoneReturns(Duration delay) {
    this.delayNanos = delay.toNanos();
  }

  /**
   * Notes the present state. Call it several times a second.
   *
   * @param led the logs that this node leads
   * @param better the members in better zones that can lead
   */
  public void observe(List<String> led, List<String> better, long now) {
    since.keySet().retainAll(led);
    for (String log : led) {
      Map<String, Long> members = since.computeIfAbsent(log, _ -> new HashMap<>());
      members.keySet().retainAll(better);
      better.forEach(member -> members.putIfAbsent(member, now));
    }
  }

  /** Whether a member could have taken a log for the whole delay. */
  public boolean isDue(String log, String member, long now) {
    return now - since.getOrDefault(log, Map.of()).getOrDefault(member, now) > delayNanos;
  }

  /** A transfer holds up the entries of its log. If it fails, the next one needs a new delay. */
  public void transferBegins(String log) {
    since.remove(log);
  }
}
