package io.distric.verticle.majority;

import io.distric.access.NamespaceInfo;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.reach.Links;
import java.util.List;
import java.util.function.Function;

/**
 * The latest reports of this coordinator and of the others that run. They give the {@link Survival}
 * of each namespace. Immutable.
 *
 * @param namespace name of the namespace in which the reports were sent
 * @param members the members of the log {@code catalog}, as this coordinator knows them
 */
public record Majorities(String namespace, List<String> members, List<PeerStatus> reports) {

  /** Of the namespace in which the reports were sent. */
  public Survival own() {
    return of(namespace, members, Survival.Copy::of);
  }

  /** Of another namespace. Only the reports of {@code default} describe it. */
  public Survival of(NamespaceInfo other) {
    return of(other.name(), other.holders(), report -> Survival.Copy.of(report, other));
  }

  private Survival of(String name, List<String> placed, Function<PeerStatus, Survival.Copy> copy) {
    List<Survival.Copy> copies = reports.stream().map(copy).toList();
    return Survival.of(name, placed, copies, Links.broken(reports), Links.silent(reports));
  }
}
