package io.distric.source.kafka;

import io.distric.api.ProblemCode;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.config.KafkaConfig;
import io.distric.job.Jobs;
import io.distric.source.Source;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
  private static final long DAMAGE_NANOS = TimeUnit.SECONDS.toNanos(30);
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

  private final UnpackedBytes unpacked = new UnpackedBytes();

  /** Why partitions of this node are not read. */
  private volatile Map<TopicPartition, String> faults = Map.of();

  /** The partitions of this node, as {@link KafkaLag} has last seen them. */
  private volatile List<Source.Partition> partitions = List.of();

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

    /** The partitions of this node stand at these offsets. */
    void onPartitions(List<Source.Partition> partitions);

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
    this.consumer = settings.consumer(unpacked);
    new KafkaLag(
            admin,
            settings.isolation(),
            node,
            topics.names(),
            reading,
            it -> faults.get(it),
            this::report)
        .start(jobs);
  }

  private void report(List<Source.Partition> found) {
    partitions = found;
    listener.onPartitions(found);
  }

  /** See {@link Source#skip}. Any thread. */
  Optional<CompletableFuture<Void>> skip(String partition, long offset) {
    return topics.names().values().stream()
        .filter(name -> SourceOffset.name(name).equals(partition))
        .findAny()
        .flatMap(name -> KafkaPart.allowSkip(node, name, offset));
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
        checkDamage();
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

    long read = reading.values().stream().filter(it -> it.damage() == null).count() + early;
    parts.add("reads %d of %d partitions".formatted(read, topics.names().size()));
    if (early > 0) {
      parts.add(
          "%d of them only from %s on (kafka.startTime)".formatted(early, config.startTime()));
    }
    parts.addAll(allFaults());
    return String.join("; ", parts);
  }

  private List<String> allFaults() {
    return Stream.concat(topics.faults().stream(), partitions.stream().map(Source.Partition::fault))
        .filter(fault -> !fault.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns whether records wait for the node. The listener has got the reason. */
  boolean waits() {
    return backlog.waits();
  }

  /** Returns whether some partitions cannot be read. */
  boolean hasFaults() {
    return !allFaults().isEmpty();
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
    consumer = settings.consumer(unpacked);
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
            consumer.seek(partition, part.withEpoch(part.done()));
            topics.begin(partition.topic());
            reading.put(partition, part);
          }
        });
  }

  /** Returns the names of the partitions that this node has to read and can read. */
  private Map<TopicPartition, String> assigned() {
    Map<TopicPartition, String> assigned = new HashMap<>();
    Map<TopicPartition, String> stopped = new HashMap<>();
    Set<String> withoutStart = topics.withoutStart();
    topics
        .names()
        .forEach(
            (partition, name) -> {
              if (!node.reads(name)) {
                return;
              }
              long lost = KafkaPart.loss(node, name);
              KafkaPart part = reading.get(partition);
              KafkaDamage damage = part == null ? null : part.damage();
              if (lost >= 0) {
                stopped.put(partition, KafkaFaults.loss(partition, lost));
              } else if (withoutStart.contains(partition.topic())) {
                stopped.put(partition, KafkaFaults.noStart(partition.topic()));
              } else if (topics.isDenied(partition.topic())) {
                stopped.put(partition, KafkaTopics.denial(partition.topic()));
              } else if (waitsFor.isEmpty()) {
                assigned.put(partition, name);
              }
              if (damage != null) {
                stopped.putIfAbsent(partition, KafkaFaults.damage(damage, SourceOffset.name(name)));
              }
            });
    faults = stopped;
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
    long time = config.startTime().isEmpty() ? 0 : Instant.parse(config.startTime()).toEpochMilli();
    // A search by time would skip records without a timestamp.
    if (time > 0) {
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

  /** Lets the next poll leave out damaged partitions, or all if the backlog has no room. */
  private void pause() {
    boolean full = backlog.isFull();
    consumer.resume(consumer.paused());
    consumer.pause(
        reading.entrySet().stream()
            .filter(it -> full || it.getValue().damage() != null)
            .map(Map.Entry::getKey)
            .toList());
  }

  /** Stops the partition whose records have failed a poll. Throws the error if there is none. */
  private void stopAtDamage(RuntimeException failed) throws InterruptedException {
    Map<TopicPartition, Long> positions = new HashMap<>();
    reading.keySet().forEach(it -> positions.put(it, consumer.position(it)));
    KafkaDamage damage = KafkaDamage.find(settings, consumer, positions, failed);
    Objects.requireNonNull(reading.get(damage.partition())).stopAt(damage);
    // The client keeps the failed response, which would also block all responses behind it.
    consumer.close(CloseOptions.timeout(CLOSE));
    consumer = settings.consumer(unpacked);
    consumer.assign(reading.keySet());
    reading.forEach(
        (partition, part) ->
            consumer.seek(
                partition, part.withEpoch(Objects.requireNonNull(positions.get(partition)))));
  }

  /** Continues at damaged records that were repaired, or after those that were given up. */
  private void checkDamage() throws InterruptedException {
    for (KafkaPart part : reading.values()) {
      KafkaDamage known = part.damage();
      if (known == null
          || (!part.maySkip(known) && System.nanoTime() - known.foundAt() < DAMAGE_NANOS)) {
        continue;
      }
      KafkaDamage damage = KafkaDamage.at(settings, known.partition(), known.offset()).orElse(null);
      if (damage == null || !part.maySkip(damage)) {
        part.stopAt(damage);
        continue;
      }
      long end = damage.end(settings, singleValue(consumer.endOffsets(List.of(known.partition()))));
      String detail = "an operator has skipped the damaged records up to %d".formatted(end - 1);
      skipTo(known.partition(), part, damage.offset(), end, detail);
      part.stopAt(null);
    }
  }

  /** Continues after a gap, and adds it to the refused records. */
  private void skipTo(TopicPartition partition, KafkaPart part, long from, long to, String detail) {
    if (from < to) {
      // The position moves behind the gap when the records before it are processed.
      backlog.extend(part, to, 0);
      backlog.add(
          new RefusedRecord(part.name(), from, 0, ProblemCode.RECORDS_DELETED.code(), detail));
    }
    consumer.seek(partition, to);
  }

  private void deliver() throws InterruptedException {
    backlog.retain(reading.values());
    reading.values().removeAll(backlog.offer());
  }

  private void poll() throws InterruptedException {
    try {
      ConsumerRecords<byte[], byte[]> records = fetch();
      // Aborted transactions move the position without any record.
      Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>(records.nextOffsets());
      for (TopicPartition partition : records.partitions()) {
        // Interceptors can return records without their positions.
        ConsumerRecord<byte[], byte[]> last = records.records(partition).getLast();
        // If a poll ends early, the client has the epoch of the next batch in its position.
        next.merge(
            partition,
            new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""),
            (client, own) -> client.offset() > own.offset() ? client : own);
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

  private ConsumerRecords<byte[], byte[]> fetch() throws InterruptedException {
    unpacked.reset();
    try {
      return consumer.poll(POLL);
    } catch (RuntimeException failed) {
      if (!KafkaDamage.canCause(failed)) {
        throw failed;
      }
      stopAtDamage(failed);
      return ConsumerRecords.empty();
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
    skipTo(partition, part, position, first, detail);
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
