package io.distric.api;

import io.distric.api.ClusterStatus.Group;
import io.distric.api.ClusterStatus.Node;
import io.distric.codec.JsonText;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the state of the cluster as JSON. */
public final class ClusterJson {

  private ClusterJson() {}

  /** Writes the response of {@code /api/v1/cluster/status}. */
  public static void status(JsonText out, ClusterStatus status) {
    statusFields(out.object(), status);
    out.endObject();
  }

  /** Adds the state of the cluster to an open object. */
  public static void statusFields(JsonText out, ClusterStatus status) {
    out.name("cluster_id").text(status.clusterId());
    out.name("catalog_version").number(status.catalogVersion());
    out.name("groups").list();
    for (Group group : status.groups()) {
      out.object();
      out.name("id").text(group.id());
      out.name("leader").text(group.leader().isEmpty() ? null : group.leader());
      out.name("term").number(group.term());
      out.name("commit").number(group.commit());
      out.name("applied").number(group.applied());
      out.name("members").texts(group.members());
      out.name("running").bool(group.stopped().isEmpty());
      out.name("detail").text(group.stopped());
      out.endObject();
    }
    out.endList();
    counts(out, status);
    margin(out, status.margin());
    out.name("leader_zones").texts(status.margin().leaderZones());
    out.name("drained").texts(status.margin().drained());
    brokenLinks(out, status.margin().brokenLinks());
    ClusterStatus.EngineLevel level = status.engineLevel();
    out.name("engine_level").object();
    out.name("used").number(level.used());
    out.name("newest").number(level.newest());
    out.name("older").texts(level.older());
    out.name("unreachable").texts(level.unreachable());
    out.endObject();
    out.name("held").bool(status.held());
    out.name("missing_workers").object();
    for (ClusterStatus.Coordinator coordinator : status.coordinators()) {
      if (!coordinator.missingWorkers().isEmpty()) {
        out.name(coordinator.id()).texts(coordinator.missingWorkers());
      }
    }
    out.endObject();
    if (!status.namespaces().isEmpty()) {
      namespaces(out, status.namespaces());
    }
  }

  private static void counts(JsonText out, ClusterStatus status) {
    Map<String, String> words = new HashMap<>();
    // A member that has stopped in order, or has no gossip, is not in the list of nodes.
    status.margin().notVoting().forEach(member -> words.put(member, "failed"));
    status.coordinators().forEach(coordinator -> words.put(coordinator.id(), "active"));
    status.nodes().forEach(node -> words.put(node.id(), node.status()));
    out.name("nodes").object();
    for (String word : new String[] {"active", "suspected", "failed"}) {
      out.name(word).number(Collections.frequency(words.values(), word));
    }
    out.endObject();
  }

  private static void margin(JsonText out, ClusterStatus.Margin margin) {
    out.name("survives_failures").number(margin.failures());
    out.name("not_voting").texts(margin.notVoting());
    out.name("zones").list();
    for (ClusterStatus.Zone zone : margin.zones()) {
      out.object();
      out.name("name").text(zone.name());
      out.name("coordinators").texts(zone.coordinators());
      out.name("leaders").number(zone.leaders());
      out.name("survives_loss").bool(zone.survivesLoss());
      out.endObject();
    }
    out.endList();
  }

  private static void brokenLinks(JsonText out, List<ClusterStatus.Link> links) {
    out.name("broken_links").list();
    for (ClusterStatus.Link link : links) {
      out.object();
      out.name("from").text(link.from());
      out.name("to").text(link.to());
      out.name("protocol").text(link.protocol().name().toLowerCase(Locale.ROOT));
      out.name("address").text(link.address());
      out.name("port").number(link.port());
      out.endObject();
    }
    out.endList();
  }

  /** Writes the field {@code namespaces}. */
  public static void namespaces(JsonText out, List<ClusterStatus.Namespace> namespaces) {
    out.name("namespaces").list();
    namespaces.forEach(namespace -> namespace(out, namespace));
    out.endList();
  }

  /** Writes a namespace as an object. */
  public static void namespace(JsonText out, ClusterStatus.Namespace namespace) {
    namespaceFields(out.object(), namespace);
    out.endObject();
  }

  /** Adds the fields of a namespace to an open object. */
  public static void namespaceFields(JsonText out, ClusterStatus.Namespace namespace) {
    out.name("name").text(namespace.name());
    out.name("state").text(namespace.state());
    out.name("coordinators").texts(namespace.coordinators());
    out.name("leaving").texts(namespace.leaving());
    out.name("memory_percent").number(namespace.memoryPercent());
    out.name("rate_per_second").number(namespace.ratePerSecond());
    out.name("partitions").number(namespace.partitions());
    out.name("created_at").timeOrNothing(namespace.createdAt());
    margin(out, namespace.margin());
  }

  /**
   * Writes the response of {@code /api/v1/cluster/nodes}.
   *
   * @param paused workers that get no new tasks, with the reason
   */
  public static void nodes(JsonText out, List<Node> nodes, Map<String, String> paused) {
    out.object().name("nodes").list();
    for (Node node : nodes) {
      out.object();
      out.name("node_id").text(node.id());
      out.name("node_type").text(node.type());
      out.name("address").text(node.address());
      out.name("host_name").text(node.hostName());
      out.name("certificate_expires_at").timeOrNothing(node.certificateEnd());
      out.name("status").text(node.status());
      out.name("last_seen").time(node.lastSeen());
      out.name("capacity").number(node.capacity());
      load(out.name("current_load"), node.load());
      out.name("zone").text(node.zone());
      out.name("version").text(node.version());
      out.name("incarnation").number(node.incarnation());
      out.name("labels").object();
      node.labels().forEach((name, value) -> out.name(name).text(value));
      out.endObject();
      out.name("paused").text(paused.get(node.id()));
      resources(out.name("resources"), node.resources());
      out.endObject();
    }
    out.endList().endObject();
  }

  private static void load(JsonText out, int load) {
    if (load < 0) {
      out.nothing();
    } else {
      out.number(load);
    }
  }

  private static void resources(JsonText out, @Nullable NodeResources resources) {
    if (resources == null || !resources.isMeasured()) {
      out.nothing();
      return;
    }
    out.object();
    out.name("cores").number(resources.cores());
    out.name("cpu_used_millicores").number(resources.cpuUsedMillicores());
    out.name("memory_limit_bytes").number(resources.memoryLimitBytes());
    out.name("memory_used_bytes").number(resources.memoryUsedBytes());
    out.endObject();
  }
}
