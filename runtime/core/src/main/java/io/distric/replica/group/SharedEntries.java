package io.distric.replica.group;

import io.distric.replica.EntrySharing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Joins the parts that arrive at a leader while an entry is in flight into the next entry.
 * Thread-safe. Parts that wait at the same time have no order, so each sender has one at a time.
 */
final class SharedEntries {

  /**
   * Parts of this size together wait no longer, because a larger entry would save little. It is
   * below the lowest {@code replica.entryBytesMax}, so joining makes no entry too large.
   */
  static final int WAITING_BYTES_MAX = 60 << 10;

  private final EntrySharing sharing;
  private final Function<byte[], CompletableFuture<Object>> log;
  private List<Part> waiting = new ArrayList<>();
  private int waitingBytes;
  private int inflight;

  private record Part(byte[] bytes, CompletableFuture<Object> result) {}

  /**
   * Creates an empty queue.
   *
   * @param log proposes an entry, as {@code ReplicaGroup.submit}
   */
  SharedEntries(EntrySharing sharing, Function<byte[], CompletableFuture<Object>> log) {
    this.sharing = sharing;
    this.log = log;
  }

  EntrySharing sharing() {
    return sharing;
  }

  /** Completes with the result of a part, and fails as the entry that has it. */
  CompletableFuture<Object> submit(byte[] bytes) {
    Part part = new Part(bytes, new CompletableFuture<>());
    write(add(part));
    return part.result;
  }

  /** Returns the parts for an entry that is due. */
  private synchronized List<Part> add(Part part) {
    if (part.bytes.length >= WAITING_BYTES_MAX || inflight == 0) {
      inflight++;
      return List.of(part);
    }
    List<Part> due = waitingBytes + part.bytes.length > WAITING_BYTES_MAX ? take() : List.of();
    waiting.add(part);
    waitingBytes += part.bytes.length;
    return due;
  }

  private synchronized List<Part> take() {
    List<Part> due = waiting;
    waiting = new ArrayList<>();
    waitingBytes = 0;
    inflight += due.isEmpty() ? 0 : 1;
    return due;
  }

  private synchronized List<Part> takeAfterEntry() {
    inflight--;
    return take();
  }

  private void write(List<Part> parts) {
    if (parts.isEmpty()) {
      return;
    }
    List<byte[]> bytes = parts.stream().map(Part::bytes).toList();
    // An exception must fail the parts, and must not keep later ones waiting.
    var _ =
        CompletableFuture.completedFuture(bytes)
            .thenCompose(all -> log.apply(all.size() == 1 ? all.getFirst() : sharing.join(all)))
            .thenApply(result -> bytes.size() == 1 ? List.of(result) : sharing.split(bytes, result))
            .whenComplete(
                (results, failure) -> {
                  write(takeAfterEntry());
                  complete(parts, results, failure);
                });
  }

  private static void complete(
      List<Part> parts, List<Object> results, @Nullable Throwable failure) {
    for (int i = 0; i < parts.size(); i++) {
      if (failure == null) {
        parts.get(i).result.complete(results.get(i));
      } else {
        parts.get(i).result.completeExceptionally(failure);
      }
    }
  }
}
