package io.distric.verticle.authoring;

import io.distric.dsl.window.WindowHasher;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Confined to one thread. Passes on stored messages without repetitions. The messages that windows
 * counted swap places into the order of their counting, within a buffer of limited size.
 *
 * @param <T> a message
 */
public final class CountingOrder<T> {

  /** Memory of a message in addition to its text. */
  private static final int OVERHEAD_BYTES = 1500;

  private static final int REMEMBERED_MAX = 100_000;
  private static final int PAGE_BITS = 1 << 12;

  private final long bytesMax;
  private final Consumer<T> taker;

  /** An empty place is that of a counted message. */
  private final Deque<Optional<Entry<T>>> places = new ArrayDeque<>();

  private final Queue<Entry<T>> counted =
      new PriorityQueue<>(Comparator.comparingLong(Entry::sequence));

  /** Has one bit for each sequence number. */
  private final Map<Long, BitSet> seen = new HashMap<>();

  private final LongSummaryStatistics sequences = new LongSummaryStatistics();
  private final SequencedSet<Long> latestUncounted = new LinkedHashSet<>();
  private long bytes;
  private long passed;

  private record Entry<T>(T message, long sequence, int bytes) {}

  /** Creates an order whose waiting messages can take {@code bytesMax} of memory. */
  public CountingOrder(long bytesMax, Consumer<T> taker) {
    this.bytesMax = bytesMax;
    this.taker = taker;
  }

  /** Adds a message that windows counted. Its repetitions have the same sequence number. */
  public void addCounted(T message, long sequence, int length) {
    BitSet page = seen.computeIfAbsent(sequence / PAGE_BITS, _ -> new BitSet());
    int bit = (int) (sequence % PAGE_BITS);
    if (!page.get(bit)) {
      page.set(bit);
      sequences.accept(sequence);
      counted.add(new Entry<>(message, sequence, length));
      add(Optional.empty(), length);
    }
  }

  /** Adds another kept message. Its repetitions have the same identity. */
  public void addUncounted(T message, String identity, int length) {
    if (latestUncounted.add(WindowHasher.fingerprint(identity))) {
      addUnique(message, length);
    }
    if (latestUncounted.size() > REMEMBERED_MAX) {
      latestUncounted.removeFirst();
    }
  }

  /** Adds a message of a journal, which stores no repetitions. */
  public void addUnique(T message, int length) {
    add(Optional.of(new Entry<>(message, 0, length)), length);
  }

  private void add(Optional<Entry<T>> place, int length) {
    places.add(place);
    bytes += length + OVERHEAD_BYTES;
    while (!places.isEmpty() && (bytes > bytesMax || isNextKnown())) {
      passOne();
    }
  }

  private boolean isNextKnown() {
    return places.getFirst().isPresent() || counted.element().sequence() <= passed + 1;
  }

  private void passOne() {
    Entry<T> entry = places.removeFirst().orElseGet(counted::remove);
    bytes -= entry.bytes() + OVERHEAD_BYTES;
    passed = Math.max(passed, entry.sequence());
    taker.accept(entry.message());
  }

  /** Passes on the rest. Returns a note if counted messages are missing. */
  public Optional<String> finish() {
    while (!places.isEmpty()) {
      passOne();
    }
    long count = sequences.getCount();
    long missing = count == 0 ? 0 : sequences.getMax() - sequences.getMin() + 1 - count;
    return missing == 0
        ? Optional.empty()
        : Optional.of(missing + " messages that windows counted between the others are missing");
  }
}
