package io.distric.verticle.diagnosis;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Finds the reasons for which coordinators cannot give tasks to workers that run. */
final class TaskDelivery {

  private TaskDelivery() {}

  static List<Finding> findings(Diagnosis.Report report) {
    JsonObject cluster = report.cluster();
    List<Finding> findings = new ArrayList<>();
    if (cluster.getBoolean("held", false)) {
      findings.add(
          new Finding(
              true,
              "the %s was restored with --hold, so that it starts nothing and takes no messages"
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

  private static boolean leadsPartition(JsonObject cluster, String coordinator) {
    return cluster.getJsonArray("groups", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(group -> coordinator.equals(group.getString("leader")))
        .anyMatch(group -> group.getString("id").startsWith("tasks-"));
  }
}
