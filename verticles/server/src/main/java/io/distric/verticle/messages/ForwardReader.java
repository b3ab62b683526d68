package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Reads a journal from a time on. Confined to one thread; blocks. */
final class ForwardReader {

  private static final int EVENTS_AT_ONCE = 100;

  private final EventJournal journal;
  private final int partition;
  private final long since;
  private final Consumer<String> gaps;
  private final Deque<EventBatch> ahead = new ArrayDeque<>();
  private long unread;

  /**
   * Creates a reader.
   *
   * @param index the {@link #index} of an earlier reader, or 0 to begin shortly before the time
   * @param gaps gets a sentence for each missing part
   */
  ForwardReader(EventJournal journal, int partition, long since, long index, Consumer<String> gaps)
      throws IOException {
    this.journal = journal;
    this.partition = partition;
    this.since = since;
    this.gaps = gaps;
    this.unread = index;
    if (index == 0) {
      noteDeleted();
      unread = search(since - StoredMessages.SKEW_MILLIS);
    }
  }

  /** Returns the time of the next entry; the maximum at the end. */
  long time() throws IOException {
    while (ahead.isEmpty()) {
      try {
        ahead.addAll(journal.read(unread, EVENTS_AT_ONCE));
        if (ahead.isEmpty()) {
          return Long.MAX_VALUE;
        }
        unread = ahead.getLast().index() + 1;
      } catch (EventJournal.GapException missing) {
        noteMissing(missing);
        unread = Math.max(unread + 1, missing.to());
      }
    }
    return ahead.getFirst().events().getFirst().time();
  }

  /** Returns the events of the entry that {@link #time} has found. */
  List<Event> take() {
    return ahead.removeFirst().events();
  }

  /** Returns the index of the next entry. */
  long index() {
    return ahead.isEmpty() ? unread : ahead.getFirst().index();
  }

  /** Returns the number of entries that follow. */
  long left() {
    return Math.max(0, journal.lastIndex() + 1 - index());
  }

  private void noteMissing(EventJournal.GapException missing) throws IOException {
    if (journal.isDeleted(missing)) {
      noteDeleted();
    } else {
      gaps.accept(
          "this node lacks the entries %d to %d of partition %d; another coordinator may have them"
              .formatted(missing.from(), missing.to() - 1, partition));
    }
  }

  private void noteDeleted() throws IOException {
    if (journal.completeSince() > since) {
      gaps.accept(
          ("the journal of partition %d begins after the start of the period; see"
                  + " journal.retention and journal.retentionBytes")
              .formatted(partition));
    }
  }

  /** Returns an index before which the journal has no event of a time or later. */
  private long search(long time) throws IOException {
    long low = Math.max(1, journal.firstIndex());
    long high = journal.lastIndex();
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (timeAt(middle) < time) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Returns the time of the first event from an index on; the maximum if it is unknown. */
  private long timeAt(long index) throws IOException {
    try {
      List<EventBatch> found = journal.read(index, 1);
      return found.isEmpty() ? Long.MAX_VALUE : found.getFirst().events().getFirst().time();
    } catch (EventJournal.GapException missing) {
      return Long.MAX_VALUE;
    }
  }
}
