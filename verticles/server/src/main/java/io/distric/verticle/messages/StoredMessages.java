package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.api.Problem;
import io.distric.codec.JsonText;
import io.distric.command.SenderRoles;
import io.distric.config.NodeConfig;
import io.distric.config.Scope;
import io.distric.dsl.window.ValueBytes;
import io.distric.facts.KeptMessage;
import io.distric.facts.KeptMessages;
import io.distric.facts.UsedRows;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.distric.verticle.coordinate.ScheduledRuns;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored messages of a period in pages: first the journal of each partition, then the
 * kept messages of the log {@code facts}. Thread-safe; the methods block.
 */
final class StoredMessages {

  private static final int PAGE_BYTES = 4 << 20;
  private static final int EVENTS_AT_ONCE = 100;
  private static final int READS_MAX = 1000;

  /** A search for decisions reads about so many events of the journals for one page. */
  private static final int SEARCHED_EVENTS_MAX = 200_000;

  /** The same limit for the bytes of their messages and results. */
  private static final int SEARCHED_BYTES_MAX = 64 << 20;

  /** The clocks of the node that receives a message and of the leader can differ by this. */
  static final long SKEW_MILLIS = 60_000;

  /** A message is kept within this time after its receipt. */
  private static final long KEPT_WITHIN_MILLIS = 800;

  private final PartitionGateway gateway;
  private final List<EventJournal> journals;
  private final FactsReads facts;
  private final NodeConfig config;

  private final SearchLimit searches = new SearchLimit();

  StoredMessages(
      PartitionGateway gateway, List<EventJournal> journals, FactsReads facts, NodeConfig config) {
    this.gateway = gateway;
    this.journals = journals;
    this.facts = facts;
    this.config = config;
  }

  /**
   * The start of a page.
   *
   * @param until end of the period, which the first page sets
   * @param source a partition, or the number of partitions for the kept messages
   * @param at index in the journal, or time of the kept messages; 0 at the start of the source
   */
  private record Cursor(long until, int source, long at) {

    static Cursor parse(String text) {
      if (!text.matches("\\d{1,15}\\.\\d{1,4}\\.\\d{1,18}")) {
        throw RefusedException.badParameter(
            "cursor must be the field 'next' of the previous page", "cursor");
      }
      String[] parts = text.split("\\.", -1);
      return new Cursor(
          Long.parseLong(parts[0]), Integer.parseInt(parts[1]), Long.parseLong(parts[2]));
    }

    String text() {
      return until + "." + source + "." + at;
    }
  }

  /** Returns a page of the messages that were received at or after a time. */
  JsonText page(long since, @Nullable String cursor) throws IOException {
    Page page =
        new Page(
            since,
            cursor == null ? new Cursor(gateway.clock().millis(), 0, 0) : Cursor.parse(cursor));
    catchUp();
    if (cursor == null) {
      page.notes.addAll(unstored());
      page.gap = !config.journal().messages();
      if (config.facts().keptBytesMax().bytes() == 0) {
        page.noteGap("no messages are kept for their windows, because facts.keptBytesMax is 0");
      }
    }
    return page.read();
  }

  /** Returns a page of the decisions that a filter selects, each once and the newest first. */
  JsonText decisions(DecisionFilter filter, @Nullable String cursor, int limit) throws IOException {
    catchUp();
    return searches.run(() -> search(filter, cursor, limit));
  }

  private JsonText search(DecisionFilter filter, @Nullable String cursor, int limit)
      throws IOException {
    DecisionPage page = new DecisionPage(filter, cursor, limit, unstored());
    page.add(facts.kept());
    // Journals have no replies.
    for (int i = 0; i < journals.size() && filter.reply().isEmpty(); i++) {
      page.add(
          journals.get(i),
          i,
          SEARCHED_EVENTS_MAX / journals.size(),
          SEARCHED_BYTES_MAX / journals.size());
    }
    return page.json();
  }

  private void catchUp() {
    Optional<Problem> behind = gateway.catchUp().join();
    if (behind.isPresent()) {
      throw new RefusedException(behind.get());
    }
  }

  /** Returns the namespace of the messages. */
  Scope scope() {
    return config.scope();
  }

  /** Says which messages the configuration does not store. */
  private List<String> unstored() {
    List<String> notes = new ArrayList<>();
    if (!config.journal().messages()) {
      notes.add("journals store no messages, because journal.messages is false");
    }
    if (!config.ingest().journal().equals("all")) {
      notes.add(
          "messages without an effect, a reply, a window or a live row are not stored; set"
              + " ingest.journal to all to store them");
    }
    return notes;
  }

  /** A workflow that was started by its name or by a schedule has a message that no rule saw. */
  static boolean wasEvaluated(Event.MessageAccepted accepted) {
    return (accepted.instances().isEmpty() || !accepted.matched().isEmpty())
        && !ScheduledRuns.hasSent(accepted.client(), accepted.messageId());
  }

  /** Returns an index before which a journal has no event of a time or later. */
  private static long search(EventJournal journal, long time) throws IOException {
    long low = Math.max(1, journal.firstIndex());
    long high = journal.lastIndex();
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (timeAt(journal, middle) < time) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Returns the time of the first event from an index on; the maximum if it is unknown. */
  private static long timeAt(EventJournal journal, long index) throws IOException {
    try {
      List<EventBatch> found = journal.read(index, 1);
      return found.isEmpty() ? Long.MAX_VALUE : found.getFirst().events().getFirst().time();
    } catch (EventJournal.GapException missing) {
      return Long.MAX_VALUE;
    }
  }

  /** The answer to one request. */
  private final class Page {

    private final JsonText out = new JsonText(1 << 12);
    private final List<String> notes = new ArrayList<>();
    private final long since;
    private final Cursor start;
    private boolean gap;

    Page(long since, Cursor start) {
      this.since = since;
      this.start = start;
    }

    void noteGap(String note) {
      if (!notes.contains(note)) {
        notes.add(note);
      }
      gap = true;
    }

    JsonText read() throws IOException {
      out.object().name("items").list();
      Cursor next = start.source() < journals.size() ? journal() : kept();
      out.endList().name("notes").texts(notes).name("gap").bool(gap);
      return out.name("next").text(next == null ? null : next.text()).endObject();
    }

    private Cursor journal() throws IOException {
      EventJournal journal = journals.get(start.source());
      long index = start.at() == 0 ? first(journal) : start.at();
      for (int reads = 0; reads < READS_MAX && out.size() < PAGE_BYTES; reads++) {
        try {
          List<EventBatch> batches = journal.read(index, EVENTS_AT_ONCE);
          batches.forEach(batch -> batch.events().forEach(this::add));
          if (batches.isEmpty()
              || batches.getLast().events().getLast().time() > start.until() + SKEW_MILLIS) {
            return new Cursor(start.until(), start.source() + 1, 0);
          }
          index = batches.getLast().index() + 1;
        } catch (EventJournal.GapException missing) {
          noteMissing(journal, missing);
          index = missing.to();
        }
      }
      return new Cursor(start.until(), start.source(), index);
    }

    private void noteMissing(EventJournal journal, EventJournal.GapException missing)
        throws IOException {
      if (journal.isDeleted(missing)) {
        noteDeleted(journal);
      } else {
        noteGap(
            "this node lacks the entries %d to %d of partition %d; another coordinator may have them"
                .formatted(missing.from(), missing.to() - 1, start.source()));
      }
    }

    private long first(EventJournal journal) throws IOException {
      noteDeleted(journal);
      return search(journal, since - SKEW_MILLIS);
    }

    private void noteDeleted(EventJournal journal) throws IOException {
      if (journal.completeSince() > since) {
        noteGap(
            ("the journal of partition %d begins after the start of the period; see"
                    + " journal.retention and journal.retentionBytes")
                .formatted(start.source()));
      }
    }

    private void add(Event event) {
      if (event instanceof Event.Removed it && it.expiredMessage() && isInPeriod(it.time())) {
        noteGap("messages of the period have expired by the option retention of their workflows");
      }
      if (!(event instanceof Event.MessageAccepted accepted)) {
        return;
      }
      Event.KeptMessage body = accepted.message();
      if (wasEvaluated(accepted) && body != null && isInPeriod(body.receivedAt())) {
        write(
            "journal",
            new KeptMessage(
                0,
                accepted.messageId(),
                accepted.client(),
                body.type(),
                body.receivedAt(),
                body.receivedAt(),
                accepted.catalogVersion(),
                accepted.matched(),
                body.payload(),
                body.changes(),
                UsedRows.NONE,
                null,
                UsedRows.NONE,
                body.roles()));
      }
    }

    private boolean isInPeriod(long receivedAt) {
      return receivedAt >= since && receivedAt <= start.until();
    }

    /** A page has all messages of a millisecond, so that a time can be the cursor. */
    private @Nullable Cursor kept() {
      long wait = start.until() + KEPT_WITHIN_MILLIS - gateway.clock().millis();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(wait, KEPT_WITHIN_MILLIS)));
      KeptMessages kept = facts.kept();
      long from = Math.max(since, start.at());
      if (kept.droppedUntil() > 0 && kept.droppedUntil() >= from) {
        noteGap(
            ("messages with a reply, a window or a live row were deleted up to %s; see"
                    + " facts.keptBytesMax")
                .formatted(Instant.ofEpochMilli(kept.droppedUntil())));
      }
      long end = end(kept, from);
      kept.since(from).filter(it -> it.receivedAt() < end).forEach(it -> write("facts", it));
      return end > start.until() ? null : new Cursor(start.until(), start.source(), end);
    }

    /** Returns the first time of receipt that is not on this page. */
    private long end(KeptMessages kept, long from) {
      Map<Long, Long> sizes = new TreeMap<>();
      kept.since(from)
          .filter(it -> isInPeriod(it.receivedAt()))
          .forEach(it -> sizes.merge(it.receivedAt(), it.payload().length + 200L, Long::sum));
      long bytes = 0;
      for (Map.Entry<Long, Long> size : sizes.entrySet()) {
        if (bytes >= PAGE_BYTES) {
          return size.getKey();
        }
        bytes += size.getValue();
      }
      return start.until() + 1;
    }

    private void write(String store, KeptMessage message) {
      out.object().name("message_id").text(message.id()).name("client").text(message.client());
      out.name("roles").texts(SenderRoles.shown(message.roles()));
      out.name("type").text(message.type()).name("received_at").time(message.receivedAt());
      out.name("time").time(message.time()).name("store").text(store);
      out.name("sequence").number(message.sequence());
      out.name("catalog_version").number(message.catalogVersion());
      out.name("matched").texts(message.matched());
      out.name("lost").texts(message.changes().lost());
      if (!message.changes().lost().isEmpty() && !message.windows().fields().isEmpty()) {
        out.name("window_values")
            .text(Base64.getEncoder().encodeToString(ValueBytes.write(message.windows())));
      }
      out.name("message").raw(message.changes().undo(message.payload())).endObject();
    }
  }
}
