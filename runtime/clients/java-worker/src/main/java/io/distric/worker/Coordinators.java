package io.distric.worker;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The links to the configured coordinators, and to those that they name. Confined to the loop. */
final class Coordinators {

  private static final int MEMBERS_MAX = 64;

  private final List<String> configured;
  private final Function<String, Link> connect;
  private final Map<String, Link> links = new LinkedHashMap<>();

  /** The address of each member by its node id; an empty text if it is unknown. */
  private Map<String, String> members = Map.of();

  /** Addresses of the namespace's coordinators, which other coordinators have named. */
  private final Set<String> referred = new HashSet<>();

  Coordinators(List<String> configured, Function<String, Link> connect) {
    this.configured = configured;
    this.connect = connect;
    configured.forEach(address -> links.put(address, connect.apply(address)));
  }

  Collection<Link> links() {
    return links.values();
  }

  /** Adds links to new members of the cluster, and closes those to former ones. */
  void follow() {
    learnMembers();
    followReferrals();
    Map<String, String> others = new HashMap<>(members);
    // The configuration can have another address for a coordinator, and that one has priority.
    links().stream()
        .filter(link -> link.isConnected() && configured.contains(link.address()))
        .forEach(link -> others.remove(link.coordinator()));
    Set<String> wanted = new HashSet<>(others.values());
    wanted.remove("");
    wanted.addAll(configured);
    wanted.addAll(referred);
    links().stream().filter(link -> !wanted.contains(link.address())).forEach(Link::close);
    links.keySet().retainAll(wanted);
    wanted.forEach(address -> links.computeIfAbsent(address, connect));
  }

  private void learnMembers() {
    Map<String, String> named = new HashMap<>();
    for (Link link : links()) {
      for (Map.Entry<String, String> member : link.welcome().getCoordinatorsMap().entrySet()) {
        if (Link.isAddress(member.getValue())) {
          named.put(member.getKey(), member.getValue());
        } else {
          named.putIfAbsent(member.getKey(), members.getOrDefault(member.getKey(), ""));
        }
      }
    }
    if (!named.isEmpty() && named.size() <= MEMBERS_MAX) {
      members = named;
      referred.removeIf(address -> !isOnlyWayToMember(links.get(address)));
    }
  }

  private boolean isOnlyWayToMember(@Nullable Link link) {
    return link != null && link.isConnected() && "".equals(members.get(link.coordinator()));
  }

  /** Uses referrals only without a connection, because a member knows the others best. */
  private void followReferrals() {
    boolean connected = links().stream().anyMatch(Link::isConnected);
    links().forEach(link -> link.setNeeded(!connected || members.containsValue(link.address())));
    if (connected) {
      return;
    }
    List<String> named =
        links().stream()
            .flatMap(link -> link.referrals().stream())
            .distinct()
            .limit(MEMBERS_MAX)
            .toList();
    if (!named.isEmpty()) {
      referred.clear();
      referred.addAll(named);
    }
  }

  /** Returns why the worker must end: no coordinator accepts it, and one keeps refusing it. */
  Optional<String> denial() {
    return links().stream().anyMatch(Link::isConnected)
        ? Optional.empty()
        : links().stream().flatMap(link -> link.denial().stream()).findFirst();
  }

  /** Whether a coordinator without a stream can lead. It cannot if half of all are stopped. */
  boolean leaderMayBeElsewhere() {
    if (members.isEmpty()) {
      long stopped = links().stream().filter(Link::isStopped).count();
      return links().stream().anyMatch(link -> !link.isStopped() && !link.isConnected())
          && 2 * stopped < links.size();
    }
    // A member that has not run since the others started has one of the configured addresses.
    long unnamed =
        links().stream()
            .filter(link -> link.isStopped() && link.coordinator().isEmpty())
            .filter(link -> !members.containsValue(link.address()))
            .count();
    int stopped = 0;
    int silent = 0;
    for (String member : members.keySet()) {
      List<Link> own = links().stream().filter(link -> leadsTo(link, member)).toList();
      if (own.stream().anyMatch(Link::isConnected)) {
        continue;
      }
      if (own.isEmpty() ? unnamed-- > 0 : own.stream().allMatch(Link::isStopped)) {
        stopped++;
      } else {
        silent++;
      }
    }
    return silent > 0 && 2 * stopped < members.size();
  }

  private boolean leadsTo(Link link, String member) {
    return link.coordinator().equals(member) || link.address().equals(members.get(member));
  }
}
