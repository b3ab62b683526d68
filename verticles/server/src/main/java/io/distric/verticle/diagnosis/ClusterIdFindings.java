package io.distric.verticle.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds coordinators that belong to different clusters, also if they cannot reach each other. */
final class ClusterIdFindings {

  static final String ADVICE =
      "both clusters can run the same workflows. Stop the one that you do not want, and start its"
          + " coordinators with empty data folders. Give a copy for a drill its own"
          + " cluster.coordinators. See docs/reference/successors.md";

  private ClusterIdFindings() {}

  static Optional<Finding> of(List<Diagnosis.Report> reports) {
    Map<String, List<String>> byId = new TreeMap<>();
    for (Diagnosis.Report report : reports) {
      String id = report.cluster().getString("cluster_id");
      if (id != null) {
        byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(report.name());
      }
    }
    List<String> clusters = new ArrayList<>();
    byId.forEach((id, names) -> clusters.add(id + " at " + String.join(" and ", names)));
    String what = "the coordinators have different cluster ids: " + String.join(", ", clusters);
    return byId.size() > 1 ? Optional.of(new Finding(true, what, ADVICE)) : Optional.empty();
  }
}
