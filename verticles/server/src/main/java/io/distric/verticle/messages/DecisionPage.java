package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.codec.JsonText;
import io.distric.facts.KeptMessage;
import io.distric.facts.KeptMessages.Block;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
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

  private KeptReceipts kept = new KeptReceipts(List.of());

  /** A store has unread messages up to this time; -1 if all were read as far as needed. */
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

  /**
   * Adds kept messages. Call this before the journals are added.
   *
   * @param blocksMax after this number of blocks, the rest is left to the next page
   */
  void add(List<Block> blocks, Function<Block, List<KeptMessage>> reader, int blocksMax) {
    List<Block> newestFirst =
        blocks.stream()
            .filter(it -> it.oldest() <= start.time())
            .sorted(Comparator.comparingLong(Block::newest).reversed())
            .toList();
    int read = 0;
    for (Block block : newestFirst) {
      if (block.newest() < oldestWanted()) {
        return;
      }
      if (block.newest() < start.time() && read++ == blocksMax) {
        unreadUntil = block.newest();
        return;
      }
      reader.apply(block).forEach(this::add);
    }
  }

  /** Leaves out the messages of journals that are kept, because only that copy has the reply. */
  void skipInJournals(KeptReceipts receipts) {
    kept = receipts;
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

  /** Returns the page. {@code completeSince} is 0 if no message was deleted. */
  JsonText json(long completeSince) {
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
    out.endList().name("notes").texts(notes).name("complete_since").timeOrNothing(completeSince);
    return out.name("next").text(next == null ? null : next.cursor()).endObject();
  }

  private void add(KeptMessage it) {
    if (isWanted(it.receivedAt())
        && filter.selects(it.id(), it.matched(), it.reply(), it.payload())) {
      DecisionPlace place = DecisionPlace.of(it.receivedAt(), it.client(), it.id());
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
        && isWanted(it.time())
        && filter.selects(it.messageId(), it.matched(), null, body.payload())
        && !kept.contains(it.client(), it.messageId(), body.receivedAt())) {
      offer(
          place, new Row(it.messageId(), it.client(), it.matched(), null, preview(body.payload())));
    }
  }

  private void offer(DecisionPlace place, Row row) {
    if (place.time() >= filter.since() && place.isAfter(start)) {
      rows.putIfAbsent(place, row);
    }
    if (rows.size() > limit + 1) {
      rows.pollLastEntry();
    }
  }

  private boolean isWanted(long time) {
    return time <= start.time() && time >= oldestWanted();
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
