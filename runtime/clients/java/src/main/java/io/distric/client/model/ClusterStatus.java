package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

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

  /**
   * The default idempotency keys of new instances: {@code message}, {@code instance}, or {@code
   * mixed} if the partitions differ.
   */
  public Optional<String> defaultKeys() {
    return json.findText("default_keys");
  }

  /** The fields that select the partition of a message without a key. */
  public List<String> partitionBy() {
    return json.texts("partition_by");
  }

  /** Whether the cluster was restored with a hold, and starts nothing. */
  public boolean isHeld() {
    return json.flag("held");
  }

  /** The number of further coordinators that can fail; -1: a log has no majority. */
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

    /** The protocol of the port: {@code grpc} or {@code raft}. */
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

  /** The preferred zones for leaders, the best first. */
  public List<String> leaderZones() {
    return json.texts("leader_zones");
  }

  /** The zones of the members that answer; empty if none of them has a zone. */
  public List<Zone> zones() {
    return json.objects("zones", Zone::new);
  }

  /**
   * The members of a namespace in one zone.
   *
   * @param json the object as the node sent it
   */
  public record Zone(JsonMap json) implements View {

    /** Empty for the members that report no zone. */
    public String name() {
      return json.text("name");
    }

    /** The node ids of the members that answer. */
    public List<String> coordinators() {
      return json.texts("coordinators");
    }

    /** The number of replicated logs that they lead. */
    public long leaders() {
      return json.number("leaders");
    }

    /** Whether each log has a majority without them. */
    public boolean survivesLoss() {
      return json.flag("survives_loss");
    }
  }

  /** The host names of the coordinators by node id, sorted; only those that are known. */
  public Map<String, String> hostNames() {
    Map<String, String> names = new TreeMap<>();
    json.findObject("host_names")
        .ifPresent(all -> all.keySet().forEach(id -> names.put(id, all.text(id))));
    return names;
  }

  /** The certificates that the coordinator has refused in the last ten minutes. */
  public List<RefusedCertificate> refusedCertificates() {
    return json.objects("refused_certificates", RefusedCertificate::new);
  }

  /**
   * A certificate that a coordinator has refused on a port for nodes.
   *
   * @param json the object as the node sent it
   */
  public record RefusedCertificate(JsonMap json) implements View {

    /** The address of the other side. */
    public String peer() {
      return json.text("peer");
    }

    /** {@code grpc} or {@code raft}. */
    public String port() {
      return json.text("port");
    }

    /** The names in the certificate, separated by commas. */
    public String name() {
      return json.text("name");
    }

    /** For example {@code expired} or {@code unknown_authority}. */
    public String reason() {
      return json.text("reason");
    }

    public Instant expiresAt() {
      return json.time("expires_at");
    }
  }
}
