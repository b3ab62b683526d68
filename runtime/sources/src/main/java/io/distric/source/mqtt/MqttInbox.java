package io.distric.source.mqtt;

import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The event loop of a connection adds and releases messages; any thread may call the other methods.
 * Holds the messages that were received, but not stored. The client cannot pause a connection, so
 * messages above the limit are dropped.
 */
final class MqttInbox {

  /** Memory for a message apart from its topic and content. */
  private static final int OVERHEAD_BYTES = 256;

  private static final int BATCH_MAX = 500;
  private static final long BATCH_BYTES_MAX = 8L << 20;

  private final long bytesMax;
  private final DroppedMessages dropped;
  private final BlockingQueue<MqttPublishMessage> arrived = new LinkedBlockingQueue<>();
  private final BitSet receivedIds = new BitSet();

  /** Messages with QoS 1, which the broker repeats until they are acknowledged. */
  private final Share repeatable = new Share();

  /** Messages with QoS 0. They have their own limit, so that they do not displace the others. */
  private final Share unrepeatable = new Share();

  /**
   * Whether a message with QoS 1 was dropped. Then all further ones are dropped too, until the
   * broker sends them again over the next connection.
   */
  private volatile boolean hasOverflowed;

  private boolean isClosed;

  /** The messages of one quality of service. */
  private static final class Share {
    private final AtomicInteger messages = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    void change(MqttPublishMessage message, int sign) {
      long size = (long) OVERHEAD_BYTES + message.topicName().length() + message.payload().length();
      bytes.addAndGet(sign * size);
      messages.addAndGet(sign);
    }
  }

  MqttInbox(long bytesMax, DroppedMessages dropped) {
    this.bytesMax = bytesMax;
    this.dropped = dropped;
  }

  void add(MqttPublishMessage message) {
    if (message.qosLevel() != MqttQoS.AT_MOST_ONCE) {
      addRepeatable(message);
    } else if (!message.isRetain()) {
      if (isClosed || unrepeatable.bytes.get() >= bytesMax) {
        dropped.add(1);
      } else {
        unrepeatable.change(message, 1);
        arrived.add(message);
      }
    }
  }

  private void addRepeatable(MqttPublishMessage message) {
    // The first copy of a repetition has arrived over this connection, and gets an acknowledgement.
    if (isClosed || hasOverflowed || (message.isDup() && receivedIds.get(message.messageId()))) {
      return;
    }
    // Retained messages are ignored. They wait only because acknowledgements must keep their order.
    if (message.isRetain() && repeatable.messages.get() == 0) {
      message.ack();
    } else if (repeatable.bytes.get() >= bytesMax) {
      hasOverflowed = true;
    } else {
      receivedIds.set(message.messageId());
      repeatable.change(message, 1);
      arrived.add(message);
    }
  }

  /** Returns the next messages, or none if none arrives in time. */
  List<MqttPublishMessage> take(long waitMillis) throws InterruptedException {
    List<MqttPublishMessage> messages = new ArrayList<>();
    long bytes = 0;
    MqttPublishMessage next = arrived.poll(waitMillis, TimeUnit.MILLISECONDS);
    while (next != null) {
      messages.add(next);
      bytes += next.payload().length();
      next = messages.size() < BATCH_MAX && bytes < BATCH_BYTES_MAX ? arrived.poll() : null;
    }
    return messages;
  }

  /** Frees the room of messages that were stored and acknowledged. */
  void release(List<MqttPublishMessage> messages) {
    for (MqttPublishMessage message : messages) {
      (message.qosLevel() == MqttQoS.AT_MOST_ONCE ? unrepeatable : repeatable).change(message, -1);
    }
  }

  /** Returns the number of messages that were not released. */
  int size() {
    return repeatable.messages.get() + unrepeatable.messages.get();
  }

  boolean hasOverflowed() {
    return hasOverflowed;
  }

  /** Returns whether the broker sends further messages only after another connection. */
  boolean isExhausted() {
    return hasOverflowed && repeatable.messages.get() == 0;
  }

  /** Counts the messages with QoS 0 that were not stored. Called on the event loop. */
  void close() {
    isClosed = true;
    dropped.add(unrepeatable.messages.get());
  }
}
