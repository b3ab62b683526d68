package io.distric.verticle.link;

import io.distric.api.NodeResources;
import io.distric.grpc.v1.LogMembers;
import io.distric.verticle.link.wire.Pieces;
import io.distric.verticle.link.wire.WorkerMessages;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The status that a coordinator sends to the others.
 *
 * @param node its node id
 * @param cluster id of the cluster of which it has data; empty while it has none
 * @param proposedCluster the same id, or before it has data: id of the cluster that it joins or may
 *     have to create
 * @param raftAddress address of its replica port, as others reach it
 * @param joining replicated logs that this coordinator has to join. Their leaders add it when it
 *     has a {@code raftAddress}. If it is already a member but has no {@code raftAddress}, it has
 *     lost its data, and they remove it first.
 * @param leads members of the replicated logs that this coordinator leads
 * @param draining whether other members should lead, because it drains, its disk is full or hangs,
 *     or its clock is wrong
 * @param address its gRPC address in the list of coordinators; empty: not known yet
 * @param engineLevel newest engine level that it supports; a level is a version of the rules by
 *     which commands are processed
 * @param millis its wall clock
 * @param pausedWorkers workers that get no new tasks from it, with the reason
 * @param lastEntries index of the last entry of each of its replicated logs
 * @param resources its CPU and memory; null if it does not report them
 * @param replicas its settings and replicas
 * @param startup how far it has come since its start
 * @param hosting its namespaces, and its ports for their clients
 * @param contacts which other coordinators it reaches
 */
public record PeerStatus(
    String node,
    String cluster,
    String proposedCluster,
    String raftAddress,
    List<String> joining,
    Map<String, List<String>> leads,
    boolean draining,
    String address,
    int engineLevel,
    long millis,
    Map<String, String> pausedWorkers,
    Map<String, Long> lastEntries,
    @Nullable NodeResources resources,
    ReplicaReport replicas,
    Startup startup,
    Hosting hosting,
    Contacts contacts) {

  public PeerStatus {
    joining = List.copyOf(joining);
    leads = Map.copyOf(leads);
    pausedWorkers = Map.copyOf(pausedWorkers);
    lastEntries = Map.copyOf(lastEntries);
  }

  /** Creates the status of a started coordinator that reports no resources and no replicas. */
  public PeerStatus(
      String node,
      String cluster,
      String proposedCluster,
      String raftAddress,
      List<String> joining,
      Map<String, List<String>> leads,
      boolean draining,
      String address,
      int engineLevel,
      long millis,
      Map<String, String> pausedWorkers,
      Map<String, Long> lastEntries) {
    this(
        node,
        cluster,
        proposedCluster,
        raftAddress,
        joining,
        leads,
        draining,
        address,
        engineLevel,
        millis,
        pausedWorkers,
        lastEntries,
        null,
        ReplicaReport.NONE,
        Startup.DONE,
        Hosting.NONE,
        Contacts.NONE);
  }

  /** Whether this coordinator leads a log of which a node is not a member. */
  public boolean excludes(String other, String group) {
    List<String> members = leads.get(group);
    return members != null && !members.contains(other);
  }

  io.distric.grpc.v1.Status encode() {
    io.distric.grpc.v1.Status.Builder status = io.distric.grpc.v1.Status.newBuilder();
    leads.forEach(
        (group, members) ->
            status.addLeads(LogMembers.newBuilder().setGroup(group).addAllNodes(members)));
    if (resources != null) {
      status.setResources(WorkerMessages.encode(resources));
    }
    hosting.encode(status);
    contacts.encode(status);
    return status
        .setProtocol(Pieces.PROTOCOL)
        .setNode(node)
        .setCluster(cluster)
        .setProposedCluster(proposedCluster)
        .setRaftAddress(raftAddress)
        .addAllJoining(joining)
        .setDraining(draining)
        .setAddress(address)
        .setEngineLevel(engineLevel)
        .setMillis(millis)
        .putAllPausedWorkers(pausedWorkers)
        .putAllLastEntries(lastEntries)
        .setReplicas(replicas.encode())
        .setLoading(startup == Startup.LOADING)
        .setWarmingUp(startup == Startup.WARMING_UP)
        .build();
  }

  static PeerStatus decode(io.distric.grpc.v1.Status status) {
    return new PeerStatus(
        status.getNode(),
        status.getCluster(),
        status.getProposedCluster(),
        status.getRaftAddress(),
        status.getJoiningList(),
        status.getLeadsList().stream()
            .collect(Collectors.toMap(LogMembers::getGroup, LogMembers::getNodesList)),
        status.getDraining(),
        status.getAddress(),
        status.getEngineLevel(),
        status.getMillis(),
        status.getPausedWorkersMap(),
        status.getLastEntriesMap(),
        status.hasResources() ? WorkerMessages.decode(status.getResources()) : null,
        ReplicaReport.decode(status.getReplicas()),
        startup(status),
        Hosting.decode(status),
        Contacts.decode(status));
  }

  private static Startup startup(io.distric.grpc.v1.Status status) {
    if (status.getLoading()) {
      return Startup.LOADING;
    }
    return status.getWarmingUp() ? Startup.WARMING_UP : Startup.DONE;
  }
}
