package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.telemetry.MessageLimit;
import io.distric.telemetry.Metrics;
import io.distric.verticle.http.MemoryBudget;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Metrics of the servers for messages. Thread-safe. */
public final class IngestMeters {

  private final MeterRegistry registry;
  private final Counter received;
  private final Counter bytes;
  private final Counter accepted;
  private final Counter replied;
  private final Counter unmatched;
  private final Counter refused;
  private final Counter invalid;
  private final Timer latency;

  public IngestMeters(MeterRegistry registry) {
    this.registry = registry;
    received = registry.counter(Metrics.MESSAGES_RECEIVED);
    bytes = registry.counter(Metrics.MESSAGES_BYTES);
    accepted = registry.counter(Metrics.MESSAGES_ANSWERED, Metrics.STATUS, "accepted");
    replied = registry.counter(Metrics.MESSAGES_ANSWERED, Metrics.STATUS, "replied");
    unmatched = registry.counter(Metrics.MESSAGES_ANSWERED, Metrics.STATUS, "unmatched");
    refused = registry.counter(Metrics.MESSAGES_ANSWERED, Metrics.STATUS, "refused");
    invalid = registry.counter(Metrics.MESSAGES_INVALID);
    latency =
        Timer.builder(Metrics.RECEIPT_LATENCY).publishPercentileHistogram().register(registry);
    MessageLimit.register(registry);
  }

  public void watch(PendingTable pending, ClientQueues queues, int instance) {
    Tags tags = Tags.of("instance", Integer.toString(instance));
    registry.gauge(Metrics.INGEST_INFLIGHT, tags, pending, PendingTable::size);
    registry.gauge(Metrics.INGEST_BYTES, tags, pending.memory(), MemoryBudget::held);
    registry.gauge(Metrics.INGEST_WAITING, tags, queues, ClientQueues::waiting);
    registry.gauge(Metrics.INGEST_WORK_LIMIT, tags, queues, ClientQueues::workLimit);
  }

  public void received(int messages, int length) {
    received.increment(messages);
    bytes.increment(length);
  }

  /** Counts messages that were refused because of a limit. */
  public void shed(MessageLimit limit, int messages) {
    limit.refused(registry).increment(messages);
  }

  /** Counts replies. Records one latency for all of them. */
  void answered(List<Reply> replies, long nanos) {
    int stored = 0;
    int onlyReply = 0;
    int rejected = 0;
    int violating = 0;
    for (Reply reply : replies) {
      switch (reply) {
        case Receipt receipt -> {
          stored += receipt.accepted() ? 1 : 0;
          onlyReply += !receipt.accepted() && receipt.reply() != null ? 1 : 0;
          violating += receipt.violations().isEmpty() ? 0 : 1;
        }
        case Problem problem -> {
          rejected++;
          violating += problem.code().equals(ProblemCode.INVALID_MESSAGE.code()) ? 1 : 0;
        }
      }
    }
    int withoutEffect = replies.size() - stored - onlyReply - rejected;
    if (stored > 0) {
      accepted.increment(stored);
    }
    if (onlyReply > 0) {
      replied.increment(onlyReply);
    }
    if (rejected > 0) {
      refused.increment(rejected);
    }
    if (violating > 0) {
      invalid.increment(violating);
    }
    if (withoutEffect > 0) {
      unmatched.increment(withoutEffect);
    }
    if (nanos > 0) {
      latency.record(nanos, TimeUnit.NANOSECONDS);
    }
  }
}
