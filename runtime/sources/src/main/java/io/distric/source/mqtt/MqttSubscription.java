package io.distric.source.mqtt;

import io.distric.access.Sha256;
import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.packages.PackageFaults;
import io.distric.source.SourceNode;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the messages of a topic filter while this node has to, on a thread of its own. Connects
 * again after errors. All coordinators use the same client id for a filter, so that they share its
 * session, and the broker disconnects a coordinator when another one takes over.
 */
final class MqttSubscription {

  private static final Logger LOG = LoggerFactory.getLogger(MqttSubscription.class);

  private static final NextRound IDLE = NextRound.after(Duration.ofMillis(100));
  private static final long RETRY_MILLIS_MIN = 250;
  private static final long RETRY_MILLIS_MAX = 30_000;

  /** The delays begin again at the minimum after a connection that has lasted for this time. */
  private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** This number of connections in a row with a full inbox is a fault. */
  private static final int OVERFLOWS_MAX = 3;

  /** Brokers need not accept client ids with more than 23 characters. */
  private static final int HASH_DIGITS = 12;

  private final Vertx vertx;
  private final MqttSettings settings;
  private final String filter;
  private final SourceNode node;
  private final InstantSource clock;
  private final String part;
  private final String clientId;
  private final DroppedMessages dropped;
  private final Jobs jobs = new Jobs();
  private long retryMillis = RETRY_MILLIS_MIN;
  private volatile @Nullable Job job;

  /** The inbox of the open connection, or null. */
  private volatile @Nullable MqttInbox inbox;

  /** Number of connections in a row that were closed because their inbox was full. */
  private volatile int overflows;

  /** Why the node does not take messages at the moment; empty if it does. */
  private volatile String waitsFor = "";

  /** The last error, if there was no connection since then; else empty. */
  private volatile String fault = "";

  MqttSubscription(
      Vertx vertx, MqttSettings settings, String filter, SourceNode node, InstantSource clock) {
    this.vertx = vertx;
    this.settings = settings;
    this.filter = filter;
    this.node = node;
    this.clock = clock;
    String name = settings.config().name();
    // SourceOffset.name removes the last # and the text after it. A filter can end with a #.
    this.part = name + "/" + filter + "#";
    this.clientId = settings.clientName() + "-" + Sha256.hex(filter).substring(0, HASH_DIGITS);
    this.dropped = new DroppedMessages(filter);
  }

  void start() {
    job = jobs.startTemporary("mqtt " + filter, RunsOn.VIRTUAL_THREAD, this::run);
  }

  /** Returns whether there is a connection. */
  boolean isReading() {
    return inbox != null;
  }

  String fault() {
    if (!fault.isEmpty() || overflows < OVERFLOWS_MAX) {
      return fault;
    }
    return ("the broker sends more messages for '%s' without an acknowledgement than the node can"
            + " hold, so that the node has to connect again and again; limit them in the broker, in"
            + " Mosquitto with max_inflight_messages")
        .formatted(filter);
  }

  String waitsFor() {
    return waitsFor;
  }

  /** Returns the number of messages that were received, but not stored. */
  int lag() {
    MqttInbox current = inbox;
    return current == null ? 0 : current.size();
  }

  long dropped() {
    return dropped.count();
  }

  private NextRound run() throws InterruptedException {
    if (!hasToRead()) {
      fault = "";
      overflows = 0;
      dropped.log();
      return IDLE;
    }
    long start = System.nanoTime();
    try {
      read();
      return NextRound.AT_ONCE;
    } catch (IOException | RuntimeException | LinkageError failed) {
      long pause = System.nanoTime() - start > STABLE_NANOS ? RETRY_MILLIS_MIN : retryMillis;
      retryMillis = Math.min(2 * pause, RETRY_MILLIS_MAX);
      report(failed);
      dropped.log();
      return NextRound.after(Duration.ofMillis(pause));
    }
  }

  private boolean hasToRead() {
    return node.reads(part) && node.missing().isEmpty();
  }

  /** Reads until another coordinator has to, or until the broker needs another connection. */
  private void read() throws IOException, InterruptedException {
    MqttInbox messages = new MqttInbox(settings.queueBytesMax(), dropped);
    try (MqttConnection opened = new MqttConnection(vertx, settings, clientId, filter, messages)) {
      new MqttSession(node, part, filter).open(opened);
      MqttReader reader =
          new MqttReader(settings.config(), part, node, opened, clock, reason -> waitsFor = reason);
      LOG.info("MQTT: reads '{}' with the client id '{}'", filter, clientId);
      fault = "";
      inbox = messages;
      long start = System.nanoTime();
      while (hasToRead() && !messages.isExhausted()) {
        reader.step();
        waitsFor = "";
        dropped.log();
        if (System.nanoTime() - start > STABLE_NANOS && !messages.hasOverflowed()) {
          overflows = 0;
        }
      }
      if (messages.isExhausted()) {
        countOverflow();
        // Otherwise, the broker could miss the acknowledgements and send the same messages again.
        opened.confirm();
      }
    } finally {
      inbox = null;
      waitsFor = "";
    }
  }

  private void countOverflow() {
    int count = overflows + 1;
    overflows = count;
    if (count == OVERFLOWS_MAX) {
      LOG.warn("MQTT: {}", fault());
    }
  }

  private void report(Throwable failed) {
    String text =
        failed instanceof IOException
            ? String.valueOf(failed.getMessage())
            : PackageFaults.note(failed).orElseGet(failed::toString);
    LOG.debug("Reading '{}' failed", filter, failed);
    if (hasToRead() && !text.equals(fault)) {
      fault = text;
      LOG.warn("MQTT: {}", text);
    }
  }

  /** Stops, and waits up to a time for the end of the connection. */
  void stop(Duration timeout) {
    Job started = job;
    if (started != null) {
      started.stop(timeout);
    }
  }
}
