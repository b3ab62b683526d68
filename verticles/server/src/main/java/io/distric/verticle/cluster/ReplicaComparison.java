package io.distric.verticle.cluster;

import io.distric.replica.supervision.SupervisedGroup;
import io.distric.telemetry.Health;
import io.distric.verticle.data.DamageMeters;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the settings and replicas of this coordinator with those of the others. Health checks
 * report the results, and {@code distric doctor} prints their details. One thread calls {@link
 * #check}.
 */
final class ReplicaComparison {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparison.class);
  private static final String WRITES = "log-writes";
  private static final String SEPARATOR = "; ";

  private final ClusterView cluster;
  private final SharedSettings settings;
  private final OtherReplicas others;
  private final Supplier<ReplicaReport> own;
  private final Map<String, Health.Result> results = new ConcurrentHashMap<>();

  /** Replicas of other nodes whose state differed when it could last be compared. */
  private final Set<String> otherStates = new TreeSet<>();

  /**
   * Creates the comparison.
   *
   * @param own returns the report of this coordinator
   */
  ReplicaComparison(
      ClusterView cluster,
      SharedSettings settings,
      OtherReplicas others,
      Supplier<ReplicaReport> own) {
    this.cluster = cluster;
    this.settings = settings;
    this.others = others;
    this.own = own;
  }

  /** Compares once, and adds the health checks. */
  void register(Health health) {
    check();
    for (String name : results.keySet()) {
      health.register(name, () -> results.getOrDefault(name, Health.Result.ok()));
    }
  }

  /** Adds the health check of a node without other coordinators. */
  static void registerAlone(Health health, String node, Supplier<ReplicaReport> own) {
    health.register(
        WRITES,
        () -> {
          List<String> faults = new ArrayList<>();
          addFault(faults, node, own.get());
          return warning(faults);
        });
  }

  /** Call it several times a second. */
  void check() {
    others.noteLimits();
    ReplicaReport report = own.get();
    update("equal-settings", compareSettings());
    update(DamageMeters.EQUAL_REPLICAS, compareReplicas(report));
    update("complete-logs", findLostEntries());
    update("one-history", findFaults(report, true));
    update(WRITES, findFaults(report, false));
  }

  private void update(String check, Health.Result result) {
    Health.Result before = results.put(check, result);
    if (!result.equals(before) && !result.detail().isEmpty()) {
      LOG.warn("{}. 'distric doctor' says what to do", result.detail());
    }
  }

  private Health.Result compareSettings() {
    List<String> differences = new ArrayList<>();
    for (PeerStatus peer : others.membersAndJoining()) {
      differences.addAll(settings.differences(cluster.node(), peer));
    }
    return settings
        .refusalToRun(others.members())
        .map(Health.Result::down)
        .orElseGet(() -> warning(differences));
  }

  private Health.Result compareReplicas(ReplicaReport report) {
    List<String> differing = new ArrayList<>();
    for (PeerStatus peer : others.members()) {
      for (SupervisedGroup log : cluster.replicas().groups()) {
        ReplicaReport.Replica mine = report.logs().get(log.name());
        ReplicaReport.Replica theirs = peer.replicas().logs().get(log.name());
        String nodes = String.join(" and ", new TreeSet<>(List.of(cluster.node(), peer.node())));
        String finding = "the replicas of log '%s' on %s differ".formatted(log.name(), nodes);
        if (mine == null || theirs == null) {
          continue;
        }
        if (mine.stateIndex() == theirs.stateIndex()) {
          var _ =
              mine.stateHash() == theirs.stateHash()
                  ? otherStates.remove(finding)
                  : otherStates.add(finding);
        }
        if (otherStates.contains(finding) || log.contradicts(theirs.progress())) {
          differing.add(finding);
        }
      }
    }
    return warning(differing);
  }

  private Health.Result findLostEntries() {
    List<String> members = cluster.members("catalog");
    List<String> lost = new ArrayList<>();
    for (PeerStatus peer : others.membersAndJoining()) {
      // A first member of a new namespace has no logs for a moment, but does not ask to join.
      if (members.contains(peer.node())
          && !peer.joining().isEmpty()
          && peer.cluster().isEmpty()
          && peer.raftAddress().isEmpty()) {
        lost.add(
            "coordinator %s has lost its data, or was started with an old copy of it"
                .formatted(peer.node()));
      }
    }
    others
        .oldCopy()
        .map(
            old ->
                "coordinator %s was started with an old copy of its data, and has moved it to '%s'"
                    .formatted(cluster.node(), old))
        .ifPresent(lost::add);
    return warning(lost);
  }

  private Health.Result findFaults(ReplicaReport own, boolean conflicts) {
    Map<String, ReplicaReport> reports = new HashMap<>(Map.of(cluster.node(), own));
    others.membersAndJoining().forEach(peer -> reports.put(peer.node(), peer.replicas()));
    reports.values().removeIf(report -> report.hasConflict() != conflicts);
    List<String> faults = new ArrayList<>();
    reports.forEach((node, report) -> addFault(faults, node, report));
    return warning(faults);
  }

  private static void addFault(List<String> faults, String node, ReplicaReport report) {
    if (report.hasConflict()) {
      faults.add("coordinator %s has stopped its logs, because %s".formatted(node, report.fault()));
    } else if (!report.fault().isEmpty()) {
      faults.add(
          "the logs of %s have stopped within the last 10 minutes: %s"
              .formatted(node, report.fault().replace(SEPARATOR, ", ")));
    }
  }

  /** The node stays ready, because it may be the one that is right. */
  private static Health.Result warning(List<String> findings) {
    return Health.Result.ok(String.join(SEPARATOR, new TreeSet<>(findings)));
  }
}
