package io.distric.verticle.diagnosis;

import io.distric.cause.FindingTopic;
import io.distric.dsl.value.Times;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports timers that wait, because engine time is behind the wall clock. */
public final class ClockFindings {

  private static final int SECONDS_PER_MINUTE = 60;

  private ClockFindings() {}

  /** Returns a finding for each late namespace. Only leaders know this, so it needs all reports. */
  static List<Finding> of(List<Report> reports) {
    if (reports.isEmpty()) {
      return List.of();
    }
    Report first = reports.getFirst();
    List<Finding> findings = new ArrayList<>();
    find(first.namespace(), reports).ifPresent(findings::add);
    for (Object each : first.cluster().getJsonArray("namespaces", new JsonArray())) {
      String name = ((JsonObject) each).getString("name");
      find(name, reports.stream().map(it -> it.metricsOf(name)).toList()).ifPresent(findings::add);
    }
    return findings;
  }

  private static Optional<Finding> find(String namespace, List<Report> reports) {
    long behind = highest(reports, "distric_clock_behind_seconds");
    return behind == 0
        ? Optional.empty()
        : Optional.of(late(namespace, behind, highest(reports, "distric_clock_wait_seconds")));
  }

  private static long highest(List<Report> reports, String metric) {
    return reports.stream()
        .flatMap(it -> it.metrics().positive(metric))
        .mapToLong(it -> Math.round(it.value()))
        .max()
        .orElse(0);
  }

  /** Describes the wait of a namespace, and how to end it. */
  public static Finding late(String namespace, long behindSeconds, long waitSeconds) {
    boolean isDefault = namespace.equals("default");
    Duration behind = Duration.ofMinutes(Math.round((double) behindSeconds / SECONDS_PER_MINUTE));
    return new Finding(
        true,
        "%s%s: the time of workflows is %s behind the clock, and catches up %swhen no task runs"
            .formatted(
                "timers and schedules are late",
                isDefault ? "" : " in namespace '" + namespace + "'",
                Times.spell(behind),
                waitSeconds == 0
                    ? ""
                    : "in about %d min, ".formatted(Math.ceilDiv(waitSeconds, SECONDS_PER_MINUTE))),
        "if the clock is right, as after a long stop, run 'distric cluster confirm-clock%s'; otherwise correct it"
            .formatted(isDefault ? "" : " --namespace " + namespace),
        FindingTopic.LATE_TIMERS);
  }
}
