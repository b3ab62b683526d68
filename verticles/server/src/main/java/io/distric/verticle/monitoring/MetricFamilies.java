package io.distric.verticle.monitoring;

import static io.distric.verticle.diagnosis.Metrics.lines;

import io.distric.telemetry.Metrics;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Joins texts in the format of Prometheus or OpenMetrics. Both formats demand that all series of a
 * metric follow its only description. Confined to one thread.
 */
final class MetricFamilies {

  private static final String END = "# EOF";

  private final Map<String, StringBuilder> families = new LinkedHashMap<>();
  private boolean hasEnd;

  /**
   * Adds a text.
   *
   * @param namespace value of a further label for its series; empty: they stay as they are
   */
  void add(String text, String namespace) {
    String name = "";
    StringBuilder family = new StringBuilder();
    boolean isNew = false;
    for (String line : lines(text).toList()) {
      if (line.equals(END)) {
        hasEnd = true;
      } else if (line.startsWith("# ")) {
        String described = line.split(" ", 4)[2];
        if (!described.equals(name)) {
          name = described;
          isNew = !families.containsKey(name);
          family = families.computeIfAbsent(name, _ -> new StringBuilder());
        }
        if (isNew) {
          family.append(line).append('\n');
        }
      } else if (!line.isEmpty()) {
        family.append(namespace.isEmpty() ? line : labelled(line, namespace)).append('\n');
      }
    }
  }

  private static String labelled(String series, String namespace) {
    String label = "{" + Metrics.NAMESPACE + "=\"" + namespace + "\"";
    int space = series.indexOf(' ');
    int brace = series.indexOf('{');
    // A later brace begins an exemplar.
    return brace >= 0 && brace < space
        ? series.substring(0, brace) + label + "," + series.substring(brace + 1)
        : series.substring(0, space) + label + "}" + series.substring(space);
  }

  String text() {
    return String.join("", families.values()) + (hasEnd ? END + "\n" : "");
  }
}
