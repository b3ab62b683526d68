package io.distric.verticle.evaluate;

import io.distric.protocol.InboundMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The batches that wait for a stage, in the order of their arrival. Batches that hold memory go
 * before the others, because these may be waiting for this memory. Confined to the evaluator's
 * context.
 */
final class BatchQueue {

  private final Deque<Batch> holding = new ArrayDeque<>();
  private final Deque<Batch> others = new ArrayDeque<>();

  void add(Batch batch) {
    (batch.holdsMemory() ? holding : others).add(batch);
  }

  /** Lets the rest of a batch keep its place. */
  void addFirst(Batch rest) {
    others.addFirst(rest);
  }

  boolean isEmpty() {
    return holding.isEmpty() && others.isEmpty();
  }

  /**
   * Removes the next batch, or returns null if there is none.
   *
   * @param hasRoom false: only a batch that holds memory can leave
   */
  @Nullable Batch poll(boolean hasRoom) {
    return holding.isEmpty() && hasRoom ? others.poll() : holding.poll();
  }

  /** Removes the first batches that hold no memory and arrived before a time. */
  List<Batch> removeOlder(long epochMillis) {
    List<Batch> removed = new ArrayList<>();
    while (!others.isEmpty() && others.element().open().receivedAt() < epochMillis) {
      removed.add(others.remove());
    }
    return removed;
  }

  /** Removes some messages from the batches that hold no memory, and returns them. */
  Map<Batch, List<InboundMessage>> remove(Predicate<InboundMessage> selected) {
    Map<Batch, List<InboundMessage>> removed = new LinkedHashMap<>();
    for (Batch batch : others) {
      List<InboundMessage> messages = batch.open().messages().stream().filter(selected).toList();
      if (!messages.isEmpty()) {
        removed.put(batch, messages);
        batch.remove(selected);
      }
    }
    others.removeIf(batch -> batch.size() == 0);
    return removed;
  }
}
