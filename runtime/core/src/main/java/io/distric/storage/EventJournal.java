package io.distric.storage;

import io.distric.api.ErasedIds;
import io.distric.api.InstanceRecord;
import io.distric.protocol.EventBatch;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * The events and finished instances of a partition on this node, in the order of the replicated
 * log. The apply thread appends to it. Any thread that may block can read it.
 */
public interface EventJournal extends AutoCloseable {

  /**
   * Appends the events and finished instances of a log entry. Skips entries up to {@link
   * #lastIndex}, because a restart applies the log again from the last snapshot.
   */
  void append(EventBatch batch, List<InstanceRecord> finished);

  /**
   * Appends like the other method. The messages and signals of an open instance expire with it.
   *
   * @param retentions returns the retention of an open instance's workflow in milliseconds
   */
  default void append(
      EventBatch batch, List<InstanceRecord> finished, ToLongFunction<UUID> retentions) {
    append(batch, finished);
  }

  /**
   * Hides erased instances and messages in all reads. The apply thread calls it for each entry.
   *
   * @param index the entry after which the state has these ids
   */
  default void hide(ErasedIds erased, long index) {}

  /**
   * Marks the events up to an index as missing, unless the journal already has them. Called when
   * the state was restored from a snapshot: if another member wrote it, this node never had the
   * events.
   *
   * @param index last log entry in the snapshot
   */
  default void restored(long index) throws IOException {}

  /** The ranges of log entries whose events are missing, oldest first. */
  default List<Gap> gaps() {
    return List.of();
  }

  /**
   * Log entries whose events and finished instances this node does not have.
   *
   * @param from first index
   * @param to last index
   */
  record Gap(long from, long to) {

    /** Whether both gaps have a common entry. */
    public boolean overlaps(Gap other) {
      return from <= other.to && other.from <= to;
    }

    /** Whether this gap has all entries of another one. */
    public boolean contains(Gap other) {
      return from <= other.from && other.to <= to;
    }
  }

  /** The position of a reader that begins with whatever entry is the oldest when it reads. */
  long START = 0;

  /** Index of the last entry with events, or 0. */
  long lastIndex();

  /** Returns a limit that keeps the events which the journal had when it was opened. */
  default RetentionLimit found() {
    return RetentionLimit.ZERO;
  }

  /**
   * First index that retention has not deleted, or 0 if the journal is empty. Never blocks, so a
   * read can find that further entries have expired.
   */
  long firstIndex();

  /** Returns a time from which the limits of the journal have deleted no event. Blocks. */
  default long completeSince() throws IOException {
    if (firstIndex() <= 1) {
      return 0;
    }
    try {
      List<EventBatch> first = readAt(START, 1);
      return first.isEmpty() ? Long.MAX_VALUE : first.getFirst().events().getFirst().time();
    } catch (GapException missing) {
      return Long.MAX_VALUE;
    }
  }

  /**
   * Returns whether the events that the history database lacks exceed the size limit, so that no
   * workflow may start. Never blocks.
   */
  default boolean isOverfull() {
    return false;
  }

  /** Why the journal accepts no more batches; empty if it works. */
  default String failure() {
    return "";
  }

  /**
   * Accepts batches again after a failure. Removes batches that may not be on disk; they are
   * appended again when the log is applied from the last snapshot.
   */
  default void reopen() throws IOException {}

  /** Forces all appended batches to disk. */
  void sync() throws IOException;

  /**
   * Reads batches in order, without those that have no events. They have an {@link
   * io.distric.api.Event.Removed} for each event that is erased or has expired with its workflow.
   *
   * @param index index of the first batch
   * @param eventsMax reading ends with the batch that reaches this number of events
   * @return empty if there are no events from {@code index} on
   * @throws GapException if the events that begin at {@code index} were removed or are missing
   */
  List<EventBatch> read(long index, int eventsMax) throws IOException;

  /** Does the same as {@link #read}, at an index or at {@link #START}. */
  default List<EventBatch> readAt(long position, int eventsMax) throws IOException {
    while (true) {
      try {
        return read(position == START ? Math.max(1, firstIndex()) : position, eventsMax);
      } catch (GapException gap) {
        if (position != START || !isDeleted(gap)) {
          throw gap;
        }
      }
    }
  }

  /** Returns whether retention has deleted the entries of a gap. Else this node never had them. */
  default boolean isDeleted(GapException gap) {
    return gap.to() <= firstIndex();
  }

  @Override
  void close() throws IOException;

  /** The requested events were deleted or are missing. */
  final class GapException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long from;
    private final long to;

    /**
     * Creates the exception.
     *
     * @param from the requested index
     * @param to the next index that the journal has
     */
    public GapException(long from, long to) {
      super("the journal has no events from index %d to %d".formatted(from, to - 1));
      this.from = from;
      this.to = to;
    }

    /** The requested index. */
    public long from() {
      return from;
    }

    /** The next index that the journal has. */
    public long to() {
      return to;
    }
  }
}
