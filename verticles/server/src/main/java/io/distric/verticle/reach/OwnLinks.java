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

  /** Time for this node to connect to a coordinator that was paused or cut off. */
  static final Duration ALIVE_MIN = Duration.ofSeconds(2);

  /** The first TLS handshakes of a process can take seconds on a busy machine. */
  static final Duration ALIVE_AFTER_START_MIN = Duration.ofSeconds(10);

  /** Without a new status for this time, a coordinator may have stopped. */
  private static final Duration STATUS_GAP_MAX = Duration.ofSeconds(1);

  private Map<String, Alive> alive = Map.of();
  private List<Link> broken = List.of();

  /**
   * A link to a member that seems to run.
   *
   * @param silence time since the last answer
   */
  record Observed(Link link, Duration silence, Life life) {}

  /**
   * The last sign of life of a member.
   *
   * @param mark differs for each sign, such as the time in a status
   * @param starts whether the member or this node may still be starting
   */
  record Life(long mark, boolean starts) {}

  /** A time in which a member has given one sign of life after the other. */
  private record Alive(long since, long until, long mark) {
    Alive next(long latest, long now) {
      if (latest == mark) {
        return this;
      }
      return new Alive(now - until > STATUS_GAP_MAX.toNanos() ? now : since, now, latest);
    }
  }

  /** Returns the report of this node. Call it several times a second. */
  Contacts update(List<Observed> links, long now) {
    Map<String, Alive> next = new HashMap<>();
    for (Observed it : links) {
      Alive last = alive.getOrDefault(it.link().to(), new Alive(now, now, it.life().mark()));
      next.put(it.link().to(), last.next(it.life().mark(), now));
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

  /**
   * Only the silence up to the last sign of life counts, so that a dead machine is no broken link.
   */
  private boolean isBroken(Observed observed, long now) {
    Alive target = Objects.requireNonNull(alive.get(observed.link().to()));
    Duration needed = observed.life().starts() ? ALIVE_AFTER_START_MIN : ALIVE_MIN;
    return target.until() - target.since() >= needed.toNanos()
        && observed.silence().minusNanos(now - target.until()).compareTo(BROKEN_AFTER) >= 0;
  }
}
