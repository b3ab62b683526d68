package io.distric.verticle.diagnosis;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds nodes that run different versions or commits. */
final class ReleaseFindings {

  private static final int NAMES_MAX = 3;

  private ReleaseFindings() {}

  static Optional<Finding> of(List<JsonObject> nodes) {
    Map<String, List<String>> byVersion = new TreeMap<>();
    for (JsonObject node : nodes) {
      String version = node.getString("version");
      if (version != null && !version.isEmpty() && !canBeLibrary(node, version)) {
        byVersion.computeIfAbsent(version, _ -> new ArrayList<>()).add(node.getString("node_id"));
      }
    }
    if (!differ(byVersion.keySet())) {
      return Optional.empty();
    }
    List<String> releases = new ArrayList<>();
    byVersion.forEach((version, ids) -> releases.add(version + " on " + names(ids)));
    return Optional.of(
        new Finding(
            false,
            "the nodes run different releases: " + String.join("; ", releases),
            "upgrade the older ones, see docs/operate/upgrade.md"));
  }

  /** Applications choose the versions of their libraries, which have no address and no commit. */
  private static boolean canBeLibrary(JsonObject node, String version) {
    return "".equals(node.getString("address")) && !hasCommit(version);
  }

  /** A build without git agrees with each commit of its version. */
  private static boolean differ(Set<String> versions) {
    return versions.stream().filter(ReleaseFindings::hasCommit).count() > 1
        || versions.stream().map(version -> version.split("\\+", 2)[0]).distinct().count() > 1;
  }

  private static boolean hasCommit(String version) {
    return version.contains("+");
  }

  private static String names(List<String> ids) {
    String names = String.join(", ", ids.stream().limit(NAMES_MAX).toList());
    String more = ids.size() > NAMES_MAX ? " and " + (ids.size() - NAMES_MAX) + " more" : "";
    return names + more;
  }
}
