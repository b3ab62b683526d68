package io.distric.source.kafka;

import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.source.Delivery;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The records that were read, and that the node has not processed yet. Confined to the thread of
 * the {@link KafkaReader}.
 *
 * <p>While a partition of the cluster is full, the signals that would empty it can be far behind a
 * refused start. So the reader reads on, and the batch of a part grows. Each attempt passes all
 * waiting records in their order, and the node keeps those for one business key in this order. The
 * position of a part moves up to its first waiting record.
 */
final class KafkaBacklog {

  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** While nothing changes, the time between two attempts doubles up to this one. */
  private static final long REPEAT_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);

  private static final long BYTES_MAX = 4 << 20;

  /** The replicated state has the offset of each accepted record of an unfinished batch. */
  private static final long READ_MAX = 100_000;

  /** The invalid records that share a log entry. */
  private static final int ENTRY_RECORDS_MAX = 500;

  private final SourceNode node;
  private final Delivery delivery;

  /** The unfinished batches by the names of their parts. */
  private final Map<String, Batch> batches = new HashMap<>();

  private final List<SourceRecord> waiting = new ArrayList<>();
  private boolean refused;

  private long triedAt;
  private long repeatNanos = REPEAT_NANOS;

  /** Whether records were read after the last attempt. */
  private boolean extended;

  /** The records of a part after its position. */
  private static final class Batch {
    private final KafkaPart part;
    private final List<RefusedRecord> invalid = new ArrayList<>();
    private long end;
    private long read;

    Batch(KafkaPart part) {
      this.part = part;
    }
  }

  /**
   * Creates an empty backlog.
   *
   * @param onWaiting gets the reason when the node cannot take records
   */
  KafkaBacklog(SourceNode node, Consumer<String> onWaiting) {
    this.node = node;
    this.delivery = new Delivery(node, onWaiting);
  }

  /** Notes that a part was read up to an offset. Call it before adding its records. */
  void extend(KafkaPart part, long end, int records) {
    Batch batch = batches.computeIfAbsent(part.name(), _ -> new Batch(part));
    extended |= end != batch.end;
    batch.end = end;
    batch.read += records;
  }

  void add(SourceRecord record) {
    waiting.add(record);
  }

  void add(RefusedRecord invalid) {
    Objects.requireNonNull(batches.get(invalid.part())).invalid.add(invalid);
  }

  /**
   * Drops the records of all other parts, which are read again from their stored positions. A part
   * of which Kafka has lost records is never read again, so its records stay.
   */
  void retain(Collection<KafkaPart> parts) {
    if (batches.values().removeIf(batch -> !parts.contains(batch.part) && !hasEnded(batch.part))) {
      waiting.removeIf(record -> !batches.containsKey(record.place().part()));
      refused &= !waiting.isEmpty();
    }
  }

  private boolean hasEnded(KafkaPart part) {
    return KafkaPart.loss(node, part.name()) >= 0 && node.reads(part.name());
  }

  /** Returns whether the node has refused records at the last attempt. */
  boolean waits() {
    return refused;
  }

  /**
   * Returns whether no part may be read at the moment. If one were read on alone, its signals could
   * overtake the unread starts of another.
   */
  boolean isFull() {
    if (!refused) {
      return false;
    }
    long invalid = batches.values().stream().mapToLong(it -> it.invalid.size()).sum();
    return waiting.size() + invalid >= node.backlogMax()
        || waiting.stream().mapToLong(KafkaBacklog::bytes).sum() >= BYTES_MAX
        || batches.values().stream().mapToLong(it -> it.read).sum() >= READ_MAX;
  }

  private static long bytes(SourceRecord record) {
    Map<String, String> headers = record.context() == null ? Map.of() : record.context().headers();
    return record.content().length
        + headers.entrySet().stream()
            .mapToLong(it -> it.getKey().length() + it.getValue().length())
            .sum();
  }

  /**
   * Passes the records to the node, unless it has just refused some and is still full.
   *
   * @return the parts that have to be read again from their stored positions
   */
  List<KafkaPart> offer() throws InterruptedException {
    boolean early = System.nanoTime() - triedAt < (extended ? REPEAT_NANOS : repeatNanos);
    if (batches.isEmpty() || (refused && early && node.backlogMax() > 0)) {
      return List.of();
    }
    Delivery.Result result = delivery.offer(List.copyOf(waiting));
    boolean changed = extended || result.waiting().size() < waiting.size();
    repeatNanos = changed ? REPEAT_NANOS : Math.min(2 * repeatNanos, REPEAT_NANOS_MAX);
    triedAt = System.nanoTime();
    extended = false;
    waiting.clear();
    waiting.addAll(result.waiting());
    refused = !waiting.isEmpty();
    result.refused().forEach(this::add);
    return finishBatches(result.reassigned());
  }

  private List<KafkaPart> finishBatches(Set<String> reassigned) throws InterruptedException {
    Map<String, Long> firstWaiting =
        waiting.stream()
            .map(SourceRecord::place)
            .collect(Collectors.toMap(SourceOffset::part, SourceOffset::offset, Math::min));
    List<KafkaPart> left = new ArrayList<>();
    for (Batch batch : List.copyOf(batches.values())) {
      String name = batch.part.name();
      Long first = firstWaiting.get(name);
      if (first != null) {
        // If this fails, the next attempt repeats it.
        var _ = moveTo(batch, first);
        continue;
      }
      batches.remove(name);
      // Another node reads the records that this one has not delivered.
      if (reassigned.contains(name) || !moveTo(batch, batch.end)) {
        left.add(batch.part);
      }
    }
    return left;
  }

  /** Moves the position of a part within its batch. Returns whether that has succeeded. */
  private static boolean moveTo(Batch batch, long position) throws InterruptedException {
    // Must be stored first: all records before the position count as processed.
    List<RefusedRecord> invalid =
        batch.invalid.stream()
            .filter(record -> record.offset() < position)
            .sorted(Comparator.comparingLong(RefusedRecord::offset))
            .toList();
    for (int from = 0; from < invalid.size(); from += ENTRY_RECORDS_MAX) {
      int to = Math.min(invalid.size(), from + ENTRY_RECORDS_MAX);
      long next = to == invalid.size() ? position : invalid.get(to).offset();
      if (!batch.part.store(next, invalid.subList(from, to))) {
        return false;
      }
      batch.invalid.removeIf(record -> record.offset() < next);
    }
    batch.part.moveTo(position);
    batch.read = Math.min(batch.read, batch.end - position);
    return true;
  }
}
