package io.distric.source.kafka;

import io.distric.command.RefusedRecord;
import io.distric.source.Delivery;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import java.util.ArrayList;
import java.util.Collection;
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
 * position of a part moves when its whole batch is processed.
 */
final class KafkaBacklog {

  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long BYTES_MAX = 4 << 20;

  /** The replicated state has the offset of each accepted record of an unfinished batch. */
  private static final long READ_MAX = 100_000;

  /** The invalid records of a batch are stored in one log entry. */
  private static final int INVALID_MAX = 500;

  private final SourceNode node;
  private final Delivery delivery;

  /** The unfinished batches by the names of their parts. */
  private final Map<String, Batch> batches = new HashMap<>();

  private final List<SourceRecord> waiting = new ArrayList<>();
  private boolean refused;

  private long triedAt;

  /** The records of a part after its position. */
  private static final class Batch {
    private final KafkaPart part;
    private final List<RefusedRecord> invalid = new ArrayList<>();
    private long end;
    private long read;

    /** Whether the node has refused one of its records at the last attempt. */
    private boolean refused;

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
    batch.end = end;
    batch.read += records;
  }

  void add(SourceRecord record) {
    waiting.add(record);
  }

  void add(RefusedRecord invalid) {
    Objects.requireNonNull(batches.get(invalid.part())).invalid.add(invalid);
  }

  /** Drops the records of all other parts. They are read again from their stored positions. */
  void retain(Collection<KafkaPart> parts) {
    if (batches.values().removeIf(batch -> !parts.contains(batch.part))) {
      waiting.removeIf(record -> !batches.containsKey(record.place().part()));
      refused &= !waiting.isEmpty();
    }
  }

  /** Returns whether the node has refused records at the last attempt. */
  boolean waits() {
    return refused;
  }

  /** Returns the parts that must not be read at the moment. */
  Set<KafkaPart> paused(Collection<KafkaPart> parts) {
    if (!refused) {
      return Set.of();
    }
    double use = use();
    // A part without refused records can have the signals for the others, so it stops later.
    return parts.stream()
        .filter(part -> use >= (waits(part) ? 1 : 2) || hasManyInvalid(part))
        .collect(Collectors.toSet());
  }

  private boolean waits(KafkaPart part) {
    Batch batch = batches.get(part.name());
    return batch != null && batch.refused;
  }

  private boolean hasManyInvalid(KafkaPart part) {
    Batch batch = batches.get(part.name());
    return batch != null && batch.invalid.size() >= INVALID_MAX;
  }

  /** Returns the highest use of a limit, of which 1 is the whole. */
  private double use() {
    double records = (double) waiting.size() / Math.max(1, node.backlogMax());
    double bytes = waiting.stream().mapToLong(it -> it.content().length).sum();
    double read = batches.values().stream().mapToLong(it -> it.read).sum();
    return Math.max(records, Math.max(bytes / BYTES_MAX, read / READ_MAX));
  }

  /**
   * Passes the records to the node, unless it has just refused some and is still full.
   *
   * @return the parts that have to be read again from their stored positions
   */
  List<KafkaPart> offer() throws InterruptedException {
    boolean early = refused && System.nanoTime() - triedAt < REPEAT_NANOS && node.backlogMax() > 0;
    return batches.isEmpty() || early ? List.of() : finish(delivery.offer(List.copyOf(waiting)));
  }

  /** Does the same, and returns when no record waits. */
  List<KafkaPart> drain() throws InterruptedException {
    return finish(delivery.send(List.copyOf(waiting)));
  }

  private List<KafkaPart> finish(Delivery.Result result) throws InterruptedException {
    triedAt = System.nanoTime();
    waiting.clear();
    waiting.addAll(result.waiting());
    refused = !waiting.isEmpty();
    result.refused().forEach(this::add);
    Set<String> open = waiting.stream().map(it -> it.place().part()).collect(Collectors.toSet());
    List<KafkaPart> left = new ArrayList<>();
    for (Batch batch : List.copyOf(batches.values())) {
      KafkaPart part = batch.part;
      batch.refused = open.contains(part.name());
      if (batch.refused) {
        continue;
      }
      batches.remove(part.name());
      if (result.reassigned().contains(part.name())) {
        // Another node reads the records that this one has not delivered.
        left.add(part);
      } else if (batch.invalid.isEmpty()) {
        part.moveTo(batch.end);
      } else if (!part.store(batch.end, batch.invalid)) {
        // Must be stored first: with the next batch, all earlier records count as processed.
        left.add(part);
      }
    }
    return left;
  }
}
