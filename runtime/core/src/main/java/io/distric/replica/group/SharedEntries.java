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
 *
 * <p>Under load, a sender returns with its next part right after its answer. If the next entry left
 * without it, each sender would get only every second entry. So the next entry leaves when these
 * senders are back, or after half the time that the last one took.
 */
final class SharedEntries {

  /**
   * Waiting parts leave at this total size, because a larger entry would save little. It is below
   * the lowest {@code replica.entryBytesMax}, so joining makes no entry too large.
   */
  static final int WAITING_BYTES_MAX = 60 << 10;

  /** An entry can take seconds if the log has no majority. */
  private static final long GATHERING_NANOS_MAX = 5_000_000;

  private final EntrySharing sharing;
  private final Function<byte[], CompletableFuture<Object>> log;
  private final Timer timer;
  private List<Part> waiting = new ArrayList<>();
  private int waitingBytes;
  private int inflight;

  /** The senders of the last entry that have not returned yet. Null before the first entry. */
  private @Nullable Gathering gathering;

  /** Tells the time, and runs tasks later. */
  interface Timer {
    long nanos();

    void schedule(long nanos, Runnable task);
  }

  private static final class Gathering {
    private final long end;
    private int missing;
    private boolean isScheduled;

    Gathering(long end, int missing) {
      this.end = end;
      this.missing = missing;
    }
  }

  private record Part(byte[] bytes, CompletableFuture<Object> result) {}

  /**
   * Creates an empty queue.
   *
   * @param log proposes an entry, as {@code ReplicaGroup.submit}
   */
  SharedEntries(
      EntrySharing sharing, Function<byte[], CompletableFuture<Object>> log, Timer timer) {
    this.timer = timer;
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
    write(takeIfDue());
    return part.result;
  }

  /** Returns the parts that leave at once, because they are large. */
  private synchronized List<Part> add(Part part) {
    if (gathering != null) {
      gathering.missing--;
    }
    if (part.bytes.length >= WAITING_BYTES_MAX) {
      inflight++;
      return List.of(part);
    }
    List<Part> due = waitingBytes + part.bytes.length > WAITING_BYTES_MAX ? take() : List.of();
    waiting.add(part);
    waitingBytes += part.bytes.length;
    return due;
  }

  private synchronized List<Part> takeIfDue() {
    if (waiting.isEmpty() || inflight > 0) {
      return List.of();
    }
    Gathering senders = gathering;
    long left = senders == null ? 0 : senders.end - timer.nanos();
    if (senders == null || senders.missing <= 0 || left <= 0) {
      return take();
    }
    if (!senders.isScheduled) {
      senders.isScheduled = true;
      timer.schedule(left, () -> write(giveUp(senders)));
    }
    return List.of();
  }

  private synchronized List<Part> giveUp(Gathering senders) {
    senders.missing = 0;
    return takeIfDue();
  }

  private synchronized List<Part> takeAfterEntry(int parts, long startedAt) {
    if (--inflight > 0) {
      return take();
    }
    long now = timer.nanos();
    gathering = new Gathering(now + Math.min((now - startedAt) / 2, GATHERING_NANOS_MAX), parts);
    return takeIfDue();
  }

  private synchronized List<Part> take() {
    List<Part> due = waiting;
    waiting = new ArrayList<>();
    waitingBytes = 0;
    inflight += due.isEmpty() ? 0 : 1;
    return due;
  }

  private void write(List<Part> parts) {
    if (parts.isEmpty()) {
      return;
    }
    long startedAt = timer.nanos();
    List<byte[]> bytes = parts.stream().map(Part::bytes).toList();
    // An exception must fail the parts, and must not keep later ones waiting.
    var _ =
        CompletableFuture.completedFuture(bytes)
            .thenCompose(all -> log.apply(all.size() == 1 ? all.getFirst() : sharing.join(all)))
            .thenApply(result -> bytes.size() == 1 ? List.of(result) : sharing.split(bytes, result))
            .whenComplete(
                (results, failure) -> {
                  write(takeAfterEntry(parts.size(), startedAt));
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
