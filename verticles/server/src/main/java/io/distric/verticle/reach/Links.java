package io.distric.verticle.reach;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.link.PeerStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The links between coordinators that do not work. Immutable. */
public record Links(List<Link> failed) {

  private static final Comparator<Link> ORDER =
      Comparator.comparing(Link::from).thenComparing(Link::to).thenComparing(Link::protocol);

  public static final Links NONE = new Links(List.of());

  public Links {
    failed = failed.stream().sorted(ORDER).toList();
  }

  /** Returns the broken links in the reports of the running coordinators. */
  public static Links broken(List<PeerStatus> reports) {
    return new Links(reports.stream().flatMap(it -> it.contacts().broken().stream()).toList());
  }

  /** Returns the broken links, and the silent ones to coordinators that have sent a report. */
  public static Links silent(List<PeerStatus> reports) {
    List<String> running = reports.stream().map(PeerStatus::node).toList();
    return new Links(
        reports.stream()
            .map(PeerStatus::contacts)
            .flatMap(
                it ->
                    it.silent().stream()
                        .filter(link -> running.contains(link.to()) || it.broken().contains(link)))
            .toList());
  }

  /** Returns only the links between some nodes. */
  public Links among(Collection<String> nodes) {
    return new Links(
        failed.stream()
            .filter(it -> nodes.contains(it.from()) && nodes.contains(it.to()))
            .toList());
  }

  /**
   * Returns the nodes that could not work with a leader: they cannot send it their messages, or it
   * cannot send them its entries.
   */
  public List<String> cutOffFrom(String leader) {
    return failed.stream()
        .flatMap(
            link ->
                switch (link.protocol()) {
                  case GRPC -> link.to().equals(leader) ? Stream.of(link.from()) : Stream.empty();
                  case RAFT -> link.from().equals(leader) ? Stream.of(link.to()) : Stream.empty();
                })
        .distinct()
        .toList();
  }

  /** Whether a leader can transfer its leadership to a node. */
  public boolean allowTransfer(String leader, String successor) {
    return failed.stream()
        .noneMatch(
            it ->
                it.protocol() == Link.Protocol.RAFT
                    && it.from().equals(leader)
                    && it.to().equals(successor));
  }

  /**
   * Returns how many of some nodes can fail, whichever they are, so that enough others all reach
   * each other. It is negative if this is not the case even now.
   */
  public int failuresSurvived(Set<String> nodes, int needed) {
    if (among(nodes).failed.isEmpty()) {
      return nodes.size() - needed;
    }
    int failures = -1;
    Set<Set<String>> survivors = Set.of(nodes);
    while (survivors.stream().allMatch(it -> hasGroup(it, needed))) {
      failures++;
      survivors =
          survivors.stream()
              .flatMap(it -> it.stream().map(node -> without(it, node)))
              .collect(Collectors.toSet());
    }
    return failures;
  }

  /** Whether enough of some nodes all reach each other. Each failed link costs one of its ends. */
  private boolean hasGroup(Set<String> nodes, int needed) {
    if (nodes.size() < needed) {
      return false;
    }
    List<Link> inside = among(nodes).failed;
    return inside.isEmpty()
        || hasGroup(without(nodes, inside.getFirst().from()), needed)
        || hasGroup(without(nodes, inside.getFirst().to()), needed);
  }

  private static Set<String> without(Set<String> nodes, String node) {
    return nodes.stream().filter(it -> !it.equals(node)).collect(Collectors.toSet());
  }

  /** Whether a link calls the logs of a coordinator at another address than it states. */
  public static boolean missesAddress(Link link, String stated) {
    return link.protocol() == Link.Protocol.RAFT
        && !stated.isEmpty()
        && !link.address().equals(stated);
  }
}
