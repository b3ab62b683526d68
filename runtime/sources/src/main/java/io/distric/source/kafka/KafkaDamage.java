package io.distric.source.kafka;

import io.distric.packages.PackageFaults;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A batch of records that the client cannot read. Its errors do not always name the partition, and
 * never the end of the batch. So a consumer of its own tries single offsets.
 *
 * @param offset the position of the reader before the batch
 * @param reason the first cause of the error. For a wrong checksum, it identifies the batch
 * @param foundAt when it was last confirmed, see {@link System#nanoTime}
 */
record KafkaDamage(TopicPartition partition, long offset, String reason, long foundAt) {

  private static final Duration ANSWER = Duration.ofSeconds(10);

  /** Returns whether an error of a poll can come from the bytes of a batch. */
  static boolean canCause(RuntimeException failed) {
    return (failed.getClass() == KafkaException.class
            || failed instanceof CorruptRecordException
            || failed instanceof InvalidRecordException
            // The client throws this one if the broker cannot read the header of a batch.
            || failed.getClass() == IllegalStateException.class)
        // Intact records also fail if the library for their compression is missing.
        && !(KafkaFaults.root(failed) instanceof Error)
        && PackageFaults.note(failed).isEmpty();
  }

  /** Returns the damage that has failed a poll at these positions, or else throws its error. */
  static KafkaDamage find(
      KafkaSettings settings,
      KafkaConsumer<?, ?> consumer,
      Map<TopicPartition, Long> positions,
      RuntimeException failed) {
    Set<TopicPartition> paused = consumer.paused();
    Map<TopicPartition, Long> ends = consumer.endOffsets(positions.keySet());
    String text = String.valueOf(failed.getMessage());
    return positions.entrySet().stream()
        .filter(it -> !paused.contains(it.getKey()))
        .filter(it -> it.getValue() < ends.getOrDefault(it.getKey(), 0L))
        // Most errors name the partition, which saves the other attempts.
        .sorted(Comparator.comparing(it -> !text.contains(it.getKey().toString())))
        .flatMap(it -> at(settings, it.getKey(), it.getValue()).stream())
        .findFirst()
        .orElseThrow(() -> failed);
  }

  /** Reads at an offset before the end of a partition, and returns the damage there. */
  static Optional<KafkaDamage> at(KafkaSettings settings, TopicPartition partition, long offset) {
    KafkaConsumer<byte[], byte[]> consumer = settings.consumer(new UnpackedBytes());
    try {
      consumer.assign(List.of(partition));
      consumer.seek(partition, offset);
      if (consumer.poll(ANSWER).nextOffsets().isEmpty()) {
        throw new TimeoutException("Kafka sends no records of " + partition);
      }
      return Optional.empty();
    } catch (OffsetOutOfRangeException deleted) {
      // The reader reports the gap.
      return Optional.empty();
    } catch (RuntimeException failed) {
      if (!canCause(failed)) {
        throw failed;
      }
      String reason = String.valueOf(KafkaFaults.root(failed).getMessage());
      return Optional.of(new KafkaDamage(partition, offset, reason, System.nanoTime()));
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  /** Returns the first offset after the batch, by bisection up to the end of the partition. */
  long end(KafkaSettings settings, long partitionEnd) {
    long inside = offset;
    long behind = Math.max(partitionEnd, offset + 1);
    while (behind - inside > 1) {
      long middle = inside + (behind - inside) / 2;
      if (at(settings, partition, middle).filter(it -> it.reason.equals(reason)).isPresent()) {
        inside = middle;
      } else {
        behind = middle;
      }
    }
    return behind;
  }
}
