package io.distric.verticle.link;

import io.distric.grpc.v1.ReplicaProgress;
import io.distric.replica.LogProgress;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings and replicas of a coordinator, which the others compare with their own.
 *
 * @param settings settings that should be equal on all coordinators, by their configuration key
 * @param logs its replica of each log that runs, by the name of the log
 * @param fault reason why its logs have stopped within the last minutes; empty if they have not
 * @param zone where its replicas are; empty if it has no zone
 */
public record ReplicaReport(
    Map<String, String> settings, Map<String, Replica> logs, String fault, String zone) {

  /** Stands for a coordinator that has sent no report. */
  public static final ReplicaReport NONE = new ReplicaReport(Map.of(), Map.of(), "", "");

  /** This key among the settings says that the fault is a conflict with the leader's log. */
  public static final String CONFLICT = "conflict";

  public ReplicaReport {
    settings = Map.copyOf(settings);
    logs = Map.copyOf(logs);
  }

  /**
   * The replica of one log.
   *
   * @param stateIndex index of the entry after which the state of the partition had the hash; 0 for
   *     the catalog
   */
  public record Replica(LogProgress progress, long stateIndex, long stateHash) {}

  /** Whether its logs stay closed, because a leader lacks their committed entries. */
  public boolean hasConflict() {
    return settings.containsKey(CONFLICT);
  }

  io.distric.grpc.v1.ReplicaReport encode() {
    var report = io.distric.grpc.v1.ReplicaReport.newBuilder();
    logs.forEach(
        (log, replica) ->
            report.putGroups(
                log,
                ReplicaProgress.newBuilder()
                    .setTerm(replica.progress().term())
                    .setIndex(replica.progress().index())
                    .putAllConfirmed(replica.progress().confirmed())
                    .setStateIndex(replica.stateIndex())
                    .setStateHash(replica.stateHash())
                    .build()));
    return report.putAllSettings(settings).setFault(fault).setZone(zone).build();
  }

  static ReplicaReport decode(io.distric.grpc.v1.ReplicaReport report) {
    Map<String, Replica> logs = new HashMap<>();
    report.getGroupsMap().forEach((log, replica) -> logs.put(log, decode(replica)));
    return new ReplicaReport(report.getSettingsMap(), logs, report.getFault(), report.getZone());
  }

  private static Replica decode(ReplicaProgress replica) {
    return new Replica(
        new LogProgress(replica.getTerm(), replica.getIndex(), replica.getConfirmedMap()),
        replica.getStateIndex(),
        replica.getStateHash());
  }
}
