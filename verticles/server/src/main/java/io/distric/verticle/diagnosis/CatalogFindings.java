package io.distric.verticle.diagnosis;

import io.distric.catalog.CatalogService;
import io.distric.catalog.change.EarlierResult;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.folder.CatalogFolder;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds rules that a coordinator should have but does not use, and doubtful files that it uses. */
final class CatalogFindings {

  private static final String FOLDER_ADVICE =
      "correct this, and the node applies the folder by itself; 'distric check -f DIR'"
          + " shows the errors in rule files";

  private CatalogFindings() {}

  static List<Finding> of(Report report) {
    return Stream.of(ofFolder(report), ofItems(report), ofUpgrade(report))
        .flatMap(List::stream)
        .toList();
  }

  static List<Finding> ofUpgrade(Report report) {
    String name =
        report.isOfDefault()
            ? report.name()
            : "namespace '%s' on %s".formatted(report.namespace(), report.name());
    String names =
        check(report.health(), CatalogService.CHECK)
            .getJsonObject("parts", new JsonObject())
            .getString(UpgradeEntry.HEALTH_PART, "");
    String list = names.isEmpty() ? "" : ": " + names;
    long open = report.metrics().sum("distric_catalog_upgrade_items");
    if (open > 0) {
      // While an older coordinator runs, the upgrade cannot be finished in any case.
      JsonObject level = report.cluster().getJsonObject("engine_level", new JsonObject());
      return List.of(
          new Finding(
              level.getJsonArray("older", new JsonArray()).isEmpty(),
              "%s behaves like the older release, because items must be corrected or accepted for the upgrade (%d)%s"
                  .formatted(name, open, list),
              "see 'distric cluster finish-upgrade --dry-run', correct the files, and run 'distric"
                  + " cluster finish-upgrade -f DIR'"));
    }
    long mistakes = report.metrics().sum("distric_catalog_mistakes");
    return mistakes == 0
        ? List.of()
        : List.of(
            new Finding(
                false,
                "%s runs items that have mistakes (%d)%s".formatted(name, mistakes, list),
                "see 'distric cluster finish-upgrade --dry-run', and apply the corrected files"));
  }

  private static List<Finding> ofFolder(Report report) {
    List<Finding> findings = new ArrayList<>();
    Metrics metrics = report.metrics();
    JsonObject folder = check(report.health(), CatalogFolder.CHECK);
    String detail = folder.getString("detail", "");
    if (!folder.getString("status", "up").equals("up")) {
      findings.add(
          new Finding(
              true,
              "%s takes no messages, because it does not apply its watched folder: %s"
                  .formatted(report.name(), detail),
              FOLDER_ADVICE));
    } else if (metrics.sum("distric_catalog_folder_rejected") > 0) {
      findings.add(
          new Finding(
              true,
              "%s does not apply its watched folder: %s".formatted(report.name(), detail),
              FOLDER_ADVICE));
    } else if (metrics.sum("distric_catalog_folder_skipped") > 0) {
      findings.add(
          new Finding(
              true,
              "%s skips files of its watched folder: %s".formatted(report.name(), detail),
              "rename these files; their rules are not active"));
    } else if (metrics.sum("distric_catalog_awaited") > 0) {
      findings.add(
          new Finding(
              false,
              report.name() + " has no rules yet, and answers messages with status 503",
              "add rules with 'distric apply -f DIR', or with a watched folder"));
    }
    return findings;
  }

  private static List<Finding> ofItems(Report report) {
    List<Finding> findings = new ArrayList<>();
    Metrics metrics = report.metrics();
    JsonObject check = check(report.health(), CatalogService.CHECK);
    JsonObject parts = check.getJsonObject("parts", new JsonObject());
    String doubts = parts.getString(EarlierResult.STATE_PART, check.getString("detail", ""));
    if (metrics.sum("distric_catalog_wrong_results") > 0) {
      findings.add(
          new Finding(
              true,
              "%s uses models or DMN files that 'distric check' refuses, in catalog %s"
                  .formatted(report.name(), doubts),
              "correct these files, and apply them"));
    } else if (metrics.sum("distric_catalog_changed_results") > 0) {
      findings.add(
          new Finding(
              true,
              "%s uses DMN files whose results have changed, in catalog %s"
                  .formatted(report.name(), doubts),
              "correct or mark these decisions, and apply them"));
    }
    long earlier = metrics.sum("distric_catalog_earlier_results");
    if (earlier > 0) {
      findings.add(
          new Finding(
              false,
              "%s has items whose results would differ with today's meaning (%d):\n%s"
                  .formatted(report.name(), earlier, parts.getString(EarlierResult.ITEMS_PART, "")),
              EarlierResult.HINT));
    }
    return findings;
  }

  static boolean isFolderCheck(JsonObject check) {
    return CatalogFolder.CHECK.equals(check.getString("name"));
  }

  private static JsonObject check(JsonObject health, String name) {
    return health.getJsonArray("checks", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(check -> name.equals(check.getString("name")))
        .findFirst()
        .orElseGet(JsonObject::new);
  }
}
