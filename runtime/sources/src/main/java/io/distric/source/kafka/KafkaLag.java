package io.distric.source.kafka;

import io.distric.command.SourceOffset;
import io.distric.job.Jobs;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where the partitions of this node stand. It is a job of its own, because the reader can
 * wait for the node for a long time.
 *
 * @param names the names of all partitions; another thread changes them
 * @param reading the partitions that are being read; another thread changes them
 * @param faults returns why the reader has stopped at a partition, or null
 * @param listener gets the partitions about once a second
 */
record KafkaLag(
    Admin admin,
    IsolationLevel isolation,
    SourceNode node,
    Map<TopicPartition, String> names,
    Map<TopicPartition, KafkaPart> reading,
    Function<TopicPartition, @Nullable String> faults,
    Consumer<List<Source.Partition>> listener) {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A transaction that blocks a partition for this time is a fault. */
  private static final long TRANSACTION_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * The end of a partition.
   *
   * @param readable the first offset of an open transaction, or else {@code last}
   * @param last the offset after the last record
   * @param openSince when that transaction was first seen, see {@link System#nanoTime}
   */
  private record End(long readable, long last, long openSince) {

    boolean isOpen() {
      return readable < last;
    }

    boolean blocks(long position) {
      return isOpen() && position >= readable && System.nanoTime() - openSince > TRANSACTION_NANOS;
    }
  }

  void start(Jobs jobs) {
    // A partition without a leader keeps its last end.
    Map<String, End> ends = new HashMap<>();
    jobs.every("kafka-lag", PAUSE, () -> count(ends));
  }

  private void count(Map<String, End> ends) throws InterruptedException {
    Map<TopicPartition, String> own = new HashMap<>(names);
    own.values().removeIf(name -> !node.reads(name));
    findEnds(own, ends);
    List<Source.Partition> all = new ArrayList<>();
    own.forEach(
        (partition, name) -> {
          KafkaPart part = reading.get(partition);
          long done = part == null ? node.position(name) : part.done();
          End end = ends.getOrDefault(name, new End(0, 0, 0));
          String fault =
              Objects.requireNonNullElse(
                  faults.apply(partition),
                  end.blocks(done) ? KafkaFaults.transaction(partition, end.readable) : "");
          long lag = done < 0 ? 0 : Math.max(0, end.last - done);
          all.add(new Source.Partition(SourceOffset.name(name), done, lag, fault));
        });
    all.sort(Comparator.comparing(Source.Partition::name));
    listener.accept(List.copyOf(all));
  }

  private void findEnds(Map<TopicPartition, String> own, Map<String, End> ends)
      throws InterruptedException {
    ends.keySet().retainAll(new HashSet<>(own.values()));
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    own.keySet().forEach(partition -> request.put(partition, OffsetSpec.latest()));
    ListOffsetsResult readable = admin.listOffsets(request, new ListOffsetsOptions(isolation));
    ListOffsetsResult last =
        admin.listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED));
    for (Map.Entry<TopicPartition, String> each : own.entrySet()) {
      try {
        long first = readable.partitionResult(each.getKey()).get().offset();
        End old = ends.get(each.getValue());
        ends.put(
            each.getValue(),
            new End(
                first,
                last.partitionResult(each.getKey()).get().offset(),
                old != null && old.isOpen() && old.readable == first
                    ? old.openSince
                    : System.nanoTime()));
      } catch (ExecutionException unavailable) {
        // The reader reports errors of the brokers.
      }
    }
  }
}
