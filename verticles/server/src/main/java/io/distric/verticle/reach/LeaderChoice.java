package io.distric.verticle.reach;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.link.PeerStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Which members can lead instead of the leader, as far as the links matter. A leadership never
 * moves to a member from which more others are cut off, so it cannot move back and forth.
 * Immutable.
 *
 * @param node id of the leader
 * @param broken the broken links between the members
 * @param silent these, and the links that may turn out to be broken
 */
public record LeaderChoice(String node, Links broken, Links silent) {

  /** Evaluates the reports of this coordinator and of the others that run. */
  public static LeaderChoice of(String node, Collection<String> members, List<PeerStatus> reports) {
    return new LeaderChoice(
        node, Links.broken(reports).among(members), Links.silent(reports).among(members));
  }

  /** The members that cannot work with the leader. */
  public List<String> cutOff() {
    return broken.cutOffFrom(node);
  }

  /** The members that run, but whose gRPC port the leader cannot reach. */
  public List<String> unreached() {
    return broken.failed().stream()
        .filter(it -> it.from().equals(node) && it.protocol() == Link.Protocol.GRPC)
        .map(Link::to)
        .toList();
  }

  /** Whether a member would serve more members than the leader. */
  public boolean isBetter(String other) {
    return cost(other) < cutOff().size();
  }

  /** Whether a member would serve at least as many members as the leader. */
  public boolean isAsGood(String other) {
    return cost(other) <= cutOff().size();
  }

  /** Orders the members that would serve the most others first. */
  public Comparator<String> bestFirst() {
    return Comparator.comparingInt(this::cost);
  }

  /**
   * Returns those of some members that may follow a leader that has to go, in their order. A member
   * with worse links than another is left out, so the leader waits until the better one has caught
   * up.
   */
  public List<String> successors(List<String> members) {
    List<String> reached =
        members.stream()
            .filter(it -> silent.allowTransfer(node, it))
            .filter(it -> !cutOff().contains(it) || isBetter(it))
            .toList();
    int best = reached.stream().mapToInt(this::cost).min().orElse(0);
    return reached.stream().filter(it -> cost(it) == best).toList();
  }

  private int cost(String other) {
    return silent.allowTransfer(node, other) ? silent.cutOffFrom(other).size() : Integer.MAX_VALUE;
  }
}
