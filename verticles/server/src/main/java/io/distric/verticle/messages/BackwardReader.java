package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Reads a journal in blocks, from a time back to its start. Confined to one thread; blocks. */
final class BackwardReader {

  private static final int BLOCK_ENTRIES_MAX = 128;
  private static final int BLOCK_BYTES = 4 << 20;
  private static final int EVENTS_AT_ONCE = 100;

  private final EventJournal journal;
  private final long first;
  private long end;
  private long oldest = Long.MAX_VALUE;
  private long events;
  private long bytes;
  private long blockEntries = 1;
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

  /** Passes on the events of the next older block. Blocks of large events have fewer entries. */
  void readBlock(Consumer<Event> taker) throws IOException {
    long start = Math.max(first, end - blockEntries);
    long bytesBefore = bytes;
    for (long index = start; index < end; ) {
      List<EventBatch> batches = read(index, (int) Math.min(EVENTS_AT_ONCE, end - index));
      for (EventBatch batch : batches) {
        events += batch.events().size();
        bytes += batch.events().stream().mapToLong(BackwardReader::size).sum();
        if (batch.index() < end) {
          oldest = Math.min(oldest, batch.events().getFirst().time());
          batch.events().forEach(taker);
        }
      }
      index = batches.isEmpty() ? end : batches.getLast().index() + 1;
    }
    end = start;
    long fitting = blockEntries * BLOCK_BYTES / Math.max(1, bytes - bytesBefore);
    blockEntries = Math.clamp(Math.min(fitting, 2 * blockEntries), 1, BLOCK_ENTRIES_MAX);
  }

  /** The time of the oldest event so far. No event that is still unread is later. */
  long oldest() {
    return oldest;
  }

  /** The number of events that were read. */
  long events() {
    return events;
  }

  /** The size of the messages and results in these events. */
  long bytes() {
    return bytes;
  }

  /** Whether the blocks lacked entries that retention has not deleted. */
  boolean hasGaps() {
    return gaps;
  }

  /** Returns the size of the message or result in an event. */
  static int size(Event event) {
    byte[] data =
        switch (event) {
          case Event.MessageAccepted it -> it.message() == null ? null : it.message().payload();
          case Event.RuleEmitted it -> it.data();
          case Event.SignalChanged it -> it.payload();
          case Event.InstanceChanged it -> it.output();
          case Event.TaskChanged it -> it.result();
          case Event.DeadLetterRemoved _, Event.Removed _ -> null;
          case Event.WaitTimedOut it -> it.step().result();
          case Event.ClusterChanged it -> it.data();
        };
    return data == null ? 0 : data.length;
  }

  private List<EventBatch> read(long index, int eventsMax) throws IOException {
    for (long from = index; from <= journal.lastIndex(); ) {
      try {
        return journal.read(from, eventsMax);
      } catch (EventJournal.GapException gap) {
        gaps |= !journal.isDeleted(gap);
        from = Math.max(from + 1, gap.to());
      }
    }
    return List.of();
  }
}
