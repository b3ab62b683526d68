package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.OptionalLong;

/**
 * The state of the replicated logs of a cluster.
 *
 * @param json the object as the node sent it
 */
public record ClusterStatus(JsonMap json) implements View {

  public String clusterId() {
    return json.text("cluster_id");
  }

  public long catalogVersion() {
    return json.number("catalog_version");
  }

  public List<ReplicatedLog> logs() {
    return json.objects("groups", ReplicatedLog::new);
  }

  /** The numbers of {@code active}, {@code suspected} and {@code failed} members. */
  public JsonMap nodeCounts() {
    return json.object("nodes");
  }

  public EngineLevel engineLevel() {
    return new EngineLevel(json.object("engine_level"));
  }

  /**
   * The placement of all namespaces; only for administrators of the cluster, in {@code default}.
   */
  public List<Namespace> namespaces() {
    return json.objects("namespaces", Namespace::new);
  }

  /** Whether the cluster was restored with a hold, and starts nothing. */
  public boolean isHeld() {
    return json.flag("held");
  }

  /**
   * The number of further coordinators that can fail; -1: a log has no majority. Empty if the node
   * runs an older release.
   */
  public OptionalLong survivesFailures() {
    return json.findNumber("survives_failures");
  }

  /** The node ids of the members that do not answer, or cannot vote. */
  public List<String> notVoting() {
    return json.texts("not_voting");
  }

  /** The node ids of the members that are drained, or cannot write. */
  public List<String> drained() {
    return json.texts("drained");
  }

  /** The links between running coordinators that do not work. */
  public List<BrokenLink> brokenLinks() {
    return json.objects("broken_links", BrokenLink::new);
  }

  /**
   * A port of a running coordinator that another coordinator cannot reach.
   *
   * @param json the object as the node sent it
   */
  public record BrokenLink(JsonMap json) implements View {

    /** The node id of the coordinator that connects. */
    public String from() {
      return json.text("from");
    }

    /** The node id of the coordinator that has the port. */
    public String to() {
      return json.text("to");
    }

    /** What the port is for: {@code grpc} or {@code raft}. */
    public String protocol() {
      return json.text("protocol");
    }

    /** The host and the port; empty if they are unknown. */
    public String address() {
      return json.text("address");
    }

    /** The number of the port; 0 if it is unknown. */
    public long port() {
      return json.number("port");
    }
  }
}
