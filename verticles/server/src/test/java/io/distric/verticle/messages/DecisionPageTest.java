package io.distric.verticle.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.command.FieldChanges;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that the pages of decisions have each message of the journals once, in order. */
final class DecisionPageTest {

  private static final int MESSAGES = 3000;

  private final List<Journal> journals = List.of(new Journal(), new Journal());
  private final List<String> notes = new ArrayList<>();
  private long bytesMax = Long.MAX_VALUE;
  private int pages;

  /** Five messages share a millisecond. The first journal has twice as many as the second. */
  DecisionPageTest() {
    for (int n = 0; n < MESSAGES; n++) {
      long time = 1000L + n / 5;
      byte[] payload = ("{\"n\":" + n + "}").getBytes(StandardCharsets.UTF_8);
      Event event =
          new Event.MessageAccepted(
              time,
              id(n),
              "shop",
              1,
              List.of(n % 700 == 0 ? "rare" : "usual"),
              List.of(),
              new Event.KeptMessage(null, time, payload, FieldChanges.NONE, List.of()));
      journals.get(n % 3 / 2).append(new EventBatch(0, n + 1L, List.of(event)), List.of());
    }
  }

  @Test
  void shouldListEachMessageOnceWhereverAPageEnds() throws IOException {
    DecisionFilter period = new DecisionFilter(1100, 1500, "", "", "", "");
    List<String> expected = IntStream.range(500, 2500).mapToObj(n -> id(2999 - n)).toList();

    assertEquals(expected, ids(period, 33, Long.MAX_VALUE));
    assertEquals(expected, ids(period, 1000, 1));
  }

  @Test
  void shouldGoOnAfterAPageHasReadItsShareOfEvents() throws IOException {
    List<String> found = ids(new DecisionFilter(0, Long.MAX_VALUE, "rare", "", "", ""), 100, 200);

    assertEquals(List.of(id(2800), id(2100), id(1400), id(700), id(0)), found);
    assertTrue(pages > 3, "pages: " + pages);
  }

  @Test
  void shouldGoOnAfterAPageHasReadItsShareOfBytes() throws IOException {
    bytesMax = 2000;

    List<String> found =
        ids(new DecisionFilter(0, Long.MAX_VALUE, "rare", "", "", ""), 100, Long.MAX_VALUE);

    assertEquals(List.of(id(2800), id(2100), id(1400), id(700), id(0)), found);
    assertTrue(pages > 3, "pages: " + pages);
  }

  @Test
  void shouldReadBothSidesOfAGapAndNameIt() throws IOException {
    journals.forEach(journal -> journal.lose(1000, 2000));

    List<String> found = ids(new DecisionFilter(0, Long.MAX_VALUE, "rare", "", "", ""), 2, 200);

    assertEquals(List.of(id(2800), id(2100), id(700), id(0)), found);
    assertTrue(notes.stream().anyMatch(it -> it.contains("lacks entries of partition 1")));
  }

  /** Later messages have smaller ids, so that the list has the reverse order of arrival. */
  private static String id(int n) {
    return "m" + (9999 - n);
  }

  private List<String> ids(DecisionFilter filter, int limit, long eventsMax) throws IOException {
    List<String> ids = new ArrayList<>();
    @Nullable String cursor = null;
    do {
      DecisionPage page = new DecisionPage(filter, cursor, limit, List.of());
      for (int i = 0; i < journals.size(); i++) {
        page.add(journals.get(i), i, eventsMax, bytesMax);
      }
      JsonObject json = new JsonObject(page.json(0).toString());
      json.getJsonArray("items").forEach(it -> ids.add(((JsonObject) it).getString("message_id")));
      json.getJsonArray("notes").forEach(it -> notes.add((String) it));
      cursor = json.getString("next");
      assertTrue(++pages < MESSAGES, "the pages do not end");
    } while (cursor != null);
    return ids;
  }

  /** A journal in memory that can lose a range of entries. */
  private static final class Journal implements EventJournal {

    private final NavigableMap<Long, EventBatch> batches = new TreeMap<>();
    private long gapFrom = Long.MAX_VALUE;
    private long gapTo;

    void lose(long from, long to) {
      batches.subMap(from, to).clear();
      gapFrom = from;
      gapTo = to;
    }

    @Override
    public void append(EventBatch batch, List<InstanceRecord> finished) {
      batches.put(batch.index(), batch);
    }

    @Override
    public long lastIndex() {
      return batches.lastKey();
    }

    @Override
    public long firstIndex() {
      return 1;
    }

    @Override
    public List<EventBatch> read(long index, int eventsMax) throws IOException {
      if (index >= gapFrom && index < gapTo) {
        throw new GapException(gapFrom, gapTo);
      }
      return batches.tailMap(index).values().stream().limit(eventsMax).toList();
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
