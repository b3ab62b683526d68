package io.distric.source.mqtt;

import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.config.MqttConfig;
import io.distric.source.Delivery;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads the messages of a subscription from one connection to the broker, and passes them to the
 * node. Confined to the thread of its {@link MqttSubscription}.
 *
 * <p>After a lost connection, the broker repeats the messages whose acknowledgement it has not
 * received, with the same packet ids. The cluster recognizes repetitions by their message ids. For
 * messages without an id, this class creates one from the packet id, a hash of topic and content,
 * and an epoch.
 *
 * <p>The epoch is a number that changes about once a second while messages arrive. It is necessary
 * because brokers use packet ids again, also for a new message with the same content. An epoch ends
 * only when the broker has processed all acknowledgements, so that repetitions always belong to the
 * last epoch. The cluster stores this epoch for the next connection, which another coordinator may
 * open.
 */
final class MqttReader {

  private static final long WAIT_MILLIS = 100;
  private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int EPOCH_MESSAGES_MAX = 100_000;

  private final MqttConfig config;
  private final String part;
  private final SourceNode node;
  private final MqttConnection connection;
  private final Delivery delivery;
  private final InstantSource clock;

  /** The epoch of repeated messages: the last one of the previous connection. */
  private final long repeatedEpoch;

  private long epoch;

  /** Whether this reader has begun the epoch, so that it knows all fingerprints of the epoch. */
  private boolean ownEpoch;

  private final Set<String> fingerprints = new HashSet<>();
  private long epochBegan = System.nanoTime();
  private long lastArrival = System.nanoTime();
  private long processed;

  /** Number of messages with QoS 0, which have no packet id. */
  private long withoutPacketId;

  /** A message with the id that it gets if it has none of its own. */
  private record Identified(MqttPublishMessage message, String id) {}

  /**
   * Creates a reader.
   *
   * @param part name under which the node stores the epoch
   * @param waiting gets the reason when the node cannot take messages
   */
  MqttReader(
      MqttConfig config,
      String part,
      SourceNode node,
      MqttConnection connection,
      InstantSource clock,
      Consumer<String> waiting) {
    this.config = config;
    this.part = part;
    this.node = node;
    this.connection = connection;
    this.delivery = new Delivery(node, waiting);
    this.clock = clock;
    this.repeatedEpoch = Math.max(0, node.position(part));
    this.epoch = repeatedEpoch;
  }

  /** Processes the next messages. Returns soon if there are none. */
  void step() throws IOException, InterruptedException {
    List<Identified> batch = new ArrayList<>();
    List<MqttPublishMessage> arrived = connection.take(WAIT_MILLIS);
    for (MqttPublishMessage message : arrived) {
      String fingerprint = fingerprint(message);
      long messageEpoch = repeatedEpoch;
      // The broker marks repetitions. Any other message needs an id that no message has had.
      if (!message.isDup()) {
        if (!ownEpoch || fingerprints.contains(fingerprint)) {
          process(batch);
          batch = new ArrayList<>();
          beginEpoch();
        }
        fingerprints.add(fingerprint);
        messageEpoch = epoch;
      }
      String id = "%s/%d/%s".formatted(config.name(), messageEpoch, fingerprint);
      batch.add(new Identified(message, id));
    }
    process(batch);
    long now = System.nanoTime();
    lastArrival = arrived.isEmpty() ? lastArrival : now;
    if (isEpochOver(now)) {
      beginEpoch();
    }
  }

  private String fingerprint(MqttPublishMessage message) {
    return message.qosLevel() == MqttQoS.AT_MOST_ONCE
        ? "0/" + withoutPacketId++
        : MqttMessages.fingerprint(message);
  }

  /** Returns when the node has stored all messages. */
  private void process(List<Identified> batch) throws IOException, InterruptedException {
    if (batch.isEmpty()) {
      return;
    }
    // Offsets must not be below the stored position, which is the epoch.
    long first = epoch + processed;
    processed += batch.size();
    Delivery.Result result = delivery.send(records(batch, first));
    if (!result.reassigned().isEmpty()) {
      throw new IOException("another coordinator reads " + part);
    }
    List<RefusedRecord> refused = new ArrayList<>(result.refused());
    if (!refused.isEmpty()) {
      refused.replaceAll(
          record ->
              MqttMessages.describe(
                  record, batch.get((int) (record.offset() - first)).message(), config.name()));
      store(epoch, refused);
    }
    connection.acknowledge(batch.stream().map(Identified::message).toList());
  }

  /**
   * Converts messages. Their offsets are consecutive, so that replies can be assigned to them.
   *
   * @param first offset of the first message
   */
  private List<SourceRecord> records(List<Identified> batch, long first) {
    List<SourceRecord> records = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      MqttPublishMessage message = batch.get(i).message();
      // A retained message is older than the subscription, and an empty one only clears its topic.
      if (!message.isRetain() && message.payload().length() > 0) {
        SourceOffset offset = new SourceOffset(part, epoch, first + i);
        records.add(MqttMessages.convert(message, offset, batch.get(i).id(), config.contentType()));
      }
    }
    return records;
  }

  /**
   * An epoch that this reader has begun ends after a second, or after {@link #EPOCH_MESSAGES_MAX}
   * messages. The epoch of the previous connection ends with the first new message, or when no
   * message has arrived for a second: brokers send repetitions directly after a new connection.
   */
  private boolean isEpochOver(long now) {
    if (!ownEpoch) {
      return now - lastArrival > EPOCH_NANOS;
    }
    return fingerprints.size() > EPOCH_MESSAGES_MAX
        || (!fingerprints.isEmpty() && now - epochBegan > EPOCH_NANOS);
  }

  private void beginEpoch() throws IOException, InterruptedException {
    connection.confirm();
    long next = Math.max(epoch + 1, clock.millis());
    store(next, List.of());
    epoch = next;
    ownEpoch = true;
    fingerprints.clear();
    epochBegan = System.nanoTime();
  }

  private void store(long position, List<RefusedRecord> refused)
      throws IOException, InterruptedException {
    MqttSession.await(node.advance(part, position, refused), part);
  }
}
