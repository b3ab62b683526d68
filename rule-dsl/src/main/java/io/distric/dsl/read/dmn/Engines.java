package io.distric.dsl.read.dmn;

import io.distric.dsl.feel.DmnEngine;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the engine that a DMN file names. */
final class Engines {
  private static final List<String> OF_DROOLS =
      List.of("drools.org", "kiegroup", "//kie.org", "kie.apache.org");

  private Engines() {}

  /** Editors write their namespace, or their name as the exporter, into the root element. */
  static DmnEngine of(XmlElement root) {
    String marks =
        root.attributes().entrySet().stream()
            .filter(it -> it.getKey().matches("xmlns.*|namespace|exporter"))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(" "))
            .toLowerCase(Locale.ROOT);
    if (marks.contains("camunda")) {
      return root.attribute(XmlElement.EXECUTION_PLATFORM).equals("Camunda Cloud")
          ? DmnEngine.CAMUNDA_8
          : DmnEngine.CAMUNDA_7;
    }
    if (marks.contains("flowable")) {
      return DmnEngine.FLOWABLE;
    }
    return OF_DROOLS.stream().anyMatch(marks::contains) ? DmnEngine.DROOLS : DmnEngine.STANDARD;
  }
}
