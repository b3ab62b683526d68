package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds limits that have another effect than users expect, because there are several partitions.
 */
final class PartitionHints {

  private PartitionHints() {}

  /**
   * Returns the hints for a cluster.
   *
   * @param types the task types that have a limit
   */
  static List<Finding> of(Report report, List<String> types) {
    long partitions =
        report.cluster().getJsonArray("groups", new JsonArray()).stream()
            .map(group -> ((JsonObject) group).getString("id"))
            .filter(id -> id.startsWith("tasks-"))
            .count();
    if (partitions <= 1) {
      return List.of();
    }
    List<Finding> hints = new ArrayList<>();
    long rules = report.metrics().sum("distric_catalog_key_limits");
    if (rules > 0) {
      hints.add(
          new Finding(
              false,
              "%d rules limit the instances of a business key, but each of the %d partitions counts only its own"
                  .formatted(rules, partitions),
              "send all messages of a business key with the same header Message-Key"));
    }
    long keyed = report.metrics().sum("distric_catalog_concurrency_limits");
    if (keyed > 0) {
      hints.add(
          new Finding(
              false,
              "%d items of the catalog have the option concurrency, but each of the %d partitions counts only its own tasks"
                  .formatted(keyed, partitions),
              "send all messages of a key with the same header Message-Key"));
    }
    if (!types.isEmpty()) {
      hints.add(
          new Finding(
              false,
              "each of the %d partitions can use only its share of the limits for %s"
                  .formatted(partitions, String.join(", ", types)),
              "messages with the same Message-Key go to one partition, so that their tasks get"
                  + " only this share; see 'Partitions' in docs/reference/clusters.md"));
    }
    return hints;
  }
}
