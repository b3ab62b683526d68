package io.distric.source.kafka;

import io.distric.config.KafkaConfig;
import io.distric.source.SourceNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Confined to the thread of the {@link KafkaReader}, except for {@link #names}. Finds the
 * partitions of the topics, and the names under which the node stores their positions. A name
 * contains the id of the topic, because a topic that was deleted and created again has other
 * records with the same offsets.
 */
final class KafkaTopics {

  /** Mark of a partition that was read without a topic id: a hash of the id that it got then. */
  private static final String FIRST_ID = "topic";

  /** Mark of a topic name that was read. A topic that is created again is not a new one. */
  private static final String BEGUN = "begun";

  /** The reader tries a denied topic again after this time. */
  private static final long DENIED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Admin admin;
  private final KafkaConfig config;
  private final SourceNode node;
  private final Map<TopicPartition, String> names = new ConcurrentHashMap<>();

  /** When each topic was last requested. */
  private final Map<String, Long> requestedAt = new HashMap<>();

  /** When Kafka has last refused to send the records of a topic. */
  private final Map<String, Long> deniedAt = new HashMap<>();

  /** Why the partitions of a topic are unknown. */
  private final Map<String, String> faults = new TreeMap<>();

  KafkaTopics(Admin admin, KafkaConfig config, SourceNode node) {
    this.admin = admin;
    this.config = config;
    this.node = node;
  }

  /** Returns a view of the names of all partitions. Any thread. */
  Map<TopicPartition, String> names() {
    return names;
  }

  /** Asks Kafka for these topics, except for those that were requested within the given time. */
  void find(Collection<String> topics, long ageNanosMax) throws InterruptedException {
    long now = System.nanoTime();
    List<String> due =
        topics.stream()
            .filter(it -> now - requestedAt.getOrDefault(it, now - ageNanosMax) >= ageNanosMax)
            .distinct()
            .toList();
    if (due.isEmpty()) {
      return;
    }
    for (Map.Entry<String, KafkaFuture<TopicDescription>> answer :
        admin.describeTopics(due).topicNameValues().entrySet()) {
      String topic = answer.getKey();
      Map<TopicPartition, String> found = Map.of();
      try {
        found = partitions(answer.getValue().get());
        faults.remove(topic);
      } catch (ExecutionException failed) {
        faults.put(topic, explain(topic, failed));
      }
      Map<TopicPartition, String> current = found;
      names.keySet().removeIf(it -> it.topic().equals(topic) && !current.containsKey(it));
      names.putAll(current);
      requestedAt.put(topic, now);
    }
  }

  private Map<TopicPartition, String> partitions(TopicDescription topic)
      throws InterruptedException {
    Map<TopicPartition, String> found = new HashMap<>();
    for (TopicPartitionInfo info : topic.partitions()) {
      TopicPartition partition = new TopicPartition(topic.name(), info.partition());
      found.put(partition, name(partition, topic.topicId()));
    }
    return found;
  }

  /**
   * Old brokers have no topic ids, and give ids to the existing topics when they are upgraded. Such
   * a topic keeps its name until its id changes again.
   */
  private String name(TopicPartition partition, Uuid id) throws InterruptedException {
    String prefix = "%s/%s/%d#".formatted(config.name(), partition.topic(), partition.partition());
    String withoutId = prefix + Uuid.ZERO_UUID;
    if (id.equals(Uuid.ZERO_UUID)) {
      // During an upgrade, only some brokers know the id.
      return names.getOrDefault(partition, withoutId);
    }
    String withId = prefix + id;
    if (node.position(withoutId) < 0) {
      return withId;
    }
    long hash = id.getLeastSignificantBits() >>> 2;
    long firstId = node.mark(withoutId, FIRST_ID);
    if (firstId < 0 && node.reads(withoutId)) {
      // If this fails, the next request for the topic repeats it.
      var _ = KafkaPart.isStored(node.raiseMark(withoutId, FIRST_ID, hash));
    }
    boolean isSameTopic = firstId < 0 || firstId == hash;
    return isSameTopic && node.position(withId) < 0 ? withoutId : withId;
  }

  /** Returns the topics that were never read, and for which the operator has to choose a start. */
  Set<String> withoutStart() {
    Set<String> waiting = new HashSet<>();
    if (config.startTime().isEmpty() && node.requiresStart()) {
      config.topicNames().stream().filter(it -> !hasBegun(it)).forEach(waiting::add);
      names.forEach(
          (partition, name) -> {
            if (waiting.contains(partition.topic()) && node.takenEnd(name) >= 0) {
              waiting.remove(partition.topic());
            }
          });
    }
    return waiting;
  }

  private boolean hasBegun(String topic) {
    return node.mark(config.name() + "/" + topic, BEGUN) >= 0;
  }

  /** Notes that a topic is read. If this fails, its positions show it until it is created again. */
  void begin(String topic) {
    if (!hasBegun(topic)) {
      var _ = node.raiseMark(config.name() + "/" + topic, BEGUN, 0);
    }
  }

  /** Explains an error that concerns one topic, and throws other errors. */
  private static String explain(String topic, ExecutionException failed) {
    return switch (failed.getCause()) {
      case UnknownTopicOrPartitionException _ ->
          "there is no topic '%s': create it, or correct kafka.topics".formatted(topic);
      case InvalidTopicException _ ->
          "'%s' is not a valid name of a topic: correct kafka.topics".formatted(topic);
      case TopicAuthorizationException _ -> denial(topic);
      case KafkaException other -> throw other;
      case null, default -> throw new KafkaException(failed);
    };
  }

  static String denial(String topic) {
    return "Kafka has refused access to the topic '%s': give the user the permissions DESCRIBE and READ for it"
        .formatted(topic);
  }

  /** Notes that Kafka has refused to send the records of these topics. */
  void deny(Collection<String> topics) {
    topics.forEach(topic -> deniedAt.put(topic, System.nanoTime()));
  }

  /** Returns whether the reader has to wait before it tries a topic again. */
  boolean isDenied(String topic) {
    return wasDenied(topic, DENIED_NANOS);
  }

  private boolean wasDenied(String topic, long nanos) {
    Long at = deniedAt.get(topic);
    return at != null && System.nanoTime() - at < nanos;
  }

  /** Returns why topics cannot be read. */
  List<String> faults() {
    Map<String, String> all = new TreeMap<>(faults);
    // The fault stays during the next attempt, so that alerts are not interrupted.
    deniedAt.keySet().stream()
        .filter(topic -> wasDenied(topic, 2 * DENIED_NANOS))
        .forEach(topic -> all.putIfAbsent(topic, denial(topic)));
    return new ArrayList<>(all.values());
  }
}
