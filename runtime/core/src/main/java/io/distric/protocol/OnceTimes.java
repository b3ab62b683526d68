package io.distric.protocol;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The times of {@code once} in the catalog, as values in the state of each partition. They apply to
 * the instances of versions without {@code once}.
 */
public final class OnceTimes {
  static final String PREFIX = "once/";

  private OnceTimes() {}

  static Map<String, byte[]> of(Model model) {
    Map<String, byte[]> values = new TreeMap<>();
    for (Workflow workflow : model.workflows()) {
      workflow
          .keyOptions()
          .once()
          .map(time -> time.toString().getBytes(StandardCharsets.UTF_8))
          .ifPresent(text -> values.put(PREFIX + workflow.id(), text));
    }
    return values;
  }

  /** Returns the time of a workflow; empty if its current version has no {@code once}. */
  public static Optional<Duration> find(Map<String, byte[]> values, String workflow) {
    return Optional.ofNullable(values.get(PREFIX + workflow))
        .map(text -> Duration.parse(new String(text, StandardCharsets.UTF_8)));
  }
}
