package io.distric.verticle.majority;

import io.distric.access.NamespaceInfo;
import io.distric.verticle.link.PeerStatus;
import java.util.List;

/**
 * The latest reports of this coordinator and of the others that answer. They give the {@link
 * Survival} of each namespace. Immutable.
 *
 * @param namespace name of the namespace in which the reports were sent
 * @param members the members of the log {@code catalog}, as this coordinator knows them
 */
public record Majorities(String namespace, List<String> members, List<PeerStatus> reports) {

  /** Of the namespace in which the reports were sent. */
  public Survival own() {
    return Survival.of(namespace, members, reports.stream().map(Survival.Copy::of).toList());
  }

  /** Of another namespace. Only the reports of {@code default} describe it. */
  public Survival of(NamespaceInfo other) {
    return Survival.of(
        other.name(),
        other.holders(),
        reports.stream().map(report -> Survival.Copy.of(report, other)).toList());
  }
}
