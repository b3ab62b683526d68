package io.distric.verticle.cluster;

import io.distric.verticle.link.PeerStatus;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the wall clock of this node with those of the other coordinators. */
final class OtherClocks {

  private static final Logger LOG = LoggerFactory.getLogger(OtherClocks.class);

  /** The time that another coordinator has sent may be up to 3 s old. */
  private static final long DIFFERENCE_MILLIS_MAX = 5000;

  /** With a larger difference, a leader would end waits and start schedules at wrong times. */
  private static final long LEADER_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);

  /** Number of successive comparisons before a warning. They take at least 3 s. */
  private static final int COMPARISONS_MIN = 15;

  /**
   * Number of successive comparisons with a difference after which this node gives its leaderships
   * away. They take at least 20 s. In this time, a node that was paused receives current times.
   */
  private static final int LEADER_COMPARISONS_MIN = 100;

  /** Status of the other coordinators at the last comparison. */
  private List<PeerStatus> compared = List.of();

  /** Number of successive comparisons that found a difference. */
  private int differs;

  private volatile boolean farAway;

  /**
   * Whether the clock differs so much from those of the other coordinators that this node should
   * not lead. Any thread.
   */
  boolean differTooMuch() {
    return farAway;
  }

  /**
   * Compares the clocks, and warns if this one differs from most others for some seconds. Only one
   * thread may call this, several times a second.
   *
   * @param millis time of this node
   */
  void compare(List<PeerStatus> peers, long millis) {
    if (peers.isEmpty() || peers.equals(compared)) {
      // Nothing was received, for example because this process is overloaded.
      return;
    }
    compared = peers;
    long differing =
        peers.stream().filter(p -> Math.abs(p.millis() - millis) > DIFFERENCE_MILLIS_MAX).count();
    differs = 2 * differing > peers.size() ? differs + 1 : 0;
    // A clock stays wrong until it was corrected, also if too few others answer to be sure.
    farAway =
        differs >= LEADER_COMPARISONS_MIN
            && (farAway || fromMedian(peers, millis) > LEADER_MILLIS_MAX);
    if (differs == COMPARISONS_MIN) {
      LOG.warn(
          "The wall clock of this node shows {}, which differs by more than {} s from the clocks of"
              + " most other coordinators. Correct it, for example with NTP",
          Instant.ofEpochMilli(millis),
          TimeUnit.MILLISECONDS.toSeconds(DIFFERENCE_MILLIS_MAX));
    }
  }

  /**
   * Returns the distance between the clock of this node and the median of all clocks. With an even
   * number, the nearer one of the two in the middle counts: if there are only two clocks, nobody
   * knows which one is wrong.
   */
  private static long fromMedian(List<PeerStatus> peers, long millis) {
    long[] clocks =
        LongStream.concat(LongStream.of(millis), peers.stream().mapToLong(PeerStatus::millis))
            .sorted()
            .toArray();
    long lower = clocks[(clocks.length - 1) / 2];
    long upper = clocks[clocks.length / 2];
    return Math.min(Math.abs(millis - lower), Math.abs(millis - upper));
  }
}
