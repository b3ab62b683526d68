package io.distric.verticle.diagnosis;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the reasons for which coordinators cannot give tasks to workers. */
final class TaskDelivery {

  private TaskDelivery() {}

  static List<Finding> findings(Diagnosis.Report report) {
    JsonObject cluster = report.cluster();
    List<Finding> findings = new ArrayList<>();
    if (cluster.getBoolean("held", false)) {
      findings.add(
          new Finding(
              true,
              "the %s was restored from a backup, so that it starts nothing and takes no messages"
                  .formatted(report.isOfDefault() ? "cluster" : "namespace"),
              report.isOfDefault()
                  ? "stop the old cluster for good, then run 'distric cluster release'"
                  : "run 'distric cluster release --namespace %s'".formatted(report.namespace())));
    }
    JsonObject missing = cluster.getJsonObject("missing_workers", new JsonObject());
    for (String coordinator : missing.fieldNames()) {
      boolean leads = leadsPartition(cluster, coordinator);
      findings.add(
          new Finding(
              leads,
              "workers %s are not connected to coordinator %s%s"
                  .formatted(
                      missing.getJsonArray(coordinator).getList(),
                      coordinator,
                      leads ? ", which leads a partition, so that they get none of its tasks" : ""),
              "check that they can reach its address in cluster.coordinators; workers of older"
                  + " releases or in other languages may need it in their own configuration"));
    }
    return findings;
  }

  /** Names the attempts that should have ended, and still count for limits. */
  static List<Finding> hangingAttempts(Diagnosis.Report report) {
    return report
        .metrics()
        .positive("distric_attempts_hanging")
        .map(Metrics.Sample::labels)
        .map(
            it ->
                new Finding(
                    true,
                    "attempt %s of task %s ('%s' in workflow %s) still runs on worker '%s' after its cancellation or time limit, and counts for all its limits"
                        .formatted(
                            it.get("attempt"),
                            it.get("task"),
                            it.get("step"),
                            it.get("workflow"),
                            it.get("worker")),
                    "restart the worker; or, if the attempt can do no harm, run "
                        + report.command("task release " + it.get("task"))))
        .toList();
  }

  /**
   * Finds tasks that require labels which no worker has. A worker that only some coordinators hear
   * has another finding, so all of them must miss the labels.
   */
  static List<Finding> missingLabels(List<Diagnosis.Report> reports) {
    List<Set<Map<String, String>>> missed =
        reports.stream()
            .map(
                it ->
                    tasksWithoutWorker(it).map(Metrics.Sample::labels).collect(Collectors.toSet()))
            .toList();
    return reports.stream()
        .limit(1)
        .flatMap(TaskDelivery::tasksWithoutWorker)
        .filter(tasks -> missed.stream().allMatch(each -> each.contains(tasks.labels())))
        .map(
            tasks ->
                new Finding(
                    true,
                    "%.0f tasks of type %s wait, but no active worker for this type has the labels of %s"
                        .formatted(
                            tasks.value(),
                            tasks.labels().get("type"),
                            tasks.labels().get("locality")),
                    "start such a worker, or check its host; %s lists the instances"
                        .formatted(reports.getFirst().command("instance list --needs-attention"))))
        .toList();
  }

  private static Stream<Metrics.Sample> tasksWithoutWorker(Diagnosis.Report report) {
    return report.metrics().positive("distric_tasks_labels_missing");
  }

  private static boolean leadsPartition(JsonObject cluster, String coordinator) {
    return cluster.getJsonArray("groups", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(group -> coordinator.equals(group.getString("leader")))
        .anyMatch(group -> group.getString("id").startsWith("tasks-"));
  }
}
