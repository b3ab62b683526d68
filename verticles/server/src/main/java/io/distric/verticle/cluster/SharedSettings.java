package io.distric.verticle.cluster;

import io.distric.config.NodeConfig;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.reach.AddressWatch;
import io.distric.verticle.reach.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that must be equal on all coordinators. The number of partitions never changes, so a
 * coordinator with another one is refused. Operators change the others on one node after the other,
 * so a difference is only reported.
 */
final class SharedSettings {

  static final String PARTITIONS = "coordinate.partitions";
  static final String PARTITION_BY = "coordinate.partitionBy";
  static final String ENTRY_BYTES_MAX = "replica.entryBytesMax";

  private final int partitions;
  private final String partitionBy;
  private final String zone;
  private final Map<String, String> values = new TreeMap<>();
  private volatile Supplier<String> addresses = () -> "";

  SharedSettings(NodeConfig config) {
    partitions = config.coordinate().partitions();
    partitionBy = String.join(",", config.coordinate().partitionFields());
    zone = config.node().zone();
    values.put(PARTITIONS, Integer.toString(partitions));
    // With other values, a replica cannot store, apply or compile what the leader has accepted.
    values.put(ENTRY_BYTES_MAX, Integer.toString(config.replica().entryBytesMax()));
    values.put("replica.skipEntries", sorted(config.replica().skipEntries()));
    values.put("catalog.mvel", Boolean.toString(config.catalog().mvel()));
    // The values of the leader apply to the whole partition, so each election would change them.
    values.put("coordinate.dedupWindow", config.coordinate().dedupWindow().toMillis() + "ms");
    values.put("coordinate.leaseDuration", config.coordinate().leaseDuration().toMillis() + "ms");
    values.put("execute.timeout", config.execute().timeout().toMillis() + "ms");
    values.put("execute.resultBytesMax", Long.toString(config.execute().resultBytesMax()));
    values.put(Zones.SETTING, String.join(",", config.cluster().preferredZones()));
  }

  private static String sorted(String list) {
    return Stream.of(list.split(",")).sorted().collect(Collectors.joining(","));
  }

  /** Sets a function that returns {@link AddressWatch#wanted}. */
  void reportAddresses(Supplier<String> wanted) {
    addresses = wanted;
  }

  /** The report of this node without its replicas. */
  ReplicaReport report() {
    return report(Map.of(), "", false);
  }

  ReplicaReport report(Map<String, ReplicaReport.Replica> logs, String fault, boolean conflict) {
    // The fields count only for a new cluster, so they are no part of the differences.
    Map<String, String> reported = new TreeMap<>(values);
    reported.put(PARTITION_BY, partitionBy);
    reported.put(AddressWatch.SETTING, addresses.get());
    if (conflict) {
      reported.put(ReplicaReport.CONFLICT, "");
    }
    return new ReplicaReport(reported, logs, fault, zone);
  }

  /** The number of partitions of another coordinator; 0: unknown. */
  static int partitions(PeerStatus peer) {
    return Integer.parseInt(peer.replicas().settings().getOrDefault(PARTITIONS, "0"));
  }

  /** Whether another coordinator is known to have another number of partitions than this node. */
  boolean hasOtherPartitions(PeerStatus peer) {
    return partitions(peer) != 0 && partitions(peer) != partitions;
  }

  /** Describes each setting that has another value on another coordinator. */
  List<String> differences(String node, PeerStatus peer) {
    Map<String, String> others = peer.replicas().settings();
    List<String> differences = new ArrayList<>();
    values.forEach(
        (key, own) -> {
          String other = others.getOrDefault(key, own);
          if (!other.equals(own)) {
            // The order is the same on both nodes, so that 'distric doctor' prints one finding.
            Map<String, String> byNode = new TreeMap<>(Map.of(node, own, peer.node(), other));
            differences.add(
                byNode.entrySet().stream()
                    .map(value -> "'%s' on %s".formatted(value.getValue(), value.getKey()))
                    .collect(Collectors.joining(" and ", key + " is ", "")));
          }
        });
    return differences;
  }

  /**
   * Returns why this node, which has no data, must not join a cluster.
   *
   * @param members coordinators that have data of the cluster
   */
  Optional<String> refusalToJoin(List<PeerStatus> members) {
    int most = mostPartitions(members);
    return most == 0 || most == partitions
        ? Optional.empty()
        : Optional.of(
            ("%s is %d on this node, but %d in the cluster, so this node does not join it. The"
                    + " number cannot change; set %s=%d")
                .formatted(PARTITIONS, partitions, most, PARTITIONS, most));
  }

  /**
   * Returns why this node must not use its data. Older releases let a node with too few partitions
   * join. A node with too many never completed its join, so the highest number is the right one.
   *
   * @param members other coordinators that have data of the cluster
   */
  Optional<String> refusalToRun(List<PeerStatus> members) {
    int most = mostPartitions(members);
    return most <= partitions
        ? Optional.empty()
        : Optional.of(
            ("%s is %d on this node, but %d in its cluster, so this node lacks data and would run"
                    + " messages twice. Set %s=%d, and start the node with an empty data folder")
                .formatted(PARTITIONS, partitions, most, PARTITIONS, most));
  }

  /**
   * Returns why this node must not take part in a new cluster.
   *
   * @param others all other coordinators
   */
  Optional<String> refusalToCreate(List<PeerStatus> others) {
    List<String> differing =
        others.stream()
            .filter(this::hasOtherPartitions)
            .map(peer -> partitions(peer) + " on " + peer.node())
            .toList();
    return 2 * differing.size() <= others.size()
        ? refusalOfFields(others)
        : Optional.of(
            "%s is %d on this node, but %s. Set the same number on all coordinators of the new cluster"
                .formatted(PARTITIONS, partitions, String.join(" and ", differing)));
  }

  /** The minority stops. The others wait for it, see {@link #otherFields}. */
  private Optional<String> refusalOfFields(List<PeerStatus> others) {
    List<String> differing = otherFields(others);
    return 2 * differing.size() <= others.size()
        ? Optional.empty()
        : Optional.of(
            ("%s is '%s' on this node, but %s, so no cluster is created. The list cannot change"
                    + " afterwards; set the same one on all coordinators of the new cluster")
                .formatted(PARTITION_BY, partitionBy, String.join(" and ", differing)));
  }

  /**
   * Describes the partition fields of each founder that has other ones. No cluster must be created
   * then, because any founder can become the leader that stores its list.
   */
  List<String> otherFields(List<PeerStatus> others) {
    List<String> differing = new ArrayList<>();
    for (PeerStatus peer : others) {
      String fields = peer.replicas().settings().getOrDefault(PARTITION_BY, partitionBy);
      if (partitions > 1 && !fields.equals(partitionBy) && !hasOtherPartitions(peer)) {
        differing.add("'%s' on %s".formatted(fields, peer.node()));
      }
    }
    return differing;
  }

  private static int mostPartitions(List<PeerStatus> members) {
    return members.stream().mapToInt(SharedSettings::partitions).max().orElse(0);
  }
}
