package io.distric.source.mqtt;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Thread-safe. Counts and logs the messages with QoS 0 that a subscription has dropped. */
final class DroppedMessages {

  private static final Logger LOG = LoggerFactory.getLogger(DroppedMessages.class);
  private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String filter;
  private long count;
  private long logged;
  private long loggedAt = System.nanoTime() - LOG_NANOS;

  DroppedMessages(String filter) {
    this.filter = filter;
  }

  synchronized void add(int messages) {
    count += messages;
    log();
  }

  synchronized long count() {
    return count;
  }

  /** Logs the messages since the last line, unless that line is recent. */
  synchronized void log() {
    if (count > logged && System.nanoTime() - loggedAt >= LOG_NANOS) {
      LOG.warn(
          "MQTT: dropped {} messages of '{}' with QoS 0, because the node could not store them in"
              + " time; publish with QoS 1, so that the broker keeps them",
          count - logged,
          filter);
      logged = count;
      loggedAt = System.nanoTime();
    }
  }
}
