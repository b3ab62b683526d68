package io.distric.source.kafka;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.InterruptException;

/**
 * The producers of {@code kafka.send}. A producer cannot withdraw a single record, so an attempt
 * that ends early has to close it. Attempts therefore share a producer only if all are in use.
 * Thread-safe.
 */
final class KafkaProducers {

  /** Each producer has a thread, and a connection to each broker that it uses. */
  private static final int PRODUCERS_MAX = 8;

  private final KafkaSettings settings;

  /** The number of attempts that use each open producer. */
  private final Map<KafkaProducer<byte[], byte[]>, Integer> users = new HashMap<>();

  private boolean closed;

  KafkaProducers(KafkaSettings settings) {
    this.settings = settings;
  }

  /** Returns the producer with the fewest attempts. Call {@link #release} afterwards. */
  synchronized KafkaProducer<byte[], byte[]> take() {
    KafkaProducer<byte[], byte[]> producer =
        users.size() < PRODUCERS_MAX && !users.containsValue(0)
            ? settings.producer()
            : Collections.min(users.entrySet(), Map.Entry.comparingByValue()).getKey();
    users.merge(producer, 1, Integer::sum);
    return producer;
  }

  synchronized void release(KafkaProducer<byte[], byte[]> producer) {
    users.computeIfPresent(producer, (_, count) -> count - 1);
  }

  synchronized boolean isOpen(KafkaProducer<byte[], byte[]> producer) {
    return users.containsKey(producer);
  }

  /** Closes a producer. All records that Kafka has not confirmed fail, and are not sent again. */
  void discard(KafkaProducer<byte[], byte[]> producer) {
    synchronized (this) {
      if (users.remove(producer) == null) {
        return;
      }
    }
    try {
      producer.close(Duration.ZERO);
    } catch (InterruptException e) {
      // The producer has told its thread to stop. Only the wait for that thread was interrupted.
      Thread.currentThread().interrupt();
    }
  }

  synchronized boolean isClosed() {
    return closed;
  }

  void close() {
    List<KafkaProducer<byte[], byte[]>> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(users.keySet());
    }
    open.forEach(this::discard);
  }
}
