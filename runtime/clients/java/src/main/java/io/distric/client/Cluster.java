package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.ClusterStatus;
import io.distric.client.model.Endpoint;
import io.distric.client.model.Health;
import io.distric.client.model.MemberList;
import io.distric.client.model.OpenPoint;
import io.distric.client.model.SourceList;
import io.distric.client.model.View;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shows and changes the coordinators. The answers describe the view of the coordinator that gets
 * the request; {@link Client#at} selects it.
 */
public final class Cluster {

  private final Transport transport;

  Cluster(Transport transport) {
    this.transport = transport;
  }

  /** Reads the state of the replicated logs. */
  public ClusterStatus status() {
    return call(Request.get("/cluster/status"));
  }

  /** Lists the coordinators and workers. */
  public MemberList members() {
    return transport.call(Request.get("/cluster/nodes"), MemberList::new);
  }

  /** Lets a coordinator join that {@code cluster.coordinators} does not list. */
  public ClusterStatus add(String nodeId) {
    return call(Request.post("/cluster/nodes/{}/add", nodeId));
  }

  /** Removes a coordinator from all replicated logs. */
  public ClusterStatus remove(String nodeId) {
    return call(Request.post("/cluster/nodes/{}/remove", nodeId));
  }

  /**
   * Removes a stopped coordinator, although it can have the last copy of some namespaces.
   *
   * @param confirmed names of these namespaces
   */
  public ClusterStatus remove(String nodeId, List<String> confirmed) {
    return call(confirm(Request.post("/cluster/nodes/{}/remove", nodeId), confirmed));
  }

  /** Makes a coordinator the leader of all replicated logs. */
  public ClusterStatus transferLeader(String nodeId) {
    return call(Request.post("/cluster/nodes/{}/transfer-leader", nodeId));
  }

  /** Prepares a coordinator for a stop: others lead instead of it, and it gets no new tasks. */
  public ClusterStatus drain(String nodeId) {
    return call(Request.post("/cluster/nodes/{}/drain", nodeId));
  }

  /**
   * Prepares a coordinator for a stop, although some namespaces have no majority without it.
   *
   * @param confirmed names of these namespaces
   */
  public ClusterStatus drain(String nodeId, List<String> confirmed) {
    return call(confirm(Request.post("/cluster/nodes/{}/drain", nodeId), confirmed));
  }

  private static Request confirm(Request request, List<String> names) {
    return names.isEmpty() ? request : request.query("confirm", String.join(",", names));
  }

  /** Turns on the features of a new release. Older releases cannot open the data after that. */
  public ClusterStatus finishUpgrade() {
    return call(Request.post("/cluster/finish-upgrade"));
  }

  /**
   * Does the same without the catalogs. One that has entries to correct or accept keeps its
   * behaviour until {@link Catalog#upgrade}.
   */
  public ClusterStatus raiseEngineLevel() {
    return call(Request.post("/cluster/finish-upgrade").query("keep_catalogs", true));
  }

  /** Lets a cluster start its work that was restored from a backup. */
  public ClusterStatus release() {
    return call(Request.post("/cluster/release"));
  }

  /**
   * How far the time of workflows is behind the wall clock.
   *
   * @param json the object as the node sent it
   */
  public record EngineTime(JsonMap json) implements View {

    /** The wall clock of the coordinator. */
    public Instant time() {
      return json.time("time");
    }

    /** Describes the lag; empty if timers do not wait. */
    public Optional<String> notice() {
      return json.findText("notice");
    }

    /** Says how to end the lag. */
    public Optional<String> advice() {
      return json.findText("advice");
    }
  }

  /** Reads whether timers wait, as they do after a long stop. */
  public EngineTime clock() {
    return transport.call(Request.get("/clock"), EngineTime::new);
  }

  /**
   * Does the same, and counts the timers and data that would expire in the field {@code expiring}.
   */
  public EngineTime previewClock() {
    return transport.call(Request.get("/clock/preview"), EngineTime::new);
  }

  /**
   * Lets the time of workflows jump to the wall clock. This cannot be undone.
   *
   * @param time the current time; at most 15 minutes old
   * @param force does not wait for running tasks, which can then time out
   */
  public EngineTime confirmClock(Instant time, boolean force) {
    return transport.call(
        Request.post("/clock/confirm").query("time", time.toString()).query("force", force),
        EngineTime::new);
  }

  /**
   * Lets the journal delete the ended instances that the history database lacks at the moment, so
   * that workflows start again.
   *
   * @param acceptLoss without it, the node refuses
   * @return the position of the change in the log
   */
  public String giveUpHistory(boolean acceptLoss) {
    return transport.call(
        Request.post("/history/give-up").query("accept_loss", acceptLoss),
        json -> json.text("position"));
  }

  /**
   * A replicated log of which a coordinator has lost a part.
   *
   * @param json the object as the node sent it
   */
  public record LogLoss(JsonMap json) implements View {

    /** Name of the log. Outside {@code default}, it begins with the id of the namespace. */
    public String log() {
      return json.text("log");
    }

    /** Whether the log heals by itself. */
    public boolean heals() {
      return json.flag("heals");
    }

    /** The coordinator with the most complete copy. */
    public String keeper() {
      return json.text("keeper");
    }

    /** The last entry of that copy. */
    public long lastIndex() {
      return json.number("last_index");
    }

    /** The last entry that the log is known to have had. */
    public long requiredIndex() {
      return json.number("required_index");
    }

    /** The members that do not answer. */
    public List<String> absent() {
      return json.texts("absent");
    }
  }

  /** Lists the replicated logs that have a damaged copy. */
  public List<LogLoss> losses() {
    return transport.list(Request.get("/cluster/losses"), "logs", LogLoss::new);
  }

  /**
   * Lets each log that cannot heal continue with its most complete copy. This cannot be undone.
   *
   * @param lost the coordinators that never return with their data; all others must answer
   */
  public List<LogLoss> acceptLosses(List<String> lost) {
    return transport.list(
        Request.post("/cluster/losses/accept").json(Map.of("lost", lost)), "logs", LogLoss::new);
  }

  private ClusterStatus call(Request request) {
    return transport.call(request, ClusterStatus::new);
  }

  /** Lists the endpoints, and whether the coordinator has their secrets. */
  public List<Endpoint> endpoints() {
    return transport.list(Request.get("/endpoints"), "endpoints", Endpoint::new);
  }

  /** Lists the points of the checklist for production that the coordinator does not meet. */
  public List<OpenPoint> checklist() {
    return transport.list(Request.get("/cluster/checklist"), "findings", OpenPoint::new);
  }

  /** Lists the problems and hints that the coordinator finds in the answers of all coordinators. */
  public List<OpenPoint> findings() {
    return transport.list(Request.get("/cluster/findings"), "findings", OpenPoint::new);
  }

  /** Lists the brokers from which the coordinator reads messages. */
  public SourceList sources() {
    return transport.call(Request.get("/sources"), SourceList::new);
  }

  /**
   * Skips the damaged batch of records at which a Kafka partition stands.
   *
   * @param partition such as {@code kafka/orders/3}
   */
  public void skipRecords(String partition, long offset) {
    Request request = Request.post("/sources/partitions/{}/skip", partition);
    transport.call(request.query("offset", offset), json -> json);
  }

  /**
   * Requests a backup of the cluster as a ZIP file, without a time-out. The caller closes it.
   *
   * @param withHistory whether it includes the events and the ended instances
   */
  public InputStream backup(boolean withHistory) {
    return transport.download(Request.get("/backup").query("history", withHistory));
  }

  /**
   * Does the same as {@link #backup}, but leaves out the namespaces that cannot be saved. {@code
   * distric backup verify} names them.
   */
  public InputStream backupSkippingBroken(boolean withHistory) {
    return transport.download(
        Request.get("/backup").query("history", withHistory).query("skip_broken", true));
  }

  /** Asks once whether the coordinator takes messages. */
  public Health readiness() {
    return transport.probe(new Request("GET", "/health/ready"), Cluster::health);
  }

  /** Asks once whether the process of the coordinator works. */
  public Health liveness() {
    return transport.probe(new Request("GET", "/health/live"), Cluster::health);
  }

  private static Health health(String text) {
    JsonMap json = Json.parseObject(text);
    if (json.findText("status").isEmpty()) {
      throw new IllegalArgumentException("the answer has no status");
    }
    return new Health(json);
  }

  /** Reads the metrics of the coordinator, in the text format of Prometheus. */
  public String metrics() {
    return transport.read(new Request("GET", "/metrics"), text -> text);
  }
}
