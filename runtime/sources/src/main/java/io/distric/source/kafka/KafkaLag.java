package io.distric.source.kafka;

import io.distric.job.Jobs;
import io.distric.source.SourceNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Counts the records that this node has not processed yet. It is a job of its own, because the
 * reader can wait for the node for a long time.
 *
 * @param names the names of all partitions; another thread changes them
 * @param reading the partitions that are being read; another thread changes them
 * @param lag gets the number about once a second
 */
record KafkaLag(
    Admin admin,
    IsolationLevel isolation,
    SourceNode node,
    Map<TopicPartition, String> names,
    Map<TopicPartition, KafkaPart> reading,
    LongConsumer lag) {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  void start(Jobs jobs) {
    // A partition without a leader keeps its last end.
    Map<String, Long> ends = new HashMap<>();
    jobs.every("kafka-lag", PAUSE, () -> count(ends));
  }

  private void count(Map<String, Long> ends) throws InterruptedException {
    Map<TopicPartition, String> own = new HashMap<>(names);
    own.values().removeIf(name -> !node.reads(name));
    findEnds(own, ends);
    long sum = 0;
    for (Map.Entry<TopicPartition, String> each : own.entrySet()) {
      KafkaPart part = reading.get(each.getKey());
      long done = part == null ? node.position(each.getValue()) : part.done();
      sum += done < 0 ? 0 : Math.max(0, ends.getOrDefault(each.getValue(), 0L) - done);
    }
    lag.accept(sum);
  }

  private void findEnds(Map<TopicPartition, String> own, Map<String, Long> ends)
      throws InterruptedException {
    ends.keySet().retainAll(new HashSet<>(own.values()));
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    own.keySet().forEach(partition -> request.put(partition, OffsetSpec.latest()));
    ListOffsetsResult answers = admin.listOffsets(request, new ListOffsetsOptions(isolation));
    for (Map.Entry<TopicPartition, String> each : own.entrySet()) {
      try {
        ends.put(each.getValue(), answers.partitionResult(each.getKey()).get().offset());
      } catch (ExecutionException unavailable) {
        // The reader reports errors of the brokers.
      }
    }
  }
}
