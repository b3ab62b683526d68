package io.distric.verticle.service;

import io.distric.api.Event;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Reads a journal in blocks, from a time back to its start. Confined to one thread; blocks. */
final class BackwardReader {

  private static final int BLOCK_ENTRIES = 128;
  private static final int EVENTS_AT_ONCE = 100;

  private final EventJournal journal;
  private final long first;
  private long end;
  private long oldest = Long.MAX_VALUE;
  private long events;
  private boolean gaps;

  /** Begins with the last entry that has an event at or before a time. */
  BackwardReader(EventJournal journal, long time) throws IOException {
    this.journal = journal;
    this.first = Math.max(1, journal.firstIndex());
    long low = first;
    long high = journal.lastIndex() + 1;
    while (low < high) {
      long middle = (low + high) >>> 1;
      List<EventBatch> found = read(middle, 1);
      if (found.isEmpty() || found.getFirst().events().getFirst().time() > time) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    this.end = low;
    this.gaps = false;
  }

  boolean hasMore() {
    return end > first;
  }

  /** Passes on the events of the next older block. */
  void readBlock(Consumer<Event> taker) throws IOException {
    long start = Math.max(first, end - BLOCK_ENTRIES);
    for (long index = start; index < end; ) {
      List<EventBatch> batches = read(index, EVENTS_AT_ONCE);
      for (EventBatch batch : batches) {
        events += batch.events().size();
        if (batch.index() < end) {
          oldest = Math.min(oldest, batch.events().getFirst().time());
          batch.events().forEach(taker);
        }
      }
      index = batches.isEmpty() ? end : batches.getLast().index() + 1;
    }
    end = start;
  }

  /** The time of the oldest event so far. No event that is still unread is later. */
  long oldest() {
    return oldest;
  }

  /** The number of events that were read. */
  long events() {
    return events;
  }

  /** Whether the blocks lacked entries. */
  boolean hasGaps() {
    return gaps;
  }

  private List<EventBatch> read(long index, int eventsMax) throws IOException {
    for (long from = index; from <= journal.lastIndex(); ) {
      try {
        return journal.read(from, eventsMax);
      } catch (EventJournal.GapException gap) {
        gaps = true;
        from = Math.max(from + 1, gap.to());
      }
    }
    return List.of();
  }
}
