package io.distric.verticle.diagnosis;

import io.distric.packages.PackageFault;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Names the optional packages that cannot load their classes. Their health checks stay up. */
final class PackageFindings {

  private PackageFindings() {}

  static List<Finding> of(Diagnosis.Report report) {
    return report.health().getJsonArray("checks", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(check -> check.getString("name", "").startsWith(PackageFault.CHECK_PREFIX))
        .flatMap(check -> PackageFault.parse(check.getString("detail", "")).stream())
        .map(
            fault -> new Finding(true, "on " + report.name() + ", " + fault.what(), fault.advice()))
        .toList();
  }
}
