package io.distric.webhook;

import io.distric.api.CloudEventJson;
import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.Event;
import io.distric.api.EventJson;
import io.distric.api.EventTypes;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the events for a webhook from the event journals, in the order of each partition. Confined
 * to one thread, which blocks.
 */
final class WebhookEvents {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookEvents.class);
  private static final int PAGE_EVENTS = 64;

  /** An older page is read again, because its events may have been erased or have expired. */
  private static final long PAGE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long missing events can be copied from other coordinators before they are a gap. */
  private static final int FILL_SECONDS_MAX = 60;

  private final String webhook;
  private final List<EventJournal> journals;
  private final ClusterCursors cursors;
  private final EventTypes types;
  private final Position[] next;

  /**
   * Creates a reader.
   *
   * @param webhook id of the webhook
   * @param journals the journal of each partition
   * @param from position of the first event
   */
  WebhookEvents(
      String webhook,
      List<EventJournal> journals,
      ClusterCursors cursors,
      EventTypes types,
      Cursor from) {
    this.webhook = webhook;
    this.journals = journals;
    this.cursors = cursors;
    this.types = types;
    this.next = new Position[journals.size()];
    for (int p = 0; p < next.length; p++) {
      Position end = new Position(p, journals.get(p).lastIndex() + 1, 0);
      next[p] = from.position(p).orElse(end);
    }
  }

  /**
   * One event, or some missing events of one partition.
   *
   * @param at position of the first event
   * @param from cursor before them, as the cluster stores it
   * @param to cursor after them
   */
  record Span(Position at, String from, String to) {}

  /** The way in which a read goes on at a gap. */
  enum AtGap {
    PASS,
    READ_AGAIN,
    STOP
  }

  /** Receives events. */
  interface Receiver {
    /**
     * Receives an event. Blocks until the next one can come.
     *
     * @param id id of the event, the same whenever it is read
     * @param event the event as a CloudEvent in JSON
     * @param exists returns false if the event was erased or has expired since it was read
     * @return false if no more events should come
     */
    boolean take(String id, String event, Span span, BooleanSupplier exists)
        throws InterruptedException;

    /** Learns that the journal lacks the next events. Blocks until the read should go on. */
    AtGap miss(Span gap, String reason) throws InterruptedException;

    /** All events before a cursor were delivered, or were not selected. */
    void skipped(String next);
  }

  /** Returns the cursor of the next event, as the cluster stores it. */
  private String cursor() {
    return Cursor.of(next).text();
  }

  /**
   * Reads a page of each partition.
   *
   * @return whether there can be more events
   */
  boolean read(Receiver receiver) throws InterruptedException {
    boolean found = false;
    for (int p = 0; p < next.length; p++) {
      long last = journals.get(p).lastIndex();
      if (next[p].index() <= last) {
        found = true;
        if (!read(p, last, receiver)) {
          return false;
        }
        receiver.skipped(cursor());
      }
    }
    return found;
  }

  private boolean read(int partition, long last, Receiver receiver) throws InterruptedException {
    EventJournal journal = journals.get(partition);
    AtGap answer = AtGap.READ_AGAIN;
    while (answer == AtGap.READ_AGAIN) {
      long from = next[partition].index();
      List<EventBatch> page;
      try {
        page = journal.readAt(from, PAGE_EVENTS);
      } catch (EventJournal.GapException gap) {
        // Events that retention has deleted are not copied.
        long missing = from == EventJournal.START ? gap.from() : from;
        boolean copied = awaitCopy(journal, missing) && missing >= journal.firstIndex();
        answer = copied ? AtGap.PASS : miss(partition, gap.to(), "the journal lacks", receiver);
        continue;
      } catch (ClosedByInterruptException stopped) {
        throw new InterruptedException();
      } catch (IOException | RuntimeException e) {
        LOG.error(
            "Webhook {} cannot read the journal of partition {} from index {}. Check the disk",
            webhook,
            partition,
            from,
            e);
        answer = miss(partition, last + 1, "the node cannot read", receiver);
        continue;
      }
      return deliver(partition, page, last, receiver);
    }
    return answer == AtGap.PASS;
  }

  private boolean deliver(int partition, List<EventBatch> page, long last, Receiver receiver)
      throws InterruptedException {
    long began = System.nanoTime();
    for (EventBatch batch : page) {
      Position start = next[partition];
      int first = batch.index() == start.index() ? start.ordinal() : 0;
      for (int i = first; i < batch.events().size(); i++) {
        if (!deliver(batch, i, receiver)) {
          return false;
        }
        if (System.nanoTime() - began > PAGE_NANOS_MAX) {
          return true;
        }
      }
      next[partition] = new Position(partition, batch.index() + 1, 0);
    }
    // The entries up to the last one have no events.
    if (page.isEmpty()) {
      next[partition] = new Position(partition, last + 1, 0);
    }
    return true;
  }

  private boolean deliver(EventBatch batch, int ordinal, Receiver receiver)
      throws InterruptedException {
    int partition = batch.partition();
    Event event = batch.events().get(ordinal);
    Position after = new Position(partition, batch.index(), ordinal + 1);
    next[partition] = after;
    if (event instanceof Event.Removed || !types.includes(EventJson.type(event))) {
      return true;
    }
    String id = cursors.after(partition, batch.index(), ordinal);
    Span span = span(new Position(partition, batch.index(), ordinal), after);
    return receiver.take(id, CloudEventJson.of(id, event), span, () -> exists(batch, ordinal));
  }

  private boolean exists(EventBatch batch, int ordinal) {
    try {
      return journals.get(batch.partition()).read(batch.index(), 1).stream()
          .filter(again -> again.index() == batch.index())
          .anyMatch(again -> !(again.events().get(ordinal) instanceof Event.Removed));
    } catch (EventJournal.GapException expired) {
      // The next read reports the gap, which begins with this event.
      next[batch.partition()] = new Position(batch.partition(), batch.index(), ordinal);
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  /**
   * Waits while this node copies missing events from other coordinators.
   *
   * @return false if the event with this index is still missing
   */
  private static boolean awaitCopy(EventJournal journal, long index) throws InterruptedException {
    for (int i = 0; i < FILL_SECONDS_MAX; i++) {
      if (journal.gaps().stream().noneMatch(gap -> gap.from() <= index && index <= gap.to())) {
        return true;
      }
      TimeUnit.SECONDS.sleep(1);
    }
    return false;
  }

  /** Tells the receiver that it misses the events before an index. */
  private AtGap miss(int partition, long index, String fault, Receiver receiver)
      throws InterruptedException {
    Position first = next[partition];
    Position after = new Position(partition, index, 0);
    String reason =
        "%s the unsent events of log entries %d to %d in partition %d"
            .formatted(fault, Math.max(1, first.index()), index - 1, partition);
    AtGap answer = receiver.miss(span(first, after), reason);
    if (answer == AtGap.PASS) {
      next[partition] = after;
    }
    return answer;
  }

  private Span span(Position first, Position after) {
    return new Span(first, cursorWith(first), cursorWith(after));
  }

  private String cursorWith(Position position) {
    Position[] all = next.clone();
    all[position.partition()] = position;
    return Cursor.of(all).text();
  }
}
