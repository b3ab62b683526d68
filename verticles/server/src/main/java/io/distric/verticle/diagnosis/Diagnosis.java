package io.distric.verticle.diagnosis;

import io.distric.access.NamespaceInfo;
import io.distric.cause.FindingTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds problems of a cluster in the reports of its coordinators. */
public final class Diagnosis {

  /** Without a majority, no member can be removed. */
  private static final String RECOVER =
      "If the majority is gone for good, see 'distric cluster recover' in docs/operate/recovery.md";

  private final List<Finding> findings = new ArrayList<>();

  /**
   * Report of a coordinator.
   *
   * @param name its URL or its id, for the findings
   * @param health response of {@code /health/ready}
   * @param cluster status of the cluster
   * @param nodes the members that it knows
   * @param workers the workers that are connected to it
   * @param metrics response of {@code /metrics}
   * @param namespace the namespace that the report describes
   */
  public record Report(
      String name,
      JsonObject health,
      JsonObject cluster,
      JsonArray nodes,
      JsonArray workers,
      Metrics metrics,
      String namespace) {

    /** Creates a report about the namespace {@code default}. */
    public Report(
        String name,
        JsonObject health,
        JsonObject cluster,
        JsonArray nodes,
        JsonArray workers,
        Metrics metrics) {
      this(name, health, cluster, nodes, workers, metrics, NamespaceInfo.DEFAULT);
    }

    boolean isOfDefault() {
      return namespace.equals(NamespaceInfo.DEFAULT);
    }

    /** Returns a report that has only the metrics of another namespace. */
    Report metricsOf(String other) {
      return new Report(
          name,
          new JsonObject(),
          new JsonObject(),
          new JsonArray(),
          new JsonArray(),
          metrics.ofNamespace(other),
          other);
    }

    /** Quotes a command for the namespace. */
    String command(String words) {
      return "'distric %s%s'".formatted(words, isOfDefault() ? "" : " --namespace " + namespace);
    }

    /** Names what an operator can raise to get a higher memory limit. */
    String toRaise(String limit) {
      return isOfDefault()
          ? limit + " or the heap on all coordinators"
          : "the share with 'distric namespace limit %s --memory PERCENT'".formatted(namespace);
    }

    private boolean hasMajority() {
      return new JsonArray().equals(cluster.getJsonArray("not_voting"))
          || cluster.getInteger("survives_failures", 0) >= 0;
    }

    /** Returns the advice if a namespace other than {@code default} has no majority. */
    Optional<String> recovery() {
      return isOfDefault() || hasMajority()
          ? Optional.empty()
          : Optional.of(
              ("the namespace has no majority. Start its stopped coordinators. If half of all or"
                   + " more have lost their data, an admin of the cluster runs 'distric namespace"
                   + " recover %s'")
                  .formatted(namespace));
    }

    /** Adds the topic to a finding that names the namespace of this report. */
    Finding withTopic(Finding finding) {
      return isOfDefault() ? finding : finding.about(FindingTopic.NAMESPACE);
    }
  }

  private Diagnosis() {}

  /**
   * Returns the findings, problems before hints.
   *
   * @param reports reports of the coordinators that answered; at least one
   */
  static List<Finding> of(List<Report> reports) {
    Diagnosis diagnosis = new Diagnosis();
    ClusterIdFindings.of(reports).ifPresent(diagnosis.findings::add);
    reports.forEach(diagnosis::checkHealth);
    reports.forEach(report -> diagnosis.findings.addAll(CatalogFindings.of(report)));
    Report first = reports.getFirst();
    diagnosis.checkLogs(first);
    diagnosis.checkUpgrade(first.cluster().getJsonObject("engine_level", new JsonObject()));
    diagnosis.checkMembers(first);
    diagnosis.checkVotes(first);
    diagnosis.checkDrained(first);
    diagnosis.checkWorkers(reports);
    diagnosis.findings.addAll(TaskDelivery.missingLabels(reports));
    diagnosis.checkStuckWorkers(reports);
    reports.forEach(report -> diagnosis.findings.addAll(TaskDelivery.findings(report)));
    diagnosis.findings.addAll(OverloadFindings.of(reports));
    diagnosis.findings.addAll(AcceptedWorkFindings.of(reports));
    diagnosis.checkInstances(reports);
    diagnosis.findings.addAll(NamespaceFindings.of(reports));
    diagnosis.findings.addAll(StoredExcess.findings(reports));
    reports.forEach(report -> diagnosis.findings.addAll(RetentionFindings.of(report)));
    reports.forEach(report -> KeyFindings.of(report).ifPresent(diagnosis.findings::add));
    diagnosis.findings.addAll(CertificateFindings.of(reports, InstantSource.system().instant()));
    reports.forEach(diagnosis::checkNode);
    return diagnosis.findings.stream()
        .sorted(Comparator.comparing(finding -> !finding.problem()))
        .distinct()
        .toList();
  }

  private void addProblem(String what, String advice) {
    findings.add(new Finding(true, what, advice));
  }

  private void addHint(String what, String advice) {
    findings.add(new Finding(false, what, advice));
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }

  private void checkHealth(Report report) {
    objects(report.health().getJsonArray("checks", new JsonArray()))
        .filter(check -> !"up".equals(check.getString("status")))
        .filter(check -> !CatalogFindings.isFolderCheck(check))
        .forEach(
            check ->
                addProblem(
                    "%s takes no messages: %s: %s"
                        .formatted(
                            report.name(), check.getString("name"), check.getString("detail")),
                    report
                        .recovery()
                        .orElse(
                            "see 'Recovery from faults' in docs/reference/nodes.md, and the log"
                                + " of the node")));
  }

  private void checkLogs(Report report) {
    JsonObject cluster = report.cluster();
    List<String> leaderless = new ArrayList<>();
    Set<String> members = new TreeSet<>();
    for (JsonObject group : objects(cluster.getJsonArray("groups", new JsonArray())).toList()) {
      if (group.getString("leader") == null) {
        leaderless.add(group.getString("id"));
      }
      group.getJsonArray("members", new JsonArray()).forEach(m -> members.add(m.toString()));
    }
    if (!leaderless.isEmpty()) {
      addProblem(
          "replicated logs without a leader: " + String.join(", ", leaderless),
          "a majority of the coordinators %s must run and reach each other; start the missing"
                  .formatted(members)
              + " ones, or repair their links"
              + (report.isOfDefault()
                  ? ""
                  : ". If they have lost their data, an admin of the cluster runs 'distric"
                      + " namespace recover %s'".formatted(report.namespace())));
    }
    if (members.size() > 1 && members.size() % 2 == 0 && report.recovery().isEmpty()) {
      addHint(
          "%s has %d coordinators, but tolerates no more failures than with %d"
              .formatted(
                  report.isOfDefault() ? "the cluster" : "the namespace",
                  members.size(),
                  members.size() - 1),
          report.isOfDefault()
              ? "use 3 or 5: distric cluster add, or distric cluster remove"
              : "use 3 or 5: an admin of the cluster runs 'distric namespace place %s'"
                  .formatted(report.namespace()));
    }
  }

  /** Finds members that are missing in the majority, but are not listed as failed nodes. */
  private void checkVotes(Report report) {
    Set<Object> silent = new TreeSet<>();
    report.cluster().getJsonArray("not_voting", new JsonArray()).forEach(silent::add);
    objects(report.nodes())
        .filter(node -> !"active".equals(node.getString("status")))
        // Without gossip, a coordinator that also runs tasks is listed as a worker.
        .filter(node -> !"worker".equals(node.getString("node_type")))
        .forEach(node -> silent.remove(node.getString("node_id")));
    if (!silent.isEmpty()) {
      addProblem(
          "the coordinators %s do not answer or cannot vote, so that %s %s"
              .formatted(
                  silent,
                  report.isOfDefault() ? "the cluster" : "the namespace",
                  NamespaceFindings.survives(report.cluster().getInteger("survives_failures"))),
          report.isOfDefault()
              ? "start them, or see their logs. "
                  + (report.hasMajority()
                      ? "Run 'distric cluster remove' for those that are gone for good"
                      : RECOVER)
              : report
                  .recovery()
                  .orElse(
                      "start them, or see their logs. To replace them, an admin of the cluster runs 'distric namespace place %s'"
                          .formatted(report.namespace())));
    }
  }

  private void checkDrained(Report report) {
    for (Object node : report.cluster().getJsonArray("drained", new JsonArray())) {
      addHint(
          "coordinator %s is drained or cannot write, so that it leads no log".formatted(node),
          "a restart ends a drain; otherwise check its disk");
    }
  }

  private void checkUpgrade(JsonObject level) {
    Integer used = level.getInteger("used", 0);
    if (used != 0 && !used.equals(level.getInteger("newest", 0))) {
      addHint(
          "an upgrade is not finished, so that new features have no effect",
          "when all coordinators run the new release, run 'distric cluster finish-upgrade' with"
              + " --dry-run, and then without it");
    }
  }

  private void checkMembers(Report report) {
    for (JsonObject node : objects(report.nodes()).toList()) {
      String id = node.getString("node_id");
      if (!"active".equals(node.getString("status"))) {
        addInactive(report, node);
      }
      if (node.getString("paused") != null) {
        addHint(
            "worker %s is paused, because %s".formatted(id, node.getString("paused")),
            "correct the cause of these failures; the pause ends by itself");
      }
    }
    ReleaseFindings.of(objects(report.nodes()).toList()).ifPresent(findings::add);
  }

  private void addInactive(Report report, JsonObject node) {
    String id = node.getString("node_id");
    String type = node.getString("node_type");
    String what =
        "%s %s is %s, last seen at %s"
            .formatted(type, id, node.getString("status"), node.getString("last_seen"));
    if ("worker".equals(type) && "suspected".equals(node.getString("status"))) {
      addHint(what, "check its process, its machine and the network to it");
    } else if ("worker".equals(type)) {
      addHint(
          what,
          "other workers run its tasks; restart this worker if they are not enough. It stays in"
              + " the list of nodes for gossip.failedRetention");
    } else if ("observer".equals(type)) {
      addHint(
          what,
          "run 'distric gossip' again if you need it. It stays in the list of nodes for"
              + " gossip.failedRetention");
    } else if (NamespaceFindings.isOutside(report, id)) {
      addHint(
          what,
          report.isOfDefault()
              ? "it is no member of the cluster, and stays in the list of nodes for"
                  + " gossip.failedRetention. With an empty data folder, its machine can join"
              : "it is no member of this namespace; 'distric doctor' for the namespace default"
                  + " says what to do");
    } else if (report.isOfDefault() && !report.hasMajority()) {
      addProblem(what, "start it again. " + RECOVER);
    } else {
      addProblem(
          what,
          "start it again, or run 'distric cluster remove %s' if it is gone for good"
              .formatted(id));
    }
  }

  /** Finds tasks whose type no worker offers. Each coordinator knows all workers. */
  private void checkWorkers(List<Report> reports) {
    Set<String> offered = new TreeSet<>();
    for (JsonObject worker : reports.stream().flatMap(it -> objects(it.workers())).toList()) {
      JsonArray types = worker.getJsonArray("task_types", new JsonArray());
      if (types.isEmpty() && !worker.getBoolean("agent", false)) {
        // A worker without a list runs all types.
        return;
      }
      types.forEach(type -> offered.add(type.toString()));
    }
    Map<String, Long> waiting = new TreeMap<>();
    AcceptedWorkFindings.demandForWorkers(reports)
        .forEach(
            (labels, count) -> waiting.merge(labels.getOrDefault("type", ""), count, Long::sum));
    waiting.keySet().removeAll(offered);
    waiting.forEach(
        (type, count) ->
            addProblem(
                "%d tasks of type %s wait, but no worker offers this type".formatted(count, type),
                "start a worker that has the plugin or command for this type; 'distric worker list'"
                    + " shows the connected workers, and the log of each says which files it does"
                    + " not offer"));
  }

  /** Finds workers whose tasks ignore their cancellation. Each coordinator hears each worker. */
  private void checkStuckWorkers(List<Report> reports) {
    Map<String, Long> stuck = new TreeMap<>();
    reports.stream()
        .flatMap(report -> objects(report.workers()))
        .filter(worker -> worker.getLong("stuck", 0L) > 0)
        .forEach(it -> stuck.merge(it.getString("worker"), it.getLong("stuck"), Math::max));
    stuck.forEach(
        (worker, count) ->
            addProblem(
                "%d tasks on worker '%s' still run after their cancellation or time limit, and occupy its slots"
                    .formatted(count, worker),
                "restart the worker, and give the calls of these tasks a time-out; its log names"
                    + " the tasks"));
  }

  private void checkInstances(List<Report> reports) {
    findings.addAll(DeadLetterFindings.of(reports));
    findings.addAll(HistoryFindings.of(reports));
  }

  /**
   * Returns a metric that each partition has, by its labels. All coordinators report the same
   * figures, so each partition counts once.
   */
  static Map<Map<String, String>, Long> partitionFigures(List<Report> reports, String metric) {
    Map<Map<String, String>, Long> figures = new HashMap<>();
    reports.stream()
        .flatMap(report -> report.metrics().positive(metric))
        .forEach(sample -> figures.merge(sample.labels(), Math.round(sample.value()), Math::max));
    return figures;
  }

  /** Says what to do about a limit, see the label of {@code distric_messages_shed_total}. */
  private static String shedAdvice(Report report, String limit) {
    return switch (limit) {
      case "ingest.ratePerSecond", "scope.rate" ->
          "a client sends too fast; it must wait for the time in the response header Retry-After";
      case "namespace.rate" ->
          "the clients of the namespace send too fast; raise its rate with 'distric namespace"
              + " limit'";
      case "ingest.priorities" ->
          "clients with a low priority are refused first; increase their priority, or add"
              + " coordinators";
      case "ingest.queueAgeMax" ->
          "the node gets more messages than it can process, and a refused batch can count as one;"
              + " its log names the clients, see docs/operate/overload.md";
      case "coordinate.deadLetterBytesMax" ->
          "retry or discard failed instances, see %s, or raise the limit that the refusal names"
              .formatted(report.command("dead-letter list"));
      case "coordinate.partitions" ->
          "starts with 'once' need a leader in each partition; see 'distric cluster status'";
      case "journal.retentionBytes" ->
          "the history database was far behind; see docs/operate/history.md";
      case "replica.freeSpaceMin" -> "free space on the disk of the node, or use a larger disk";
      default -> "increase the limit if the node has memory left, or add coordinators";
    };
  }

  private void checkNode(Report report) {
    Metrics metrics = report.metrics();
    boolean unwritable = metrics.sum("distric_instances_disk_failing") > 0;
    String freeDisk =
        "free space on the disk of the folder instances/, or repair it; the log of the node has the"
            + " path and the error";
    if (unwritable) {
      addProblem(
          report.name() + " cannot write waiting instances to disk, so that they fill its memory",
          freeDisk);
    }
    if (metrics.sum("distric_instances_room_full") > 0) {
      addHint(
          "loops and child workflows on " + report.name() + " wait for room",
          "cancel open instances, or raise coordinate.openBytesMax or the memory of the namespace");
    }
    for (Metrics.Sample sample : metrics.positive("distric_messages_shed_total").toList()) {
      String limit = sample.labels().getOrDefault("limit", "");
      addHint(
          "%s has refused %.0f messages since its start because of the limit %s"
              .formatted(report.name(), sample.value(), limit),
          unwritable && limit.equals("coordinate.openBytesMax")
              ? freeDisk
              : shedAdvice(report, limit));
    }
    for (Metrics.Sample sample : metrics.positive("distric_source_failing").toList()) {
      addProblem(
          "%s cannot read all messages from the source %s"
              .formatted(report.name(), sample.labels().get("source")),
          "'distric source list' says what to correct");
    }
    if (metrics.sum("distric_source_dropped_total") > 0) {
      addHint(
          report.name() + " has dropped MQTT messages with QoS 0",
          "publish with QoS 1, so that the broker keeps messages until the node has stored them");
    }
    if (metrics.sum("distric_source_refused_total") > 0) {
      addHint(
          report.name() + " has refused records of a source, such as Kafka or MQTT",
          "'distric source refused' lists them with the reason");
    }
    if (metrics.sum("distric_log_dropped_total") > 0) {
      addHint(
          report.name() + " has dropped lines of its log output",
          "the program or disk that receives the log is too slow; use a faster one, or set"
              + " telemetry.logLevel to warn");
    }
  }
}
