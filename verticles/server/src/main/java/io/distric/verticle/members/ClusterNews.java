package io.distric.verticle.members;

import io.distric.access.Proposal;
import io.distric.api.ClusterStatus;
import io.distric.catalog.log.CatalogVersion;
import io.distric.codec.JsonText;
import io.distric.command.Command.Notice;
import io.distric.command.Command.SetValue;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Publishes changes of the cluster as events: catalog versions and proposals, nodes that join or
 * leave, and elected leaders.
 *
 * <p>The cluster stores the published state together with each event. The leader of the first
 * partition compares it with the present state. So a new leader repeats no event, and also
 * publishes those that the former one has missed. Confined to one thread.
 */
final class ClusterNews {

  private static final String CATALOG = "news/catalog";
  private static final String LEADER = "news/leader/";
  private static final String NODE = "news/node/";
  private static final String PROPOSAL = "news/proposal";

  private final RunningNamespace namespace;
  private final ClusterTable table;
  private final NodeNews nodes;
  private final CoordinatorHosts hosts;

  /**
   * Term and leader of each log at the last check. Both may not match during an election, so they
   * are published only if two checks find the same.
   */
  private Map<String, String> lastLeaders = Map.of();

  ClusterNews(RunningNamespace namespace, NodeNews nodes, CoordinatorHosts hosts) {
    this.namespace = namespace;
    this.table = namespace.table;
    this.nodes = nodes;
    this.hosts = hosts;
  }

  /** Publishes the changes that were not published yet, if this node leads the first partition. */
  void check() throws InterruptedException {
    boolean leads = table.leads();
    SortedMap<String, byte[]> known = table.values();
    ClusterStatus now = namespace.status.get();
    hosts.update(
        namespace.cluster.hostNames(),
        now.groups().stream().flatMap(group -> group.members().stream()).toList());
    // Other coordinators look at the nodes too, because they can become the leader.
    List<SetValue> changes =
        new ArrayList<>(
            nodes.changes(
                now.nodes(),
                namespace.cluster.connected(),
                leader(now),
                nodeValues(known),
                NODE,
                System.nanoTime()));
    addLeaders(now.groups(), known, changes);
    if (leads) {
      addVersions(text(known.get(CATALOG)), changes);
      addProposals(text(known.get(PROPOSAL)), changes);
      if (!changes.isEmpty()) {
        var _ = table.put(changes);
      }
    }
  }

  /** Returns the stored value of each node that has joined, by its id. */
  private static Map<String, byte[]> nodeValues(SortedMap<String, byte[]> known) {
    return known.tailMap(NODE).entrySet().stream()
        .takeWhile(it -> it.getKey().startsWith(NODE))
        .collect(Collectors.toMap(it -> it.getKey().substring(NODE.length()), Map.Entry::getValue));
  }

  /** Returns the leader of the first partition. */
  private static String leader(ClusterStatus cluster) {
    return cluster.groups().stream()
        .filter(group -> group.id().equals(Partitions.group(0)))
        .map(ClusterStatus.Group::leader)
        .findFirst()
        .orElse("");
  }

  private void addVersions(@Nullable String known, List<SetValue> changes) {
    List<CatalogVersion> all = namespace.catalog.queries().versions();
    for (CatalogVersion version : all) {
      // Without a stored number, only the newest version is news.
      boolean isNew =
          known == null ? version.equals(all.getLast()) : version.version() > Long.parseLong(known);
      if (isNew) {
        String number = Long.toString(version.version());
        Notice notice =
            new Notice("catalog.changed", number, version.change(version.version() - 1));
        changes.add(new SetValue(CATALOG, bytes(number), notice));
      }
    }
  }

  private void addProposals(@Nullable String known, List<SetValue> changes) {
    long last = known == null ? 0 : Long.parseLong(known);
    for (Proposal proposal : namespace.catalog.access().state().approvals().proposals()) {
      if (proposal.isOpen() && proposal.id() > last) {
        String number = Long.toString(proposal.id());
        Notice notice = new Notice("proposal.created", number, data(proposal));
        changes.add(new SetValue(PROPOSAL, bytes(number), notice));
      }
    }
  }

  private static byte[] data(Proposal proposal) {
    JsonText out = new JsonText(256).object();
    out.name("proposal_id").number(proposal.id());
    out.name("who").text(proposal.who());
    out.name("what").text(proposal.what());
    out.name("expires_at").time(proposal.expiresAt());
    return out.endObject().toBytes();
  }

  private void addLeaders(
      List<ClusterStatus.Group> groups, SortedMap<String, byte[]> known, List<SetValue> changes) {
    Map<String, String> leaders = new HashMap<>();
    for (ClusterStatus.Group group : groups) {
      String leader = group.term() + " " + group.leader();
      leaders.put(group.id(), leader);
      String before = text(known.get(LEADER + group.id()));
      boolean isNew = before == null || termOf(before) < group.term();
      if (isNew && !group.leader().isEmpty() && leader.equals(lastLeaders.get(group.id()))) {
        changes.add(
            new SetValue(
                LEADER + group.id(),
                bytes(leader),
                new Notice("leader.changed", group.id(), data(group, before))));
      }
    }
    lastLeaders = leaders;
  }

  private byte[] data(ClusterStatus.Group group, @Nullable String before) {
    JsonText out = new JsonText(128).object();
    out.name("group").text(group.id());
    out.name("leader").text(group.leader());
    out.name("leader_host_name").text(hosts.of(group.leader()));
    out.name("term").number(group.term());
    out.name("previous_leader").text(before == null ? null : before.replaceFirst("\\d+ ", ""));
    return out.endObject().toBytes();
  }

  private static long termOf(String leader) {
    return Long.parseLong(leader, 0, leader.indexOf(' '), 10);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static @Nullable String text(byte @Nullable [] value) {
    return value == null ? null : new String(value, StandardCharsets.UTF_8);
  }
}
