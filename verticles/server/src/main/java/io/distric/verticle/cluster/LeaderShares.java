package io.distric.verticle.cluster;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the members to which a coordinator transfers leaderships.
 *
 * @param node id of this coordinator
 * @param others the other members that are connected and can lead
 * @param leaders the leader of each replicated log; empty for a log without a leader
 * @param ties orders members with equal shares; the same on all members
 */
record LeaderShares(
    String node, List<String> others, List<String> leaders, Comparator<String> ties) {

  /** With a smaller difference, a transfer would only swap the numbers of two members. */
  private static final int DIFFERENCE_MIN = 2;

  LeaderShares {
    others = List.copyOf(others);
    leaders = List.copyOf(leaders);
  }

  /** Orders ties by node id. */
  LeaderShares(String node, List<String> others, List<String> leaders) {
    this(node, others, leaders, Comparator.naturalOrder());
  }

  /** Returns the shares of this node and of some of the others. */
  LeaderShares among(Predicate<String> wanted) {
    return new LeaderShares(node, others.stream().filter(wanted).toList(), leaders, ties);
  }

  /** The members that can lead instead of this node, the least busy first. */
  List<String> successors() {
    return others.stream().sorted(leastBusyFirst()).toList();
  }

  /**
   * The members for which one leadership of this node makes the distribution more even, the least
   * busy first. Only the busiest member has receivers. If several members transferred at once, they
   * would choose the same receiver, which would then lead too many logs.
   */
  List<String> receivers() {
    boolean busiest = others.stream().allMatch(other -> leastBusyFirst().compare(other, node) < 0);
    if (!busiest || leaders.contains("")) {
      return List.of();
    }
    return successors().stream()
        .filter(other -> share(node) - share(other) >= DIFFERENCE_MIN)
        .toList();
  }

  private Comparator<String> leastBusyFirst() {
    return Comparator.comparingInt(this::share).thenComparing(ties);
  }

  private int share(String member) {
    return Collections.frequency(leaders, member);
  }
}
