package io.distric.source.kafka;

import io.distric.source.SourceNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs on a thread of its own until it is interrupted, because the reader can wait for the node for
 * a long time. Counts the records that this node has not processed yet.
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
    LongConsumer lag)
    implements Runnable {

  private static final long PAUSE_MILLIS = 1000;

  @Override
  public void run() {
    // A partition without a leader keeps its last end.
    Map<String, Long> ends = new HashMap<>();
    try {
      while (true) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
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
    } catch (InterruptedException closed) {
      // The reader interrupts this thread.
    }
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
