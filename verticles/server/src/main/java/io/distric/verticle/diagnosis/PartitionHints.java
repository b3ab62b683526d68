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
    List<Finding> hints = new ArrayList<>(ofKeys(report));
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

  /** Finds messages that lack a partition key. Needs only the metrics of the report. */
  static List<Finding> unkeyed(Report report) {
    long unkeyed = report.metrics().sum("distric_unkeyed_messages_total");
    if (unkeyed == 0) {
      return List.of();
    }
    return List.of(
        new Finding(
            report.metrics().sum("distric_unkeyed_searches") > 0,
            ("%s%s has got %d messages without a partition key that start or signal by a business"
                    + " key, so signals can miss their instance, and a key can run twice")
                .formatted(place(report), report.name(), unkeyed),
            "send the business key as header Message-Key, or in a partition field if "
                + report.command("cluster status")
                + " names some; see docs/operate/partitions.md"));
  }

  private static String place(Report report) {
    return report.isOfDefault() ? "" : "namespace '%s': ".formatted(report.namespace());
  }

  private static List<Finding> ofKeys(Report report) {
    List<Finding> found = new ArrayList<>(unkeyed(report));
    JsonArray stored = report.cluster().getJsonArray("partition_by", new JsonArray());
    if (report.metrics().sum("distric_partition_by_ignored") > 0) {
      found.add(
          new Finding(
              true,
              "%scoordinate.partitionBy of %s has no effect, because the data was created with %s"
                  .formatted(
                      place(report),
                      report.name(),
                      stored.isEmpty() ? "no fields" : stored.encode()),
              "the list cannot be changed; remove the setting, and for other fields use 'distric"
                  + " namespace create NAME --partition-by FIELDS'"));
    }
    return found.stream().map(report::withTopic).toList();
  }
}
