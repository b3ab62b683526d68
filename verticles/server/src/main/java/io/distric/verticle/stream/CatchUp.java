package io.distric.verticle.stream;

import io.distric.api.Event;
import io.distric.config.StreamConfig;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends events from the journal to subscriptions until they can receive live events. Confined to
 * one event loop; a limited number of pages is read at once, on virtual threads.
 */
final class CatchUp {

  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

  private final StreamConfig limits;
  private final List<EventJournal> journals;
  private final InstanceQueries queries;
  private final long[] published;
  private final ArrayDeque<Subscription> waiting = new ArrayDeque<>();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("distric-catch-up-", 0).factory());
  private int inflight;

  /**
   * Creates the reader of an event loop.
   *
   * @param limits limits of streams
   * @param journals journals of each partition
   * @param queries finds the clients of instances
   * @param published index of the last batch that the event loop received, for each partition.
   *     {@link StreamHub} updates it
   */
  CatchUp(
      StreamConfig limits, List<EventJournal> journals, InstanceQueries queries, long[] published) {
    this.queries = queries;
    this.limits = limits;
    this.journals = journals;
    this.published = published;
  }

  /** Continues a subscription if it is behind and its connection has room. */
  void advance(Subscription subscription) {
    if (subscription.ended() || subscription.live() || subscription.reading()) {
      return;
    }
    if (subscription.client().full()) {
      return;
    }
    int partition = partitionToRead(subscription);
    if (partition < 0) {
      subscription.setLive(true);
      return;
    }
    if (inflight >= limits.pagesInflightMax()) {
      // Counts as reading while it waits, so that it is added only once.
      subscription.reading(true);
      waiting.add(subscription);
      return;
    }
    read(subscription, partition);
  }

  /**
   * Moves a subscription back if its cursor is beyond the end of the log. Otherwise it would miss
   * new events before the cursor.
   *
   * @param end last index of the log
   */
  void limitToEnd(Subscription subscription, int partition, long end) {
    long last = lastIndex(partition);
    if (subscription.isBeyond(partition, Math.max(end, last))) {
      skipTo(subscription, partition, last + 1);
    }
  }

  /** Returns the index of the last log entry whose events this node has. */
  long lastIndex(int partition) {
    return Math.max(published[partition], journals.get(partition).lastIndex());
  }

  /** Returns a partition with events that the subscription has not received; -1: there is none. */
  private int partitionToRead(Subscription subscription) {
    for (int p = 0; p < published.length; p++) {
      if (subscription.index(p) <= published[p]) {
        return p;
      }
    }
    return -1;
  }

  private void read(Subscription subscription, int partition) {
    EventJournal journal = journals.get(partition);
    skipLost(subscription, partition, journal.firstIndex());
    long from = subscription.index(partition);
    long known = published[partition];
    Context loop = Objects.requireNonNull(Vertx.currentContext());
    subscription.reading(true);
    inflight++;
    threads.execute(
        () -> {
          Page page = page(journal, subscription.filter(), partition, from, known);
          loop.runOnContext(done -> onPage(subscription, partition, page, known));
        });
  }

  /** Skips events that the journal has deleted. */
  private static void skipLost(Subscription subscription, int partition, long first) {
    // At index 1 the subscription has not received any event yet, so that it cannot miss one.
    if (subscription.index(partition) > 1 && subscription.index(partition) < first) {
      skipTo(subscription, partition, first);
    }
  }

  /** Moves a subscription to an index, and sends a gap for the events that the client misses. */
  private static void skipTo(Subscription subscription, int partition, long index) {
    String from = subscription.cursor();
    subscription.moveTo(partition, index, 0);
    String to = subscription.cursor();
    subscription.client().send(subscription.format().gap(subscription.id(), from, to), to);
  }

  /**
   * Events from the journal.
   *
   * @param batches empty if there are none up to the last published event
   * @param clients finds the clients of the events
   * @param next if events are missing, the index after them; else 0
   */
  private record Page(List<EventBatch> batches, EventClients clients, long next) {}

  private Page page(
      EventJournal journal, StreamFilter filter, int partition, long from, long known) {
    try {
      List<EventBatch> batches = journal.readAt(from, limits.pageEvents());
      return new Page(batches, EventClients.read(batches, filter, queries), 0);
    } catch (EventJournal.GapException gap) {
      return new Page(List.of(), EventClients.LIVE, gap.to());
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "An event stream skips the events of partition {} from index {} to {}, because the"
              + " journal cannot be read. Its client is informed about the gap. Check the disk",
          partition,
          from,
          known,
          e);
      return new Page(List.of(), EventClients.LIVE, known + 1);
    }
  }

  private void onPage(Subscription subscription, int partition, Page page, long known) {
    inflight--;
    subscription.reading(false);
    resumeWaiting();
    if (subscription.ended()) {
      return;
    }
    subscription.client().isolated(() -> handlePage(subscription, partition, page, known));
  }

  private void handlePage(Subscription subscription, int partition, Page page, long known) {
    if (page.next() > 0) {
      skipTo(subscription, partition, page.next());
    } else if (!deliver(subscription, partition, page, known)) {
      return;
    }
    advance(subscription);
  }

  /** Continues waiting subscriptions while there is room. Those that have ended read nothing. */
  private void resumeWaiting() {
    while (inflight < limits.pagesInflightMax() && !waiting.isEmpty()) {
      Subscription next = waiting.remove();
      next.reading(false);
      next.client().isolated(() -> advance(next));
    }
  }

  private boolean deliver(Subscription subscription, int partition, Page page, long known) {
    if (page.batches().isEmpty()) {
      // The journal contains all published events, so that there are none in this range.
      subscription.moveTo(partition, known + 1, 0);
      return true;
    }
    skipLost(subscription, partition, journals.get(partition).firstIndex());
    for (EventBatch batch : page.batches()) {
      if (!deliver(subscription, batch, page.clients())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Sends a batch. Returns false if the connection is full; it continues when the connection has
   * drained.
   */
  private static boolean deliver(
      Subscription subscription, EventBatch batch, EventClients clients) {
    int partition = batch.partition();
    List<Event> events = batch.events();
    for (int i = 0; i < events.size(); i++) {
      if (!subscription.awaits(partition, batch.index(), i)) {
        continue;
      }
      if (subscription.client().full()) {
        return false;
      }
      subscription.take(batch, i, new EventText(partition), clients);
    }
    subscription.moveTo(partition, batch.index() + 1, 0);
    return true;
  }
}
