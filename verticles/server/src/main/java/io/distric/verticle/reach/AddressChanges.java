package io.distric.verticle.reach;

import io.distric.replica.CalledAddress;
import io.distric.replica.Member;
import io.distric.verticle.link.names.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which new addresses of members this coordinator adopts. A copy of a data folder has the
 * id and the keys of its member. So the operator must have named the new address, the old one must
 * be abandoned, and the other members must agree. Times are in nanoseconds. Has no clock of its
 * own; not thread-safe.
 */
final class AddressChanges {

  /** In this time, an old copy learns from the status of this node that it must not vote. */
  static final Duration ADOPT_AFTER = Duration.ofSeconds(1);

  /** A member that has just moved causes no report. */
  static final Duration REPORT_AFTER = Duration.ofSeconds(5);

  private final String node;
  private final Predicate<String> added;

  private List<Member> wanted = List.of();

  /** Since when each member has stated an address at which this node does not call it. */
  private Map<Member, Long> since = Map.of();

  /**
   * The result of one round.
   *
   * @param moved the members with the addresses to adopt
   * @param doubts the addresses that need an operator
   */
  record Decision(List<Member> moved, List<AddressDoubt> doubts) {}

  /**
   * Knows no changes yet.
   *
   * @param node id of this coordinator
   * @param added whether {@code cluster add} has just named a node id
   */
  AddressChanges(String node, Predicate<String> added) {
    this.node = node;
    this.added = added;
  }

  /**
   * Call it several times a second.
   *
   * @param called where this node calls each other member, by node id
   * @param claims what the connected coordinators of this cluster state
   * @param isAgreed whether enough other members want an address, see {@link #isAgreed}
   */
  Decision update(
      Map<String, CalledAddress> called, List<Claim> claims, Predicate<Member> isAgreed, long now) {
    Map<Member, Long> next = new HashMap<>();
    List<Member> moved = new ArrayList<>();
    Map<String, String> addresses = new TreeMap<>();
    List<AddressDoubt> doubts = new ArrayList<>();
    called.forEach(
        (member, old) -> {
          List<Claim> own = claims.stream().filter(it -> it.node().equals(member)).toList();
          addresses.put(
              member, old.abandoned() || old.stated().isEmpty() ? old.address() : old.stated());
          for (String address : otherAddresses(old, own)) {
            Member change = new Member(member, address);
            long first = since.getOrDefault(change, now);
            next.put(change, first);
            boolean isWanted = now - first >= ADOPT_AFTER.toNanos() && mayAdopt(change, old, own);
            if (isWanted) {
              addresses.put(member, address);
            }
            if (isWanted && (added.test(member) || isAgreed.test(change))) {
              moved.add(change);
            } else if (now - first >= REPORT_AFTER.toNanos()) {
              boolean twice = runsTwice(old, own);
              if (twice || old.abandoned()) {
                doubts.add(new AddressDoubt(node, member, old.address(), address, twice));
              }
            }
          }
        });
    since = next;
    wanted =
        addresses.entrySet().stream().map(it -> new Member(it.getKey(), it.getValue())).toList();
    return new Decision(moved, doubts);
  }

  /** The addresses of the members that this node uses, or adopts if the others agree. */
  List<Member> wanted() {
    return wanted;
  }

  /**
   * Whether no log can get a majority with the old address of a member. A coordinator that does not
   * answer may still reach it there, on the other side of a split network.
   *
   * @param logs the members of each log on this node
   * @param agrees whether the coordinator with an id wants the new address
   */
  boolean isAgreed(Member change, List<List<Member>> logs, Predicate<String> agrees) {
    for (List<Member> members : logs) {
      List<String> nodes = members.stream().map(Member::nodeId).toList();
      long others =
          nodes.stream()
              .filter(it -> !it.equals(node) && !it.equals(change.nodeId()) && !agrees.test(it))
              .count();
      if (nodes.contains(change.nodeId()) && others > 0 && 2 * (others + 1) > nodes.size()) {
        return false;
      }
    }
    return true;
  }

  /** An address that a member states at the called one is only another name, while that works. */
  private static List<String> otherAddresses(CalledAddress old, List<Claim> claims) {
    return claims.stream()
        .map(Claim::raftAddress)
        .distinct()
        .filter(it -> !it.equals(old.address()) && (old.abandoned() || !it.equals(old.stated())))
        .toList();
  }

  private boolean mayAdopt(Member change, CalledAddress old, List<Claim> claims) {
    boolean isAdded = added.test(change.nodeId());
    List<String> named =
        claims.stream()
            .filter(it -> isAdded || it.listed())
            .map(Claim::raftAddress)
            .distinct()
            .toList();
    return old.abandoned()
        && claims.stream().noneMatch(it -> it.raftAddress().equals(old.address()))
        && named.equals(List.of(change.address()));
  }

  private static boolean runsTwice(CalledAddress old, List<Claim> claims) {
    return claims.stream().map(Claim::raftAddress).distinct().count() > 1
        || (!old.abandoned() && !old.stated().isEmpty());
  }
}
