package io.distric.verticle.diagnosis;

import io.distric.packages.PackageFault;
import io.distric.packages.PackageFaults;
import io.distric.telemetry.Health;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the optional packages that cannot load their classes. Their health checks stay up. */
public final class PackageFindings {

  private static final String WHAT = "what";
  private static final String ADVICE = "advice";

  private PackageFindings() {}

  /** Returns the health checks of the broken packages of this process. */
  public static Map<String, Health.Result> checks() {
    Map<String, Health.Result> checks = new TreeMap<>();
    PackageFaults.checks().forEach((name, fault) -> checks.put(name, check(fault)));
    return checks;
  }

  static Health.Result check(PackageFault fault) {
    return new Health.Result(
        true, fault.toString(), Map.of(WHAT, fault.what(), ADVICE, fault.advice()));
  }

  static List<Finding> of(Diagnosis.Report report) {
    return report.health().getJsonArray("checks", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(check -> check.getString("name", "").startsWith(PackageFault.CHECK_PREFIX))
        .map(check -> check.getJsonObject("parts"))
        .map(parts -> new PackageFault(parts.getString(WHAT), parts.getString(ADVICE)))
        .map(
            fault -> new Finding(true, "on " + report.name() + ", " + fault.what(), fault.advice()))
        .toList();
  }
}
