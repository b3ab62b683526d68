package io.distric.verticle.diagnosis;

import io.distric.client.json.Json;
import io.distric.client.model.ClusterStatus;
import io.distric.client.model.ClusterStatus.Zone;
import io.distric.client.model.Namespace;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says what the loss of each zone would stop, and finds leaders outside the preferred zone. All
 * findings are hints, because an operator can have chosen one or two sites on purpose.
 */
public final class ZoneFindings {

  private final ClusterStatus status;
  private final List<Finding> findings = new ArrayList<>();

  private ZoneFindings(ClusterStatus status) {
    this.status = status;
  }

  /** Returns a line for each zone. */
  public static List<String> summary(ClusterStatus status) {
    return status.zones().stream()
        .filter(zone -> !zone.name().isEmpty())
        .map(
            zone ->
                "Zone %s (%s): leads %d of %d logs; survives its loss: %s"
                    .formatted(
                        zone.name(),
                        String.join(", ", zone.coordinators()),
                        zone.leaders(),
                        status.logs().size(),
                        verdict(status, zone)))
        .toList();
  }

  private static String verdict(ClusterStatus status, Zone zone) {
    if (!zone.survivesLoss()) {
      return "no";
    }
    List<String> stopped =
        furtherNamespaces(status)
            .filter(it -> needed(it.zones()).contains(zone.name()))
            .map(Namespace::name)
            .toList();
    return stopped.isEmpty() ? "yes" : "yes, except the namespaces " + String.join(", ", stopped);
  }

  static ClusterStatus status(Report report) {
    return new ClusterStatus(Json.parseObject(report.cluster().encode()));
  }

  static List<Finding> of(Report report) {
    ZoneFindings check = new ZoneFindings(status(report));
    check.checkAll(report);
    return List.copyOf(check.findings);
  }

  private void checkAll(Report report) {
    Optional<Zone> unnamed = status.zones().stream().filter(it -> it.name().isEmpty()).findAny();
    if (unnamed.isPresent()) {
      hint(
          "coordinators %s report no zone, so the effect of the loss of a zone is unknown"
              .formatted(unnamed.get().coordinators()),
          "set node.zone on all coordinators, and run the same release on them");
      return;
    }
    if (report.isOfDefault()) {
      checkCluster();
    } else {
      checkNamespace(report.namespace(), status.zones(), status.notVoting(), List.of());
    }
  }

  private void checkCluster() {
    List<String> present = names(status.zones(), _ -> true);
    List<String> unknown =
        status.leaderZones().stream().filter(it -> !present.contains(it)).toList();
    if (!unknown.isEmpty() && status.notVoting().isEmpty()) {
      hint(
          "cluster.leaderZones names %s, but no coordinator is there".formatted(unknown),
          "add a coordinator there, or correct this setting or node.zone; the coordinators have the"
              + " zones "
              + present);
    }
    List<String> needed = needed(status.zones());
    if (status.zones().stream().mapToInt(it -> it.coordinators().size()).sum() > 1) {
      checkLoss(
          "the cluster",
          needed,
          status.notVoting(),
          "use three zones, each with less than half of the coordinators; otherwise this loss needs"
              + " 'distric cluster recover' or a backup");
    }
    checkLeaders("the cluster", status.zones());
    furtherNamespaces(status)
        .forEach(it -> checkNamespace(it.name(), it.zones(), it.notVoting(), needed));
  }

  /** Leaves out the zones that are reported for the whole cluster. */
  private void checkNamespace(
      String name, List<Zone> zones, List<String> notVoting, List<String> reported) {
    String subject = "the namespace '%s'".formatted(name);
    String place = "'distric namespace place %s'".formatted(name);
    checkLoss(
        subject,
        needed(zones).stream().filter(it -> !reported.contains(it)).toList(),
        notVoting,
        "give it coordinators in three zones with " + place);
    checkLeaders(subject, zones);
    Optional<String> best = best(status.zones());
    if (best.isPresent() && notVoting.isEmpty() && !best.equals(best(zones))) {
      hint(
          "%s has no coordinator in the preferred zone '%s'".formatted(subject, best.get()),
          "if its leaders should be there, use " + place);
    }
  }

  private void checkLoss(
      String subject, List<String> needed, List<String> notVoting, String advice) {
    for (String zone : needed) {
      hint(
          "%s does not survive the loss of zone '%s'".formatted(subject, zone),
          repair(notVoting).orElse(advice));
    }
  }

  private Optional<String> repair(List<String> notVoting) {
    if (!notVoting.isEmpty()) {
      return Optional.of("first start or replace the coordinators " + notVoting);
    }
    return status.brokenLinks().isEmpty()
        ? Optional.empty()
        : Optional.of("first repair the broken links");
  }

  private void checkLeaders(String subject, List<Zone> zones) {
    String best = best(zones).orElse("");
    List<String> others = names(zones, it -> it.leaders() > 0 && !it.name().equals(best));
    if (!best.isEmpty() && !others.isEmpty()) {
      hint(
          "%s has leaders in %s, outside the preferred zone '%s'".formatted(subject, others, best),
          "they return after cluster.balanceDelay to a coordinator there that has warmed up for a"
              + " minute, is not drained, and has working links and all workers");
    }
  }

  private Optional<String> best(List<Zone> zones) {
    return status.leaderZones().stream().filter(names(zones, _ -> true)::contains).findFirst();
  }

  private static Stream<Namespace> furtherNamespaces(ClusterStatus status) {
    return status.namespaces().stream().filter(it -> !it.name().equals(Namespace.DEFAULT));
  }

  private static List<String> needed(List<Zone> zones) {
    return names(zones, it -> !it.survivesLoss());
  }

  private static List<String> names(List<Zone> zones, Predicate<Zone> wanted) {
    return zones.stream().filter(wanted).map(Zone::name).toList();
  }

  private void hint(String what, String advice) {
    findings.add(new Finding(false, what, advice));
  }
}
