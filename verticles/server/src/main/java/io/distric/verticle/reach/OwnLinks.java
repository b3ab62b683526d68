package io.distric.verticle.reach;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.link.Contacts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides which links of this coordinator are silent, and which are broken. Times are in
 * nanoseconds. Has no clock of its own; not thread-safe.
 */
final class OwnLinks {

  /** An answer is due at least twice a second. */
  static final Duration SILENT_AFTER = Duration.ofMillis(1200);

  /** A connection that a firewall has forgotten is replaced before this time. */
  static final Duration BROKEN_AFTER = Duration.ofSeconds(4);

  /** Time for this node to connect to a coordinator that has started, or that was paused. */
  static final Duration ALIVE_MIN = Duration.ofSeconds(2);

  /** Without a new status for this time, a coordinator may have stopped. */
  private static final Duration STATUS_GAP_MAX = Duration.ofSeconds(1);

  private Map<String, Alive> alive = Map.of();
  private List<Link> broken = List.of();

  /**
   * A link to a member that is reported as running.
   *
   * @param silence time since the last answer
   * @param statusMillis time in the last status of the member, by its own clock
   */
  record Observed(Link link, Duration silence, long statusMillis) {}

  /** A time in which a coordinator has sent one status after the other. */
  private record Alive(long since, long until, long statusMillis) {

    Alive next(long millis, long now) {
      if (millis == statusMillis) {
        return this;
      }
      return new Alive(now - until > STATUS_GAP_MAX.toNanos() ? now : since, now, millis);
    }
  }

  /** Returns the report of this node. Call it several times a second. */
  Contacts update(List<Observed> links, long now) {
    Map<String, Alive> next = new HashMap<>();
    for (Observed it : links) {
      Alive last = alive.getOrDefault(it.link().to(), new Alive(now, now, it.statusMillis()));
      next.put(it.link().to(), last.next(it.statusMillis(), now));
    }
    alive = next;
    List<Observed> silent =
        links.stream().filter(it -> it.silence().compareTo(SILENT_AFTER) >= 0).toList();
    broken =
        silent.stream()
            .filter(it -> broken.contains(it.link()) || isBroken(it, now))
            .map(Observed::link)
            .toList();
    return Contacts.of(silent.stream().map(Observed::link).toList(), broken);
  }

  /** Only the silence up to the last status counts, so that a dead machine is no broken link. */
  private boolean isBroken(Observed observed, long now) {
    Alive target = Objects.requireNonNull(alive.get(observed.link().to()));
    return target.until() - target.since() >= ALIVE_MIN.toNanos()
        && observed.silence().minusNanos(now - target.until()).compareTo(BROKEN_AFTER) >= 0;
  }
}
