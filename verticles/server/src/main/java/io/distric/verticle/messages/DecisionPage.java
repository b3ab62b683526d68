package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.codec.JsonText;
import io.distric.facts.KeptMessage;
import io.distric.facts.KeptMessages;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the newest decisions that follow a place in the list. Confined to one thread; blocks.
 */
final class DecisionPage {

  private static final int PAGE_BYTES = 4 << 20;
  private static final int PREVIEW_BYTES_MAX = 300;

  private final DecisionFilter filter;
  private final DecisionPlace start;
  private final int limit;
  private final List<String> notes;

  /** Has one row more than the page, if there is a next page. */
  private final NavigableMap<DecisionPlace, Row> rows = new TreeMap<>();

  /**
   * The receipts of selected messages of the log facts. A journal can have them too, without the
   * reply. A message with the same id and another time of receipt is another message.
   */
  private final Set<DecisionPlace> kept = new HashSet<>();

  /** A journal has unread events up to this time; -1 if all were read as far as needed. */
  private long unreadUntil = -1;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Row(
      String id, String client, List<String> matched, byte @Nullable [] reply, String preview) {}

  DecisionPage(DecisionFilter filter, @Nullable String cursor, int limit, List<String> notes) {
    DecisionPlace top = new DecisionPlace(filter.before() - 1, "");
    DecisionPlace given = cursor == null ? top : DecisionPlace.parse(cursor);
    this.filter = filter;
    this.start = given.isAfter(top) ? given : top;
    this.limit = limit;
    this.notes = new ArrayList<>(notes);
  }

  /** Adds the messages of the log facts. Call this before the journals are added. */
  void add(KeptMessages messages) {
    if (messages.droppedUntil() > 0 && messages.droppedUntil() >= filter.since()) {
      notes.add(
          "messages with a reply, a window or a live row were deleted up to "
              + Instant.ofEpochMilli(messages.droppedUntil())
              + "; see journal.retention and facts.keptBytesMax");
    }
    messages
        .since(
            filter.since() - StoredMessages.SKEW_MILLIS,
            copy -> kept.add(DecisionPlace.of(copy.receivedAt(), copy.client(), copy.id())))
        .forEach(this::add);
  }

  /**
   * Adds the messages of a journal.
   *
   * @param eventsMax after this number of events, the rest is left to the next page
   * @param bytesMax the same for the bytes of their messages and results
   */
  void add(EventJournal journal, int partition, long eventsMax, long bytesMax) throws IOException {
    BackwardReader reader = new BackwardReader(journal, start.time());
    while (reader.hasMore() && reader.oldest() >= oldestWanted()) {
      boolean hasReadEnough = reader.events() >= eventsMax || reader.bytes() >= bytesMax;
      if (hasReadEnough && reader.oldest() < start.time()) {
        unreadUntil = Math.max(unreadUntil, reader.oldest());
        break;
      }
      reader.readBlock(this::add);
    }
    if (reader.hasGaps()) {
      notes.add(
          "this node lacks entries of partition %d; another coordinator may have them"
              .formatted(partition));
    }
    if (!reader.hasMore() && journal.completeSince() > filter.since()) {
      notes.add(
          "older messages of partition %d were deleted; see journal.retention"
              .formatted(partition));
    }
  }

  JsonText json() {
    JsonText out = new JsonText(1 << 12).object().name("items").list();
    DecisionPlace next = unreadUntil < 0 ? null : new DecisionPlace(unreadUntil, "");
    DecisionPlace last = start;
    int count = 0;
    for (Map.Entry<DecisionPlace, Row> row : rows.entrySet()) {
      if (row.getKey().time() <= unreadUntil) {
        break;
      }
      if (count++ == limit || out.size() >= PAGE_BYTES) {
        next = last;
        break;
      }
      last = row.getKey();
      write(out, last.time(), row.getValue());
    }
    out.endList().name("notes").texts(notes);
    return out.name("next").text(next == null ? null : next.cursor()).endObject();
  }

  void add(KeptMessage it) {
    if (filter.selects(it.id(), it.matched(), it.reply(), it.payload())) {
      DecisionPlace place = DecisionPlace.of(it.receivedAt(), it.client(), it.id());
      kept.add(place);
      offer(place, new Row(it.id(), it.client(), it.matched(), it.reply(), preview(it.payload())));
    }
  }

  private void add(Event event) {
    if (!(event instanceof Event.MessageAccepted it) || !StoredMessages.wasEvaluated(it)) {
      return;
    }
    Event.KeptMessage body = it.message();
    DecisionPlace place = DecisionPlace.of(it.time(), it.client(), it.messageId());
    if (body != null
        && !kept.contains(new DecisionPlace(body.receivedAt(), place.identity()))
        && filter.selects(it.messageId(), it.matched(), null, body.payload())) {
      offer(
          place, new Row(it.messageId(), it.client(), it.matched(), null, preview(body.payload())));
    }
  }

  private void offer(DecisionPlace place, Row row) {
    if (place.time() >= filter.since() && place.isAfter(start)) {
      rows.put(place, row);
    }
    if (rows.size() > limit + 1) {
      rows.pollLastEntry();
    }
  }

  private long oldestWanted() {
    return Math.max(unreadUntil, rows.size() > limit ? rows.lastKey().time() : filter.since());
  }

  private static String preview(byte[] json) {
    if (json.length <= PREVIEW_BYTES_MAX) {
      return new String(json, StandardCharsets.UTF_8);
    }
    int end = PREVIEW_BYTES_MAX;
    // Does not cut within a character of several bytes.
    while (end > 0 && (json[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(json, 0, end, StandardCharsets.UTF_8) + "…";
  }

  private static void write(JsonText out, long time, Row row) {
    out.object().name("message_id").text(row.id()).name("client").text(row.client());
    out.name("time").time(time).name("matched").texts(row.matched());
    if (row.reply() != null) {
      out.name("reply").raw(row.reply());
    }
    out.name("preview").text(row.preview()).endObject();
  }
}
