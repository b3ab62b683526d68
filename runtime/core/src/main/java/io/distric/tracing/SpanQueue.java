package io.distric.tracing;

import io.distric.config.ProxyConfig;
import io.distric.config.TracingConfig;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queue of ended spans, which other threads send to the OpenTelemetry collector in batches. If the
 * queue is full, or the collector refuses them, spans are dropped and counted. Thread-safe.
 */
final class SpanQueue implements SpanProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(SpanQueue.class);

  private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How long a node that stops waits until the collector has the last spans. */
  private static final long FLUSH_MILLIS = 2000;

  private final CollectorClient collector;
  private final String url;
  private final int spansMax;
  private final Counter dropped;

  /**
   * Number of spans in {@link #batches}. This class limits it, because the library would drop spans
   * without counting them.
   */
  private final AtomicInteger waiting = new AtomicInteger();

  private final AtomicLong warnedAt = new AtomicLong(System.nanoTime() - WARNING_NANOS);
  private final BatchSpanProcessor batches;

  private SpanQueue(String url, TracingConfig config, Counter dropped, CollectorClient collector) {
    this.collector = collector;
    this.url = url;
    this.spansMax = config.spansMax();
    this.dropped = dropped;
    this.batches =
        BatchSpanProcessor.builder(new Sender())
            .setMaxQueueSize(spansMax)
            .setScheduleDelay(config.interval())
            .build();
  }

  static SpanQueue open(TracingConfig config, ProxyConfig proxy, MeterRegistry registry) {
    String url = config.endpoint().replaceFirst("/+$", "") + "/v1/traces";
    CollectorClient collector = new CollectorClient(url, config.headerMap(), proxy);
    return new SpanQueue(url, config, registry.counter(Metrics.SPANS_DROPPED), collector);
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    if (waiting.incrementAndGet() <= spansMax) {
      batches.onEnd(span);
    } else {
      waiting.decrementAndGet();
      dropped.increment();
    }
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }

  @Override
  public CompletableResultCode shutdown() {
    CompletableResultCode flushed = batches.shutdown().join(FLUSH_MILLIS, TimeUnit.MILLISECONDS);
    // Ends a batch that still waits for its retry.
    collector.close();
    return flushed;
  }

  private void lost(int spans, String reason) {
    dropped.increment(spans);
    long now = System.nanoTime();
    long last = warnedAt.get();
    if (now - last < WARNING_NANOS || !warnedAt.compareAndSet(last, now)) {
      return;
    }
    if (spans == 0) {
      LOG.warn("The collector at {} has sent a warning: {}", url, reason);
    } else {
      LOG.warn(
          "The collector at {} did not accept traces, so that {} spans were lost: {}",
          url,
          spans,
          reason);
    }
  }

  /** Sends batches to the collector. */
  private final class Sender implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> batch) {
      int spans = batch.size();
      try {
        collector.send(batch).ifPresent(loss -> lost(loss.spans(), loss.reason()));
      } catch (InterruptedException e) {
        dropped.increment(spans);
        Thread.currentThread().interrupt();
      } finally {
        waiting.addAndGet(-spans);
      }
      // This class reports losses itself.
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }
}
