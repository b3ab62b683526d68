package io.distric.workflow.state.messages;

import io.distric.access.Sha256;
import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.message.DedupIndex;
import io.distric.message.DedupLog;
import io.distric.message.ForgottenIds;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The ids of recently accepted messages with their receipts, to recognize repeated messages. The
 * oldest ids of the largest {@link DedupQueue} are removed first; this depends only on their size,
 * number and engine time, so that all replicas remove the same ones. Only the apply thread changes
 * it. {@link #contains} can be called on event loops, because it waits for a single operation at
 * most.
 */
public final class DedupWindow implements StatePart<DedupWindow.Change> {

  /** Estimated bytes for each record's length and index entry. */
  static final int OVERHEAD = 24;

  /** Maximum number of ids. The index becomes slow with more. */
  static final int KEYS_MAX = 1 << 23;

  private final DedupQueue ordinary = new DedupQueue();

  /** The records by their minimum lifetime in days, which is 0 for the ordinary ones. */
  private final SortedMap<Integer, DedupQueue> queues =
      new TreeMap<>(Collections.singletonMap(0, ordinary));

  private final WireWriter scratch = new WireWriter(512);

  private final ForgottenIds forgotten = new ForgottenIds();
  private long salt;
  private boolean salted;
  private int keys;
  private long bytes;

  /** A change of the window. A {@link DedupRecord} is added, and hides older ones with its key. */
  sealed interface Change permits DedupRecord, Erased, Resent, Settled, Changed {}

  /** A repeated message has sent signals to restarts, and so has another receipt. */
  public record Resent(String client, String messageId, Outcome.Accepted receipt)
      implements Change {}

  /**
   * A kept signal of a message was delivered or refused, or has expired.
   *
   * @param place see {@link KeptSignals.Kept}
   */
  public record Settled(String client, String messageId, int place, SignalReceipt signal)
      implements Change {}

  /** The signal at a place in the receipt of a message has another result, whatever it had. */
  public record Changed(String client, String messageId, int place, SignalReceipt signal)
      implements Change {

    private Outcome.Accepted appliedTo(Outcome.Accepted receipt) {
      // After the window, another message can have the id.
      boolean fits =
          place < receipt.signals().size()
              && receipt.signals().get(place).name().equals(signal.name());
      return fits ? receipt.withSignal(place, signal) : receipt;
    }
  }

  /**
   * Records lose their values, but still recognize repetitions.
   *
   * @param ids the time of each record, and the hash of its key
   */
  public record Erased(List<UUID> ids) implements Change {}

  public int keys() {
    return keys;
  }

  /** Returns the estimated memory in bytes, which {@code dedupBytesMax} limits. */
  public long bytes() {
    return bytes;
  }

  /** Returns the engine time of the oldest ordinary record, or {@link Long#MAX_VALUE}. */
  public long oldest() {
    return ordinary.oldest();
  }

  /** Returns the notes about ids that were removed before the end of the window. Any thread. */
  public ForgottenIds forgotten() {
    return forgotten;
  }

  public long salt() {
    return salt;
  }

  /** See {@code PartitionEngine.origin}. It does not reveal the salt. */
  public String origin() {
    return Sha256.hex("origin " + salt).substring(0, 24);
  }

  public boolean salted() {
    return salted;
  }

  /** Sets a random start value of the hashes, so that clients cannot choose ids that collide. */
  public void salt(long entropy) {
    salt = entropy;
    salted = true;
  }

  /** Returns the record of a message, or null. */
  public synchronized @Nullable DedupRecord find(String client, String messageId) {
    WireReader found = reader(client, messageId);
    return found == null ? null : DedupRecord.readFrom(found);
  }

  /** Returns whether there is a record of a message. Any thread. */
  public synchronized boolean contains(String client, String messageId) {
    return reader(client, messageId) != null;
  }

  private @Nullable WireReader reader(String client, String messageId) {
    long hash = key(client, messageId);
    for (DedupQueue queue : queues.values()) {
      WireReader found = queue.find(hash, scratch.buffer(), scratch.size());
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.DEDUP;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case DedupRecord added -> add(0, added);
      case Erased(List<UUID> ids) -> ids.forEach(this::erase);
      case Resent it -> amend(it.client, it.messageId, _ -> it.receipt);
      case Changed it -> amend(it.client, it.messageId, it::appliedTo);
      case Settled it ->
          amend(it.client, it.messageId, receipt -> settled(receipt, it.place, it.signal));
    }
  }

  /** Adds a record with another receipt. It keeps the time, by which an erasure finds both. */
  private synchronized void amend(
      String client, String messageId, UnaryOperator<Outcome.Accepted> change) {
    long hash = key(client, messageId);
    for (Map.Entry<Integer, DedupQueue> queue : queues.entrySet()) {
      WireReader found = queue.getValue().find(hash, scratch.buffer(), scratch.size());
      if (found != null) {
        DedupRecord old = DedupRecord.readFrom(found);
        if (!old.isErased()) {
          add(
              queue.getKey(),
              new DedupRecord(
                  client, messageId, old.bodyHash(), old.time(), change.apply(old.receipt())));
        }
        return;
      }
    }
  }

  private static Outcome.Accepted settled(
      Outcome.Accepted receipt, int place, SignalReceipt result) {
    // A signal that was kept below level 9 does not know its place.
    for (int i = place; i < receipt.signals().size(); i++) {
      SignalReceipt signal = receipt.signals().get(i);
      if (signal.status() == SignalStatus.KEPT
          && signal.workflow().equals(result.workflow())
          && signal.name().equals(result.name())) {
        return receipt.withSignal(i, result);
      }
    }
    return receipt;
  }

  private synchronized void erase(UUID id) {
    for (DedupQueue queue : queues.values()) {
      queue.erase(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
  }

  /** Adds a record, which lasts for at least a number of days. */
  synchronized void add(int days, DedupRecord added) {
    long hash = key(added.client(), added.messageId());
    scratch.clear();
    added.writeTo(scratch, hash);
    queue(days).append(hash, new Slice(scratch.buffer(), 0, scratch.size()));
    count(scratch.size());
  }

  /** Removes old records until all limits are met. */
  public void trim(long now, long windowMillis, long bytesMax) {
    for (Map.Entry<Integer, DedupQueue> queue : queues.entrySet()) {
      long lifetime = Math.max(windowMillis, TimeUnit.DAYS.toMillis(queue.getKey()));
      while (queue.getValue().oldest() < now - lifetime) {
        removeOldest(queue.getValue());
      }
    }
    while (bytes > bytesMax || keys > KEYS_MAX) {
      DedupQueue largest = largest();
      forgotten.note(largest.oldest(), now);
      removeOldest(largest);
    }
  }

  /** Of equal queues, returns the one with the shortest lifetime. */
  private DedupQueue largest() {
    DedupQueue largest = ordinary;
    for (DedupQueue queue : queues.values()) {
      largest = queue.bytes() > largest.bytes() ? queue : largest;
    }
    return largest;
  }

  private synchronized void removeOldest(DedupQueue queue) {
    long before = queue.bytes();
    queue.removeOldest();
    bytes -= before - queue.bytes();
    keys--;
  }

  /** Returns a view of the current records, without the {@link #lasting} ones. */
  public DedupLog.Records records() {
    return ordinary.records();
  }

  /** Returns the queues that {@link LastingIds} stores, by their number of days. */
  public Map<Integer, DedupQueue> lasting() {
    return queues.tailMap(1);
  }

  @Override
  public Copy copy() {
    DedupList list = ordinary.list();
    return new Copy(list.size(), snapshot -> list.records().forEach(snapshot::record), list);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    restore(0, snapshot.slice());
  }

  void restore(int days, Slice packed) {
    if (keys == KEYS_MAX) {
      throw new IllegalStateException("there are more than " + KEYS_MAX + " message ids");
    }
    DedupRecord.requireValid(packed);
    queue(days).restore(packed);
    count(packed.length());
  }

  /** Call it after the last record of a snapshot, so that all are found. */
  public void indexRestored() {
    queues.values().forEach(DedupQueue::indexRestored);
  }

  private DedupQueue queue(int days) {
    return days == 0 ? ordinary : queues.computeIfAbsent(days, _ -> new DedupQueue());
  }

  private void count(int recordBytes) {
    keys++;
    bytes += recordBytes + OVERHEAD;
  }

  /** Writes the key of a message to {@link #scratch}, and returns its hash. */
  private long key(String client, String messageId) {
    scratch.clear();
    DedupRecord.writeKey(scratch, client, messageId);
    return Mix.mix(DedupIndex.hash(salt, scratch.buffer(), scratch.size()));
  }
}
