package io.distric.verticle.diagnosis;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds nodes that run different versions or commits, and workers that are too old. */
public final class ReleaseFindings {

  /** All previews report this version. */
  private static final String PREVIEW = "2.0.0-SNAPSHOT";

  private static final String PYTHON_PREVIEW = "2.0.0.dev0";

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
    byVersion.forEach((version, ids) -> releases.add(describe(version, ids)));
    return Optional.of(
        new Finding(
            false,
            "the nodes run different releases: " + String.join("; ", releases),
            "upgrade the older ones, see docs/operate/upgrade.md"));
  }

  /** Names the workers whose version does not send {@code Released.progress}. */
  public static Optional<Finding> ofOldWorkers(List<JsonObject> nodes) {
    List<String> ids =
        nodes.stream()
            .filter(ReleaseFindings::isWorkerOfPreview)
            .map(node -> node.getString("node_id"))
            .toList();
    if (ids.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            false,
            "these workers run a preview of 2.0.0: "
                + names(ids)
                + ". They do not report whether a task that they hand back has begun, so a task"
                + " that never ran can be undone",
            "upgrade these workers or their library, see"
                + " docs/reference/upgrades.md#stopped-workers-and-commands"));
  }

  private static boolean isWorkerOfPreview(JsonObject node) {
    String version = node.getString("version");
    return "worker".equals(node.getString("node_type"))
        && "active".equals(node.getString("status"))
        && (PREVIEW.equals(version) || PYTHON_PREVIEW.equals(version));
  }

  /** Applications choose the versions of their libraries, which have no address and no commit. */
  private static boolean canBeLibrary(JsonObject node, String version) {
    return "".equals(node.getString("address")) && !hasCommit(version) && !version.equals(PREVIEW);
  }

  /** A build without git agrees with each commit of its version. */
  private static boolean differ(Set<String> versions) {
    return versions.stream().filter(ReleaseFindings::hasCommit).count() > 1
        || versions.stream().map(version -> version.split("\\+", 2)[0]).distinct().count() > 1;
  }

  private static boolean hasCommit(String version) {
    return version.contains("+");
  }

  private static String describe(String version, List<String> ids) {
    return version + (version.equals(PREVIEW) ? " (a preview)" : "") + " on " + names(ids);
  }

  private static String names(List<String> ids) {
    String names = String.join(", ", ids.stream().limit(NAMES_MAX).toList());
    String more = ids.size() > NAMES_MAX ? " and " + (ids.size() - NAMES_MAX) + " more" : "";
    return names + more;
  }
}
