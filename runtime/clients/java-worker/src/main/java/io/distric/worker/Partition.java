package io.distric.worker;

import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The leader of a partition as the worker knows it. Confined to the loop. */
final class Partition {

  /** A stream of a link. */
  private record Route(Link link, StreamUsage stream) {
    Route(Link link) {
      this(link, link.usage());
    }
  }

  private final int number;
  private @Nullable Link leader;
  private @Nullable Route termSource;
  private long term;
  private long leadership;
  private long heardAt = System.nanoTime();
  private long reachedAt = System.nanoTime();

  Partition(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  /** Returns the link to the leader, if it has a stream. */
  Optional<Link> leader() {
    return Optional.ofNullable(leader).filter(link -> link.leads(number));
  }

  /** Changes each time that a coordinator becomes the leader, even if it has led before. */
  long leadership() {
    return leadership;
  }

  /** Returns whether assignments come from the latest leader, and remembers it. */
  boolean accepts(Link link, long sentTerm) {
    // The term of one coordinator only falls if it has started again with an empty data folder.
    boolean recreated =
        termSource != null && termSource.link().equals(link) && !termSource.equals(new Route(link));
    if (sentTerm < term && !recreated) {
      return false;
    }
    leadership += sentTerm == term ? 0 : 1;
    term = sentTerm;
    termSource = new Route(link);
    leader = link;
    heardAt = System.nanoTime();
    return true;
  }

  /** Notes a message from a coordinator. */
  void heard(Link link, boolean hasBecomeLeader) {
    if (hasBecomeLeader) {
      leadership++;
      leader = link;
    }
    if (link.equals(leader) && link.leads(number)) {
      heardAt = System.nanoTime();
    }
  }

  /** Finds the leader among the links. Call it several times a second. */
  void check(Collection<Link> links, boolean leaderMayBeElsewhere) {
    if (leader == null || !leader.leads(number)) {
      leader = links.stream().filter(link -> link.leads(number)).findFirst().orElse(null);
    }
    if (leader != null || !leaderMayBeElsewhere) {
      reachedAt = System.nanoTime();
    }
  }

  /** Whether no message of the leader has arrived for a lease. */
  boolean isSilent(long leaseNanos) {
    return System.nanoTime() - heardAt > leaseNanos;
  }

  /** Whether a leader may have existed for a lease, without a stream to this worker. */
  boolean isCutOff(long leaseNanos) {
    return System.nanoTime() - reachedAt > leaseNanos;
  }

  void forgetTerm() {
    term = 0;
  }
}
