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

  /** How long missing events can be copied from other coordinators before they are skipped. */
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

  /** Receives events. */
  interface Receiver {
    /**
     * Receives an event. Blocks until the next one can come.
     *
     * @param id id of the event, the same whenever it is read
     * @param event the event as a CloudEvent in JSON
     * @param next cursor after the event
     * @param exists returns false if the event was erased or has expired since it was read
     * @return false if no more events should come
     */
    boolean take(String id, String event, String next, BooleanSupplier exists)
        throws InterruptedException;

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
    long from = next[partition].index();
    List<EventBatch> page;
    try {
      page = journal.readAt(from, PAGE_EVENTS);
    } catch (EventJournal.GapException gap) {
      // Events that retention has deleted are not copied.
      long missing = from == EventJournal.START ? gap.from() : from;
      boolean copied = awaitCopy(journal, missing) && missing >= journal.firstIndex();
      return copied || skipTo(partition, gap.to(), receiver);
    } catch (ClosedByInterruptException stopped) {
      throw new InterruptedException();
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "Webhook {} skips the events of partition {} from index {} to {}, because the journal"
              + " cannot be read. Its receiver gets an event stream.gap instead. Check the disk",
          webhook,
          partition,
          from,
          last,
          e);
      return skipTo(partition, last + 1, receiver);
    }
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
    next[partition] = new Position(partition, batch.index(), ordinal + 1);
    if (event instanceof Event.Removed || !types.includes(EventJson.type(event))) {
      return true;
    }
    String id = cursors.after(partition, batch.index(), ordinal);
    return receiver.take(id, CloudEventJson.of(id, event), cursor(), () -> exists(batch, ordinal));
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

  /** Tells the receiver that it misses the events up to an index. */
  private boolean skipTo(int partition, long index, Receiver receiver) throws InterruptedException {
    String from = cursors.text(List.of(next));
    next[partition] = new Position(partition, index, 0);
    String to = cursors.text(List.of(next));
    return receiver.take(
        "gap-" + to, CloudEventJson.gap("gap-" + to, from, to), cursor(), () -> true);
  }
}
