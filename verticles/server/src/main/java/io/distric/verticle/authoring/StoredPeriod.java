package io.distric.verticle.authoring;

import io.distric.client.json.Json;
import io.distric.client.model.StoredMessage;
import io.distric.client.model.StoredPage;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.ValueBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored messages of a period, each once, in the order of their evaluation.
 *
 * @param lines each message as the JSON of a {@link StoredMessage}, which takes the least memory
 * @param notes sentences that say which messages are missing
 * @param hasGap whether messages of the period were deleted, or are missing on the node
 */
public record StoredPeriod(List<String> lines, List<String> notes, boolean hasGap) {

  /** Memory of a message in addition to its text. */
  private static final int OVERHEAD_BYTES = 300;

  private record Entry(String identity, long receivedAt, long sequence, String line) {}

  /**
   * Reads the messages. Empty if they need more than {@code bytesMax} of memory.
   *
   * @param pages returns the page for a cursor, and the first page for null
   * @param progress gets the number of messages after each page
   */
  public static Optional<StoredPeriod> read(
      Function<@Nullable String, StoredPage> pages, long bytesMax, IntConsumer progress) {
    List<Entry> journals = new ArrayList<>();
    List<Entry> kept = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    boolean hasGap = false;
    long room = bytesMax;
    @Nullable String cursor = null;
    do {
      StoredPage page = pages.apply(cursor);
      notes.addAll(page.notes());
      hasGap |= page.hasGap();
      for (StoredMessage message : page.items()) {
        Entry entry =
            new Entry(
                message.client() + "\n" + message.id(),
                message.receivedAt().toEpochMilli(),
                message.sequence(),
                message.json().toString());
        room -= entry.line().length() + OVERHEAD_BYTES;
        if (message.isFromJournal()) {
          journals.add(entry);
        } else if (seen.add(
            List.of(entry.identity(), entry.sequence(), message.message().toString().hashCode()))) {
          kept.add(entry);
        }
      }
      if (room < 0) {
        return Optional.empty();
      }
      progress.accept(journals.size() + kept.size());
      cursor = page.next().orElse(null);
    } while (cursor != null);
    noteGaps(kept, notes);
    return Optional.of(new StoredPeriod(merge(journals, kept), notes, hasGap));
  }

  /**
   * Converts one of the {@link #lines} for a replay.
   *
   * @param version the catalog version of the old rules; -1 if they are not from the node
   */
  public static Replay.Input input(String line, long version) {
    StoredMessage stored = new StoredMessage(Json.parseObject(line));
    return new Replay.Input(
        stored.id(),
        stored.message().toString().getBytes(StandardCharsets.UTF_8),
        stored.type().orElse(null),
        new Sender(stored.client(), stored.roles()),
        stored.receivedAt().toEpochMilli(),
        stored.time().toEpochMilli(),
        stored.lost(),
        stored
            .json()
            .findText("window_values")
            .map(it -> (Value.Fields) ValueBytes.read(Base64.getDecoder().decode(it)))
            .orElse(Facts.NONE.windows()),
        stored.catalogVersion() == version ? stored.matched() : null);
  }

  private static void noteGaps(List<Entry> kept, List<String> notes) {
    var counted =
        kept.stream()
            .mapToLong(Entry::sequence)
            .filter(it -> it > 0)
            .distinct()
            .summaryStatistics();
    long missing =
        counted.getCount() == 0 ? 0 : counted.getMax() - counted.getMin() + 1 - counted.getCount();
    if (missing > 0) {
      notes.add(
          "%d messages that windows counted between the others are missing".formatted(missing));
    }
  }

  /** Sorts by the time of receipt. The counted messages then swap places into their own order. */
  private static List<String> merge(List<Entry> journals, List<Entry> kept) {
    Set<String> known = new HashSet<>();
    kept.forEach(it -> known.add(it.identity()));
    Iterator<Entry> counted =
        kept.stream()
            .filter(it -> it.sequence() > 0)
            .sorted(Comparator.comparingLong(Entry::sequence))
            .iterator();
    List<Entry> all =
        Stream.concat(kept.stream(), journals.stream().filter(it -> !known.contains(it.identity())))
            .sorted(Comparator.comparingLong(Entry::receivedAt))
            .toList();
    List<String> lines = new ArrayList<>(all.size());
    all.forEach(it -> lines.add((it.sequence() > 0 ? counted.next() : it).line()));
    return lines;
  }
}
