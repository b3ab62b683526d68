package io.distric.verticle.majority;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the namespaces allow a coordinator to be drained or removed. Immutable.
 *
 * @param held the namespaces other than {@code default} that the coordinator holds
 * @param confirmed names of the namespaces whose outage or loss the operator accepts
 */
public record Departure(
    String node, Majorities majorities, List<NamespaceInfo> held, Set<String> confirmed) {

  /** Returns why the coordinator cannot be drained, however long the request waits; or null. */
  public @Nullable Problem refusalToDrain() {
    if (majorities.members().size() == 1) {
      return refused("'%s' is the only member of the cluster; add others first".formatted(node));
    }
    List<String> only = names(namespace -> namespace.coordinators().equals(List.of(node)));
    if (!only.isEmpty()) {
      return placeFirst(
          "'%s' is the only coordinator of the namespaces %s".formatted(node, only), only);
    }
    List<String> pairs =
        endangered().stream()
            .filter(it -> it.members().size() <= 2 && !hasThird(it.name()))
            .map(Survival::name)
            .toList();
    return pairs.isEmpty()
        ? null
        : refused(
            ("the namespaces %s have fewer than three coordinators, and do not work while '%s' is"
                    + " stopped; first give each three with 'distric %s', or accept the outage with"
                    + " %s")
                .formatted(
                    pairs,
                    node,
                    pairs.contains(NamespaceInfo.DEFAULT)
                        ? "cluster add"
                        : "namespace place " + pairs.getFirst(),
                    confirmation(pairs)));
  }

  /**
   * Whether a namespace has more than two coordinators. Its logs can still be reported with two
   * members, while a coordinator with a new disk joins again.
   */
  private boolean hasThird(String name) {
    return name.equals(majorities.namespace())
        ? majorities.members().size() > 2
        : names(namespace -> namespace.coordinators().size() > 2).contains(name);
  }

  /** Returns why a stop of the coordinator would cost a majority at the moment; or nothing. */
  public String whyNotYet() {
    List<Survival> endangered = endangered();
    if (endangered.isEmpty()) {
      return "";
    }
    return endangered.stream()
            .map(
                it ->
                    "namespace '%s' would have no majority without '%s', because %s"
                        .formatted(it.name(), node, weakness(it)))
            .collect(Collectors.joining("; "))
        + "; start or restart them, repair their links, or accept the outage with "
        + confirmation(endangered.stream().map(Survival::name).toList());
  }

  private String weakness(Survival namespace) {
    List<String> unsteady = namespace.unsteadyBesides(node);
    return unsteady.isEmpty()
        ? "a third coordinator has not joined it yet"
        : String.join(", and ", unsteady);
  }

  private List<Survival> endangered() {
    return Stream.concat(Stream.of(majorities.own()), held.stream().map(majorities::of))
        .filter(it -> !it.survivesStopOf(node) && !confirmed.contains(it.name()))
        .toList();
  }

  /** Returns why a namespace other than {@code default} prevents the removal, or null. */
  public @Nullable Problem refusalToRemove() {
    if (!held.isEmpty() && majorities.reports().stream().anyMatch(it -> it.node().equals(node))) {
      List<String> all = names(_ -> true);
      return placeFirst("'%s' holds the namespaces %s".formatted(node, all), all);
    }
    // The first members of new logs need the address of each other, which the removal deletes.
    List<String> created = names(it -> it.state() == NamespaceInfo.State.CREATING);
    if (!created.isEmpty()) {
      return refused(
          ("the namespaces %s are being created on '%s', and would wait for it for ever; wait until"
                  + " their state is ready, or delete them")
              .formatted(created, node));
    }
    List<String> lost =
        names(it -> !majorities.of(it).hasMajority() && !confirmed.contains(it.name()));
    return lost.isEmpty()
        ? null
        : refused(
            ("'%s' can have the last complete copy of the namespaces %s, which have no majority"
                    + " without it. Start it, and move each with 'distric namespace place %s --on"
                    + " NODE,NODE,NODE'. If its data is gone for good, accept the loss with %s")
                .formatted(node, lost, lost.getFirst(), confirmation(lost)));
  }

  private List<String> names(Predicate<NamespaceInfo> condition) {
    return held.stream().filter(condition).map(NamespaceInfo::name).toList();
  }

  private String confirmation(List<String> names) {
    List<String> existing = names(_ -> true);
    Stream<String> earlier =
        confirmed.stream().filter(it -> it.equals(NamespaceInfo.DEFAULT) || existing.contains(it));
    return "--confirm %s (the parameter confirm)"
        .formatted(
            Stream.concat(earlier, names.stream()).sorted().collect(Collectors.joining(",")));
  }

  private static Problem placeFirst(String why, List<String> names) {
    return refused(
        ("%s; first move each to other coordinators, for example with 'distric namespace place %s"
                + " --on NODE,NODE,NODE', and wait until its state is ready")
            .formatted(why, names.getFirst()));
  }

  private static Problem refused(String why) {
    return ProblemCode.MEMBER_CHANGE_REFUSED.problem(why);
  }
}
