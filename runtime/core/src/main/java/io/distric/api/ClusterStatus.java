package io.distric.api;

import io.distric.command.Hold;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as this node sees it.
 *
 * @param clusterId name of the cluster
 * @param catalogVersion version of the catalog that this node uses
 * @param groups replicated logs
 * @param nodes all known members
 * @param engineLevel engine level of the data
 * @param pausedWorkers workers that get no new tasks, because their tasks fail much more often than
 *     those of other workers, with the reason
 * @param coordinators this coordinator and those that are connected to it, by their own reports
 * @param held whether a partition has a {@link Hold}
 * @param namespaces all namespaces of the cluster; empty in another namespace than {@code default}
 * @param margin the failures that the logs survive
 */
public record ClusterStatus(
    String clusterId,
    long catalogVersion,
    List<Group> groups,
    List<Node> nodes,
    EngineLevel engineLevel,
    Map<String, String> pausedWorkers,
    List<Coordinator> coordinators,
    boolean held,
    List<Namespace> namespaces,
    Margin margin) {

  /** Returns the same state with the data that the coordinators report to each other. */
  public ClusterStatus withReports(
      Map<String, String> paused, List<Coordinator> connected, Margin reported) {
    return new ClusterStatus(
        clusterId,
        catalogVersion,
        groups,
        nodes,
        engineLevel,
        paused,
        connected,
        held,
        namespaces,
        reported);
  }

  /** Returns the same state with other nodes. */
  public ClusterStatus withNodes(List<Node> all) {
    return new ClusterStatus(
        clusterId,
        catalogVersion,
        groups,
        all,
        engineLevel,
        pausedWorkers,
        coordinators,
        held,
        namespaces,
        margin);
  }

  /** Returns the same state with or without a hold. */
  public ClusterStatus withHold(boolean hold) {
    return new ClusterStatus(
        clusterId,
        catalogVersion,
        groups,
        nodes,
        engineLevel,
        pausedWorkers,
        coordinators,
        hold,
        namespaces,
        margin);
  }

  /** Returns the same state with the placement of the namespaces. */
  public ClusterStatus withNamespaces(List<Namespace> all) {
    return new ClusterStatus(
        clusterId,
        catalogVersion,
        groups,
        nodes,
        engineLevel,
        pausedWorkers,
        coordinators,
        held,
        all,
        margin);
  }

  /**
   * How far the logs of a namespace are from losing their majority.
   *
   * @param failures number of further coordinators that can fail; -1: a log has no majority
   * @param notVoting node ids of the members that do not answer, or cannot vote
   * @param drained node ids of the members that are drained, or cannot write
   * @param brokenLinks the links between running members that do not work
   * @param zones the zones of the members that answer; empty if none of them has a zone
   * @param leaderZones the preferred zones for leaders, the best first
   */
  public record Margin(
      int failures,
      List<String> notVoting,
      List<String> drained,
      List<Link> brokenLinks,
      List<Zone> zones,
      List<String> leaderZones) {

    /** The margin until the reports of the coordinators are added. */
    public static final Margin UNKNOWN =
        new Margin(0, List.of(), List.of(), List.of(), List.of(), List.of());

    public Margin {
      notVoting = List.copyOf(notVoting);
      drained = List.copyOf(drained);
      brokenLinks = List.copyOf(brokenLinks);
      zones = List.copyOf(zones);
      leaderZones = List.copyOf(leaderZones);
    }
  }

  /**
   * The members of a namespace in one zone.
   *
   * @param name empty for the members that report no zone
   * @param coordinators node ids of the members that answer
   * @param leaders number of logs that they lead
   * @param survivesLoss whether each log has a majority without them
   */
  public record Zone(String name, List<String> coordinators, int leaders, boolean survivesLoss) {

    public Zone {
      coordinators = List.copyOf(coordinators);
    }
  }

  /**
   * The way from one coordinator to a port of another one.
   *
   * @param from node id of the coordinator that connects
   * @param to node id of the other one
   * @param address {@code host:port} of the other one; empty if it is unknown
   */
  public record Link(String from, String to, Protocol protocol, String address) {

    /** What a link carries. */
    public enum Protocol {
      /** Messages for the leader, commands and the status. */
      GRPC,
      /** Log entries and votes. */
      RAFT
    }

    /** The port of the address; 0 if it is unknown. */
    public int port() {
      String digits = address.substring(address.lastIndexOf(':') + 1);
      return digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
    }

    /** Says that the link does not work. */
    public String failure() {
      return "%s cannot reach %s on %s"
          .formatted(from, to, port() == 0 ? "its gRPC port" : "port " + port());
    }
  }

  /**
   * A namespace and its placement.
   *
   * @param state {@code creating}, {@code ready} or {@code moving}
   * @param coordinators node ids of the coordinators on which it is placed
   * @param leaving node ids of coordinators that hold it until a move ends
   * @param memoryPercent its part of the memory of each of its coordinators
   * @param ratePerSecond maximum number of messages a second; 0: no limit
   * @param createdAt time of its creation in milliseconds since the epoch; 0 for {@code default}
   */
  public record Namespace(
      String name,
      String state,
      List<String> coordinators,
      List<String> leaving,
      int memoryPercent,
      int ratePerSecond,
      int partitions,
      long createdAt,
      Margin margin) {

    public Namespace {
      coordinators = List.copyOf(coordinators);
      leaving = List.copyOf(leaving);
    }
  }

  /**
   * A coordinator that answers.
   *
   * @param resources its CPU and memory; null if it does not report them
   * @param missingWorkers workers that are connected to other coordinators, but not to this one
   */
  public record Coordinator(
      String id, @Nullable NodeResources resources, List<String> missingWorkers) {

    public Coordinator {
      missingWorkers = List.copyOf(missingWorkers);
    }
  }

  /** Returns the leader of a partition, if it answers. */
  public Optional<Coordinator> leader(int partition) {
    return groups.stream()
        .filter(group -> group.id().equals("tasks-" + partition))
        .flatMap(group -> coordinators.stream().filter(it -> it.id().equals(group.leader())))
        .findFirst();
  }

  /**
   * The engine level of the data, which is a version of the engine's behaviour. A release cannot
   * open data with a higher level than it supports.
   *
   * @param used level of the data; 0 if this node has no data of the cluster yet
   * @param newest highest level that a coordinator supports
   * @param older node ids of coordinators that do not support the newest level
   * @param unreachable node ids of coordinators that do not answer
   */
  public record EngineLevel(int used, int newest, List<String> older, List<String> unreachable) {}

  /**
   * A replicated log.
   *
   * @param id name of the log
   * @param leader node id of the leader; empty if unknown
   * @param commit highest committed index that this node knows
   * @param applied highest index that this node has applied
   * @param members node ids of the members
   * @param stopped why the log does not run on this node; empty if it runs
   */
  public record Group(
      String id,
      String leader,
      long term,
      long commit,
      long applied,
      List<String> members,
      String stopped) {}

  /**
   * A member of the cluster.
   *
   * @param type roles of the node, separated by commas
   * @param status {@code active}, {@code suspected} or {@code failed}
   * @param lastSeen time of the last sign of life in milliseconds since the epoch
   * @param capacity maximum number of tasks at the same time
   * @param load number of running tasks; -1: unknown
   * @param zone zone or data centre; can be empty
   * @param incarnation incarnation number of the member in the gossip protocol; 0 if it is no
   *     member
   * @param labels labels by which tasks choose workers
   * @param resources CPU and memory; null: unknown
   * @param hostName name of its machine; empty: unknown
   * @param certificateEnd when its TLS certificate expires, in milliseconds since the epoch; 0:
   *     unknown
   */
  public record Node(
      String id,
      String type,
      String address,
      String status,
      long lastSeen,
      int capacity,
      int load,
      String zone,
      String version,
      long incarnation,
      Map<String, String> labels,
      @Nullable NodeResources resources,
      String hostName,
      long certificateEnd) {

    public Node {
      labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** Creates a node whose machine is unknown. */
    public Node(
        String id,
        String type,
        String address,
        String status,
        long lastSeen,
        int capacity,
        int load,
        String zone,
        String version,
        long incarnation,
        Map<String, String> labels,
        @Nullable NodeResources resources) {
      this(
          id,
          type,
          address,
          status,
          lastSeen,
          capacity,
          load,
          zone,
          version,
          incarnation,
          labels,
          resources,
          "",
          0);
    }

    /** Returns the same node with the load, labels and resources in a heartbeat of its worker. */
    public Node withHeartbeat(
        int running, Map<String, String> workerLabels, @Nullable NodeResources workerResources) {
      return new Node(
          id,
          type,
          address,
          status,
          lastSeen,
          capacity,
          running,
          zone,
          version,
          incarnation,
          workerLabels,
          workerResources,
          hostName,
          certificateEnd);
    }

    /** Returns the same node with a host name and the end of a certificate, if they are known. */
    public Node on(String host, long end) {
      return new Node(
          id,
          type,
          address,
          status,
          lastSeen,
          capacity,
          load,
          zone,
          version,
          incarnation,
          labels,
          resources,
          host.isEmpty() ? hostName : host,
          end == 0 ? certificateEnd : end);
    }

    /** Returns the node as it is shown while its worker is silent. */
    public Node silent() {
      if (!type.equals("worker") || !status.equals("active")) {
        return this;
      }
      return new Node(
          id,
          type,
          address,
          "suspected",
          lastSeen,
          capacity,
          load,
          zone,
          version,
          incarnation,
          labels,
          resources,
          hostName,
          certificateEnd);
    }

    /** Returns the same node with the role and the resources of a coordinator. */
    public Node with(Coordinator coordinator) {
      // Without gossip, only heartbeats have described the node. It answers, so it is active.
      boolean byHeartbeats = type.equals("worker");
      NodeResources reported = coordinator.resources();
      Node node =
          new Node(
              id,
              byHeartbeats ? "coordinator,worker" : type,
              address,
              byHeartbeats ? "active" : status,
              lastSeen,
              capacity,
              load,
              zone,
              version,
              incarnation,
              labels,
              reported,
              hostName,
              certificateEnd);
      return reported == null ? node : node.on(reported.hostName(), reported.certificateEnd());
    }
  }
}
