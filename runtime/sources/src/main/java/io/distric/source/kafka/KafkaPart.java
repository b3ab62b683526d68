package io.distric.source.kafka;

import io.distric.command.RefusedRecord;
import io.distric.source.SourceNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Confined to the thread of the {@link KafkaReader}, except for {@link #done}. The position in a
 * topic partition that this node reads.
 *
 * <p>After Kafka has lost records, it writes new ones with the same offsets, which the cluster
 * would take for repetitions. Their leader epoch is higher, though. So the cluster stores the
 * highest epoch before it gets records of this epoch.
 */
final class KafkaPart {

  /** Mark with the highest leader epoch of the records that were passed to the cluster. */
  private static final String EPOCH = "epoch";

  /** Mark with an offset that was read, and whose record Kafka has lost. */
  private static final String LOST = "lost";

  /** Mark with the offset of the last damaged batch, so that each coordinator knows it. */
  private static final String DAMAGED = "damaged";

  /** Mark with the offset of the last damaged batch that an operator has given up. */
  private static final String SKIPPED = "skipped";

  private final SourceNode node;
  private final String name;

  /** Earlier readers have passed no record with this offset or a higher one to the cluster. */
  private final long takenEnd;

  /** All records before this offset were processed. */
  private volatile long done;

  /** The last position that the node has stored; -1: none. */
  private volatile long stored;

  /** The batch at which reading has stopped, or null. */
  private @Nullable KafkaDamage damage;

  /**
   * Continues at the stored position.
   *
   * @param first returns the first offset, if the partition was never read
   */
  KafkaPart(SourceNode node, String name, LongSupplier first) {
    this.node = node;
    this.name = name;
    this.stored = node.position(name);
    this.takenEnd = node.takenEnd(name);
    this.done = stored < 0 ? first.getAsLong() : stored;
  }

  String name() {
    return name;
  }

  long done() {
    return done;
  }

  @Nullable KafkaDamage damage() {
    return damage;
  }

  /** Stops reading at a damaged batch, or continues if there is none. */
  void stopAt(@Nullable KafkaDamage found) throws InterruptedException {
    damage = found;
    if (found != null && found.offset() > node.mark(name, DAMAGED)) {
      // If this fails, the next check of the batch repeats it.
      var _ = isStored(node.raiseMark(name, DAMAGED, found.offset()));
    }
  }

  /** See {@link io.distric.source.Source#skip}. Any thread of any coordinator. */
  static Optional<CompletableFuture<Void>> allowSkip(SourceNode node, String name, long offset) {
    return node.mark(name, DAMAGED) == offset && node.position(name) <= offset
        ? Optional.of(node.raiseMark(name, SKIPPED, offset))
        : Optional.empty();
  }

  boolean maySkip(KafkaDamage found) {
    return node.mark(name, SKIPPED) == found.offset();
  }

  /** Returns a position with its epoch, with which the client checks that Kafka still has it. */
  OffsetAndMetadata withEpoch(long offset) {
    long epoch = node.mark(name, EPOCH);
    return new OffsetAndMetadata(
        offset, epoch < 0 ? Optional.empty() : Optional.of((int) epoch), "");
  }

  /**
   * Returns the first offset in a batch that had another record when it was read before. The client
   * checks only the offsets before the position, but the cluster can have taken higher ones.
   *
   * @param next the position after the records
   */
  OptionalLong firstReplaced(List<ConsumerRecord<byte[], byte[]>> records, OffsetAndMetadata next) {
    long epoch = node.mark(name, EPOCH);
    if (epoch < 0 || done >= takenEnd) {
      return OptionalLong.empty();
    }
    for (ConsumerRecord<byte[], byte[]> record : records) {
      if (record.offset() < takenEnd && record.leaderEpoch().orElse(-1) > epoch) {
        return OptionalLong.of(record.offset());
      }
    }
    return next.offset() <= takenEnd && next.leaderEpoch().orElse(-1) > epoch
        ? OptionalLong.of(next.offset() - 1)
        : OptionalLong.empty();
  }

  /** Stores the epoch of the last record before a position, if it is a new one. */
  CompletableFuture<Void> storeEpoch(OffsetAndMetadata next) {
    int epoch = next.leaderEpoch().orElse(-1);
    // The mark must cover all records that were taken.
    return epoch > node.mark(name, EPOCH) && next.offset() >= takenEnd
        ? node.raiseMark(name, EPOCH, epoch)
        : CompletableFuture.completedFuture(null);
  }

  /** Notes that all records before an offset were processed. {@link #store()} stores it. */
  void moveTo(long next) {
    done = next;
  }

  /** Stores the position, if it has changed. */
  CompletableFuture<Void> store() {
    long next = done;
    return next > stored
        ? node.advance(name, next, List.of()).thenRun(() -> stored = next)
        : CompletableFuture.completedFuture(null);
  }

  /** Stores a position with the refused records before it. Returns whether that has succeeded. */
  boolean store(long next, List<RefusedRecord> refused) throws InterruptedException {
    boolean isStored = isStored(node.advance(name, next, refused));
    if (isStored) {
      done = next;
      stored = next;
    }
    return isStored;
  }

  /** Stores that Kafka has lost a record that was read. No node reads this partition again. */
  CompletableFuture<Void> storeLoss(long offset) {
    return node.raiseMark(name, LOST, offset);
  }

  /** Returns the offset of {@link #storeLoss}, or -1. */
  static long loss(SourceNode node, String name) {
    return node.mark(name, LOST);
  }

  /** Waits for the node. Returns false if it could not store the change. */
  static boolean isStored(CompletableFuture<Void> storing) throws InterruptedException {
    try {
      storing.get();
      return true;
    } catch (ExecutionException unavailable) {
      return false;
    }
  }
}
