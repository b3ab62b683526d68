package io.distric.verticle.catalog;

import io.distric.config.MemorySize;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory for bodies of catalog requests on this node. Thread-safe. */
final class UploadBudget {

  private final MemorySize limit;
  private final AtomicLong held = new AtomicLong();

  UploadBudget(MemorySize limit, MeterRegistry registry) {
    this.limit = limit;
    Gauge.builder(Metrics.CATALOG_UPLOADS, held, AtomicLong::doubleValue).register(registry);
  }

  long bytesMax() {
    return limit.bytes();
  }

  /** Returns the words for an error if other namespaces have a part of the limit. */
  String hint() {
    return limit.scope().memoryHint();
  }

  /** Reserves bytes. Returns false and reserves nothing if the limit would be exceeded. */
  boolean take(long bytes) {
    if (held.addAndGet(bytes) <= bytesMax()) {
      return true;
    }
    held.addAndGet(-bytes);
    return false;
  }

  void giveBack(long bytes) {
    held.addAndGet(-bytes);
  }
}
