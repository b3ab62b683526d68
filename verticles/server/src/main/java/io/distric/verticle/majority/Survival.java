package io.distric.verticle.majority;

import io.distric.access.NamespaceInfo;
import io.distric.api.ClusterStatus;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.Startup;
import io.distric.verticle.reach.Links;
import io.distric.verticle.reach.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which coordinators a namespace can lose, so that each of its logs keeps a majority. A member
 * counts only if it reports that it votes, and a majority only if its members all reach each other.
 * Immutable.
 */
public final class Survival {

  private final String name;
  private final List<Log> logs;
  private final List<Copy> copies;
  private final Links broken;
  private final Links silent;

  /** The members of a log, and those of them that vote. */
  private record Log(List<String> members, Set<String> voters) {

    int failures(Predicate<String> counts, Links links) {
      Set<String> voting =
          members.stream().filter(voters::contains).filter(counts).collect(Collectors.toSet());
      return links.failuresSurvived(voting, members.size() / 2 + 1);
    }
  }

  /**
   * The report of a coordinator about one namespace.
   *
   * @param seats empty if its logs are not open
   * @param works whether it has caught up with all logs since its start
   * @param draining whether it is about to stop, or cannot write
   */
  record Copy(String node, List<LogSeat> seats, boolean works, boolean draining) {

    boolean votesIn(String log) {
      return seats.stream().anyMatch(seat -> seat.log().equals(log) && seat.votes());
    }

    /** The report about the namespace in which the status was sent. */
    static Copy of(PeerStatus status) {
      boolean works = status.startup() != Startup.LOADING && status.joining().isEmpty();
      return new Copy(status.node(), status.hosting().seats(), works, status.draining());
    }

    /** The report of a node about a namespace other than {@code default}. */
    static Copy of(PeerStatus status, NamespaceInfo namespace) {
      Hosting.State state =
          status.hosting().namespaces().getOrDefault(namespace.id(), Hosting.State.KNOWN);
      return new Copy(status.node(), state.seats(), state.serves(), status.draining());
    }
  }

  private Survival(String name, List<Log> logs, List<Copy> copies, Links broken, Links silent) {
    this.name = name;
    this.logs = List.copyOf(logs);
    this.copies = List.copyOf(copies);
    this.broken = broken;
    this.silent = silent;
  }

  /**
   * Evaluates the reports of the coordinators that answer.
   *
   * @param placed the members, if no report names them
   * @param silent the broken links, and those that may turn out to be broken
   */
  static Survival of(
      String name, List<String> placed, List<Copy> copies, Links broken, Links silent) {
    List<LogSeat> voting =
        copies.stream().flatMap(copy -> copy.seats().stream()).filter(LogSeat::votes).toList();
    Set<String> led =
        voting.stream().filter(LogSeat::leads).map(LogSeat::log).collect(Collectors.toSet());
    List<Log> logs = new ArrayList<>();
    for (LogSeat seat : voting) {
      // Only the leader certainly knows the members. Without one, each opinion must hold.
      if (seat.leads() || !led.contains(seat.log())) {
        logs.add(new Log(seat.members(), nodes(copies, copy -> copy.votesIn(seat.log()))));
      }
    }
    if (logs.isEmpty()) {
      logs.add(new Log(placed, Set.of()));
    }
    return new Survival(name, logs, copies, broken, silent);
  }

  private static Set<String> nodes(List<Copy> copies, Predicate<Copy> condition) {
    return copies.stream().filter(condition).map(Copy::node).collect(Collectors.toSet());
  }

  /** The name of the namespace. */
  String name() {
    return name;
  }

  /** The number of further coordinators that can fail, whichever they are; -1: no majority. */
  public int failures() {
    return Math.max(
        -1, logs.stream().mapToInt(log -> log.failures(_ -> true, broken)).min().orElse(-1));
  }

  public boolean hasMajority() {
    return failures() >= 0;
  }

  /** The members of any log, sorted. */
  public List<String> members() {
    return logs.stream().flatMap(log -> log.members().stream()).distinct().sorted().toList();
  }

  /** The members that do not answer, or cannot vote in one of their logs. */
  public List<String> notVoting() {
    return members().stream()
        .filter(
            node ->
                logs.stream()
                    .anyMatch(log -> log.members().contains(node) && !log.voters().contains(node)))
        .toList();
  }

  /** Returns a sentence for each link that does not work, to append to a message. */
  public String describeLinks() {
    return silent.among(members()).failed().stream()
        .map(it -> ". Coordinator " + it.failure())
        .collect(Collectors.joining());
  }

  /** Whether a coordinator is a member of all logs, and votes in them. */
  public boolean votes(String node) {
    return logs.stream()
        .allMatch(log -> log.members().contains(node) && log.voters().contains(node));
  }

  /**
   * Whether a coordinator can stop: each log in which it votes has a majority of others that have
   * caught up, and are not about to stop themselves.
   */
  boolean survivesStopOf(String node) {
    Set<String> steady = nodes(copies, copy -> copy.works() && !copy.draining());
    return logs.stream()
        .filter(log -> log.members().contains(node) && log.voters().contains(node))
        .allMatch(log -> log.failures(it -> !it.equals(node) && steady.contains(it), silent) >= 0);
  }

  /** Says which other members and links keep a coordinator from stopping, and why. */
  List<String> unsteadyBesides(String node) {
    List<String> others = members().stream().filter(it -> !it.equals(node)).toList();
    return Stream.concat(
            others.stream().flatMap(it -> weakness(it).map(why -> it + " " + why).stream()),
            silent.among(others).failed().stream().map(ClusterStatus.Link::failure))
        .toList();
  }

  private Optional<String> weakness(String member) {
    Copy copy = copies.stream().filter(it -> it.node().equals(member)).findFirst().orElse(null);
    if (copy == null) {
      return Optional.of("does not answer");
    }
    if (copy.draining()) {
      return Optional.of("is drained or cannot write");
    }
    if (!copy.works()) {
      return Optional.of("has not caught up");
    }
    return notVoting().contains(member) ? Optional.of("cannot vote") : Optional.empty();
  }

  /** Whether each log has a majority before and after the removal of a member. */
  public boolean survivesRemovalOf(String node) {
    return hasMajority()
        && logs.stream()
            .map(
                log ->
                    new Log(
                        log.members().stream().filter(it -> !it.equals(node)).toList(),
                        log.voters()))
            .allMatch(rest -> rest.failures(_ -> true, silent) >= 0);
  }

  public ClusterStatus.Margin margin(Zones zones) {
    Set<String> draining = nodes(copies, Copy::draining);
    return new ClusterStatus.Margin(
        failures(),
        notVoting(),
        members().stream().filter(draining::contains).toList(),
        broken.among(members()).failed(),
        describe(zones),
        zones.preferred());
  }

  private List<ClusterStatus.Zone> describe(Zones zones) {
    List<String> answering = members().stream().filter(nodes(copies, _ -> true)::contains).toList();
    List<String> names = answering.stream().map(zones::of).distinct().sorted().toList();
    if (names.equals(List.of(""))) {
      return List.of();
    }
    List<ClusterStatus.Zone> described = new ArrayList<>();
    for (String zone : names) {
      List<String> inside = answering.stream().filter(it -> zones.of(it).equals(zone)).toList();
      // A member without a zone can be in any of them.
      Predicate<String> elsewhere = it -> !inside.contains(it) && !zones.of(it).isEmpty();
      boolean survives = logs.stream().allMatch(log -> log.failures(elsewhere, broken) >= 0);
      described.add(new ClusterStatus.Zone(zone, inside, logsLedBy(inside), survives));
    }
    return described;
  }

  private int logsLedBy(List<String> nodes) {
    return (int)
        copies.stream()
            .filter(copy -> nodes.contains(copy.node()))
            .flatMap(copy -> copy.seats().stream())
            .filter(LogSeat::leads)
            .map(LogSeat::log)
            .distinct()
            .count();
  }
}
