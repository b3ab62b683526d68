package io.distric.source.kafka;

import io.distric.api.ProblemCode;
import io.distric.command.RefusedRecord;
import io.distric.config.KafkaConfig;
import io.distric.job.Jobs;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Reads the topic partitions that belong to this node, one batch after the other. The node stores
 * their positions. Confined to the thread of its {@link KafkaSource}.
 */
final class KafkaReader implements AutoCloseable {

  private static final long TOPICS_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Too short to delete a topic, create it again, fill it and fetch its records. */
  private static final long SAME_TOPIC_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long STORE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration CLOSE = Duration.ofSeconds(1);

  private final KafkaConfig config;
  private final KafkaSettings settings;
  private final SourceNode node;
  private final Listener listener;
  private final KafkaBacklog backlog;
  private final KafkaTopics topics;
  private final Jobs jobs = new Jobs();
  private final Map<TopicPartition, KafkaPart> reading = new ConcurrentHashMap<>();

  /** Why partitions of this node are not read. */
  private final List<String> losses = new ArrayList<>();

  private KafkaConsumer<byte[], byte[]> consumer;

  /** Why the node cannot read at the moment; empty if it can. */
  private String waitsFor = "";

  /** Number of this node's partitions that wait for {@code kafka.startTime}. */
  private int early;

  private long storedAt = System.nanoTime();

  /** Gets figures for operators. Thread-safe. */
  interface Listener {
    /** The node cannot take records at the moment. */
    void onWaiting(String reason);

    /** This number of records was not processed yet. */
    void onLag(long records);

    /** A record without a value was skipped. */
    void onTombstone();
  }

  /** Connects to Kafka. The caller closes the admin client. */
  KafkaReader(
      KafkaConfig config, KafkaSettings settings, Admin admin, SourceNode node, Listener listener) {
    this.config = config;
    this.settings = settings;
    this.node = node;
    this.listener = listener;
    this.backlog = new KafkaBacklog(node, listener::onWaiting);
    this.topics = new KafkaTopics(admin, config, node);
    this.consumer = settings.consumer();
    new KafkaLag(admin, settings.isolation(), node, topics.names(), reading, listener::onLag)
        .start(jobs);
  }

  /** Reads and processes the next records. Returns soon if there are none. */
  void step() throws InterruptedException {
    waitsFor = node.missing();
    var _ = checkTopics(config.topicNames(), TOPICS_NANOS);
    try {
      assign();
      if (reading.isEmpty()) {
        TimeUnit.MILLISECONDS.sleep(POLL.toMillis());
      } else {
        pause();
        poll();
      }
      deliver();
    } catch (TopicAuthorizationException denied) {
      topics.deny(denied.unauthorizedTopics());
    }
    if (System.nanoTime() - storedAt > STORE_NANOS) {
      storePositions();
    }
  }

  /** Returns the state for operators. */
  String state() {
    List<String> parts = new ArrayList<>();
    if (!waitsFor.isEmpty()) {
      parts.add(waitsFor);
    }

    parts.add("reads %d of %d partitions".formatted(reading.size() + early, topics.names().size()));
    if (early > 0) {
      parts.add(
          "%d of them only from %s on (kafka.startTime)".formatted(early, config.startTime()));
    }
    parts.addAll(topics.faults());
    parts.addAll(losses);
    return String.join("; ", parts);
  }

  /** Returns whether records wait for the node. The listener has got the reason. */
  boolean waits() {
    return backlog.waits();
  }

  /** Returns whether some partitions cannot be read. */
  boolean hasFaults() {
    return !topics.faults().isEmpty() || !losses.isEmpty();
  }

  /**
   * Returns whether the topics that are being read still have their ids. The consumer follows a
   * topic by its name, and keeps its offset. So a change requires another consumer, and the last
   * answers of the old one must be ignored.
   */
  private boolean checkTopics(Collection<String> names, long ageNanosMax)
      throws InterruptedException {
    topics.find(names, ageNanosMax);
    if (reading.entrySet().stream()
        .allMatch(it -> it.getValue().name().equals(topics.names().get(it.getKey())))) {
      return true;
    }
    storePositions();
    reading.clear();
    consumer.close(CloseOptions.timeout(CLOSE));
    consumer = settings.consumer();
    return false;
  }

  /** Begins to read partitions that this node has to read, and leaves others. */
  private void assign() {
    Map<TopicPartition, String> assigned = assigned();
    reading.keySet().retainAll(assigned.keySet());
    backlog.retain(reading.values());
    if (reading.size() == assigned.size() && consumer.assignment().equals(reading.keySet())) {
      return;
    }
    // The client forgets the offsets of partitions that were left. If they come back, they start at
    // their stored position.
    consumer.assign(reading.keySet());
    consumer.assign(assigned.keySet());
    assigned.forEach(
        (partition, name) -> {
          if (!reading.containsKey(partition)) {
            KafkaPart part = new KafkaPart(node, name, () -> firstOffset(partition));
            consumer.seek(partition, part.start());
            reading.put(partition, part);
          }
        });
  }

  /** Returns the names of the partitions that this node has to read and can read. */
  private Map<TopicPartition, String> assigned() {
    Map<TopicPartition, String> assigned = new HashMap<>();
    losses.clear();
    topics
        .names()
        .forEach(
            (partition, name) -> {
              if (!node.reads(name)) {
                return;
              }
              long lost = KafkaPart.loss(node, name);
              if (lost >= 0) {
                losses.add(KafkaFaults.loss(partition, lost));
              } else if (waitsFor.isEmpty() && !topics.isDenied(partition.topic())) {
                assigned.put(partition, name);
              }
            });
    int readable = assigned.size();
    // Kafka cannot name the first record after a time that has not come yet.
    if (!config.startTime().isEmpty()
        && Instant.now().isBefore(Instant.parse(config.startTime()))) {
      assigned.values().removeIf(name -> node.position(name) < 0);
    }
    early = readable - assigned.size();
    return assigned;
  }

  /** Returns the first offset of a partition that was never read. */
  private long firstOffset(TopicPartition partition) {
    if (!config.startTime().isEmpty()) {
      long time = Instant.parse(config.startTime()).toEpochMilli();
      // In the other order, a record that arrives between the two requests would be skipped.
      long end = singleValue(consumer.endOffsets(List.of(partition)));
      OffsetAndTimestamp found = consumer.offsetsForTimes(Map.of(partition, time)).get(partition);
      return found == null ? end : found.offset();
    }
    return singleValue(consumer.beginningOffsets(List.of(partition)));
  }

  private static long singleValue(Map<TopicPartition, Long> offsets) {
    return offsets.values().iterator().next();
  }

  /** Lets the next poll return nothing if the backlog has no room. */
  private void pause() {
    if (backlog.isFull()) {
      consumer.pause(reading.keySet());
    } else {
      consumer.resume(consumer.paused());
    }
  }

  private void deliver() throws InterruptedException {
    backlog.retain(reading.values());
    reading.values().removeAll(backlog.offer());
  }

  private void poll() throws InterruptedException {
    try {
      ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
      // Aborted transactions move the position without any record.
      Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>(records.nextOffsets());
      for (TopicPartition partition : records.partitions()) {
        // Interceptors can return records without their positions.
        ConsumerRecord<byte[], byte[]> last = records.records(partition).getLast();
        next.putIfAbsent(
            partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
      }
      if (!next.isEmpty() && checkTopics(topicsOf(next.keySet()), SAME_TOPIC_NANOS)) {
        checkEpochs(records, next);
        add(records, next);
      }
    } catch (OffsetOutOfRangeException gap) {
      if (checkTopics(topicsOf(gap.partitions()), 0)) {
        for (TopicPartition partition : gap.partitions()) {
          skipGap(partition, gap);
        }
      }
    }
  }

  private static List<String> topicsOf(Collection<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::topic).toList();
  }

  /** Leaves the partitions whose records must not be passed to the node. */
  private void checkEpochs(
      ConsumerRecords<byte[], byte[]> records, Map<TopicPartition, OffsetAndMetadata> next)
      throws InterruptedException {
    Map<TopicPartition, CompletableFuture<Void>> storing = new HashMap<>();
    next.forEach(
        (partition, end) -> {
          KafkaPart part = reading.get(partition);
          if (part == null) {
            return;
          }
          OptionalLong replaced = part.firstReplaced(records.records(partition), end);
          if (replaced.isPresent()) {
            reading.remove(partition);
            storing.put(partition, part.storeLoss(replaced.getAsLong()));
          } else {
            storing.put(partition, part.storeEpoch(end));
          }
        });
    awaitStored(storing);
  }

  private void add(
      ConsumerRecords<byte[], byte[]> records, Map<TopicPartition, OffsetAndMetadata> next) {
    next.forEach(
        (partition, end) -> {
          KafkaPart part = reading.get(partition);
          if (part != null) {
            backlog.extend(part, end.offset(), records.records(partition).size());
          }
        });
    for (ConsumerRecord<byte[], byte[]> record : records) {
      KafkaPart part = reading.get(new TopicPartition(record.topic(), record.partition()));
      if (part == null) {
        continue;
      }
      switch (KafkaRecords.convert(record, part.name(), part.done(), config.contentType())) {
        case KafkaRecords.Message(SourceRecord message) -> backlog.add(message);
        case KafkaRecords.Invalid(RefusedRecord refusal) -> backlog.add(refusal);
        case KafkaRecords.Tombstone() -> listener.onTombstone();
      }
    }
  }

  /** Continues after records that Kafka has deleted, or stops at records that it has lost. */
  private void skipGap(TopicPartition partition, OffsetOutOfRangeException gap)
      throws InterruptedException {
    KafkaPart part = reading.get(partition);
    if (part == null) {
      return;
    }
    long position = Objects.requireNonNull(gap.offsetOutOfRangePartitions().get(partition));
    long first = singleValue(consumer.beginningOffsets(List.of(partition)));
    if (position > first) {
      OffsetAndMetadata divergent =
          gap instanceof LogTruncationException cut ? cut.divergentOffsets().get(partition) : null;
      reading.remove(partition);
      awaitStored(
          Map.of(partition, part.storeLoss(divergent == null ? position - 1 : divergent.offset())));
      return;
    }
    String detail =
        "Kafka has deleted the records up to %d before they were read; increase retention.ms or retention.bytes of the topic"
            .formatted(first - 1);
    RefusedRecord deleted =
        new RefusedRecord(part.name(), position, 0, ProblemCode.RECORDS_DELETED.code(), detail);
    if (position < first) {
      // The position moves behind the gap when the records before it are processed.
      backlog.extend(part, first, 0);
      backlog.add(deleted);
    }
    consumer.seek(partition, first);
  }

  /** Stores all changed positions at once, so that they share log entries. */
  private void storePositions() throws InterruptedException {
    storedAt = System.nanoTime();
    Map<TopicPartition, CompletableFuture<Void>> storing = new HashMap<>();
    reading.forEach((partition, part) -> storing.put(partition, part.store()));
    awaitStored(storing);
  }

  /** A partition whose change was not stored is read again from its stored position. */
  private void awaitStored(Map<TopicPartition, CompletableFuture<Void>> storing)
      throws InterruptedException {
    for (Map.Entry<TopicPartition, CompletableFuture<Void>> each : storing.entrySet()) {
      if (!KafkaPart.isStored(each.getValue())) {
        reading.remove(each.getKey());
      }
    }
  }

  @Override
  public void close() {
    jobs.close();
    // The client cannot close its connections while the thread is interrupted.
    boolean interrupted = Thread.interrupted();
    try {
      // Otherwise, the last records would count as lost if Kafka deleted them before the next
      // start.
      CompletableFuture.allOf(
              reading.values().stream().map(KafkaPart::store).toArray(CompletableFuture<?>[]::new))
          .exceptionally(unavailable -> null)
          .completeOnTimeout(null, CLOSE.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } finally {
      consumer.close(CloseOptions.timeout(CLOSE));
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
