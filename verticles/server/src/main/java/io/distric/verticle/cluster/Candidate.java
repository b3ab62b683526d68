package io.distric.verticle.cluster;

import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.Startup;
import io.distric.verticle.reach.Zones;
import java.util.Comparator;

/**
 * A member that could replace the stopped leader of a log.
 *
 * @param lastEntry index of the last entry in its log
 * @param startup how far it has come since its start
 * @param rank see {@link Zones#rank}
 */
record Candidate(String node, long lastEntry, Startup startup, int rank) {

  /**
   * All members vote for the one with the longest log. Ties are ordered by node id in the end, so
   * that all members find the same order.
   */
  private static final Comparator<Candidate> BEST_FIRST =
      Comparator.comparingLong(Candidate::lastEntry)
          .reversed()
          .thenComparing(Candidate::startup)
          .thenComparingInt(Candidate::rank)
          .thenComparing(Candidate::node);

  static Candidate of(PeerStatus peer, String log, Zones zones) {
    return new Candidate(
        peer.node(),
        peer.lastEntries().getOrDefault(log, 0L),
        peer.startup(),
        zones.rank(peer.node()));
  }

  boolean precedes(Candidate other) {
    return BEST_FIRST.compare(this, other) < 0;
  }
}
