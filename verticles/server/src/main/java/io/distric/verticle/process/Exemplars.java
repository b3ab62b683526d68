package io.distric.verticle.process;

import io.distric.config.TracingConfig;
import io.distric.telemetry.MeterDescriptions;
import io.distric.telemetry.TagLimits;
import io.distric.tracing.LogIds;
import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.tracer.common.SpanContext;
import org.jspecify.annotations.Nullable;

/** Adds the trace of a message to some of the values in histograms, as examples. */
public final class Exemplars implements SpanContext {

  /** Returns the metrics of a process. Histograms have examples if tracing is on. */
  public static PrometheusMeterRegistry registry(TracingConfig tracing) {
    PrometheusMeterRegistry registry =
        new PrometheusMeterRegistry(
            PrometheusConfig.DEFAULT,
            new PrometheusRegistry(),
            Clock.SYSTEM,
            tracing.enabled() ? new Exemplars() : null);
    registry.config().meterFilter(new MeterDescriptions()).meterFilter(new TagLimits());
    return registry;
  }

  @Override
  public @Nullable String getCurrentTraceId() {
    return LogIds.trace();
  }

  @Override
  public @Nullable String getCurrentSpanId() {
    return LogIds.span();
  }

  @Override
  public boolean isCurrentSpanSampled() {
    return LogIds.trace() != null;
  }

  /** Has no effect: the span can have ended, or belong to another node. */
  @Override
  public void markCurrentSpanAsExemplar() {}
}
