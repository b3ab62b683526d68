package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adds the machine of each node that a finding names. */
final class HostNames {

  private static final int SHOWN_MAX = 10;
  private static final String HEADING = " (host of ";
  private static final Pattern SEPARATOR = Pattern.compile("[:.]?(?:[\\s,;'()\\[\\]]+|$)");
  private static final Pattern LETTER_AND_MORE = Pattern.compile("(?=.*\\p{L}).*[\\d_-].*");
  private static final Set<String> ROLES =
      Set.of("worker", "coordinator", "coordinators", "observer");

  /** Host names by node id, and by the URL of a report. */
  private final Map<String, String> hosts = new HashMap<>();

  HostNames(List<Report> reports) {
    for (Report report : reports) {
      report
          .cluster()
          .getJsonObject("host_names", new JsonObject())
          .forEach(entry -> hosts.put(entry.getKey(), entry.getValue().toString()));
      report.nodes().stream()
          .map(JsonObject.class::cast)
          .filter(node -> !node.getString("host_name", "").isEmpty())
          .forEach(node -> hosts.put(node.getString("node_id"), node.getString("host_name")));
      String own = hosts.get(report.cluster().getString("node_id", ""));
      if (own != null) {
        hosts.put(report.name(), own);
      }
    }
  }

  Finding addTo(Finding finding) {
    String names = describe(nodesIn(finding.what()));
    return names.isEmpty()
        ? finding
        : new Finding(
            finding.problem(),
            finding.what() + HEADING + names + ")",
            finding.advice(),
            finding.topic());
  }

  /** An id such as "a" or "2" is also a word or a number. It counts only after a role or an id. */
  private Set<String> nodesIn(String text) {
    Set<String> found = new LinkedHashSet<>();
    boolean expected = false;
    for (String word : SEPARATOR.split(text, -1)) {
      boolean isNode =
          hosts.containsKey(word) && (expected || LETTER_AND_MORE.matcher(word).matches());
      if (isNode) {
        found.add(word);
      }
      expected = isNode || ROLES.contains(word);
    }
    return found;
  }

  private String describe(Set<String> nodes) {
    return nodes.stream()
        // A name such as "n1" for the machine n1, or a URL with the host name, says enough.
        .filter(
            node -> !node.equals(hosts.get(node)) && !node.contains("//" + hosts.get(node) + ":"))
        .limit(SHOWN_MAX)
        .map(node -> node + ": " + hosts.get(node))
        .collect(Collectors.joining(", of "));
  }
}
