package io.distric.telemetry;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Thread-safe. Limits the workflows, reasons and connections that the counters and timers of one
 * registry name. The first ones keep their names until the process ends.
 */
public final class TagLimits implements MeterFilter {

  /** The value of a tag beyond its limit. */
  public static final String OTHER = "other";

  public static final int WORKFLOWS_MAX = 200;

  /** For all workflows together. */
  public static final int REASONS_MAX = 1000;

  public static final int CONNECTIONS_MAX = 200;

  private final Set<String> workflows = new HashSet<>();
  private final Set<String> reasons = new HashSet<>();
  private final Set<String> connections = new HashSet<>();

  @Override
  public Meter.Id map(Meter.Id id) {
    return switch (id.getName()) {
      case Metrics.WORKFLOW_DURATION -> withWorkflow(id);
      case Metrics.WORKFLOW_ENDS -> withReason(withWorkflow(id));
      case Metrics.CONNECTION_DURATION ->
          admits(connections, value(id, Metrics.CONNECTION), CONNECTIONS_MAX)
              ? id
              : withOther(id, Metrics.CONNECTION);
      default -> id;
    };
  }

  private Meter.Id withWorkflow(Meter.Id id) {
    return admits(workflows, value(id, Metrics.WORKFLOW), WORKFLOWS_MAX)
        ? id
        : withOther(id, Metrics.WORKFLOW);
  }

  private Meter.Id withReason(Meter.Id id) {
    String reason = value(id, Metrics.REASON);
    return reason.isEmpty()
            || admits(reasons, value(id, Metrics.WORKFLOW) + " " + reason, REASONS_MAX)
        ? id
        : withOther(id, Metrics.REASON);
  }

  private synchronized boolean admits(Set<String> known, String value, int max) {
    return known.contains(value) || (known.size() < max && known.add(value));
  }

  private static String value(Meter.Id id, String tag) {
    return Objects.requireNonNullElse(id.getTag(tag), "");
  }

  private static Meter.Id withOther(Meter.Id id, String tag) {
    return id.withTag(Tag.of(tag, OTHER));
  }
}
