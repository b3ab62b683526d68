package io.distric.verticle.authoring;

import io.distric.client.json.Json;
import io.distric.client.model.StoredMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Confined to one thread. Merges a whole period in memory, for nodes of older releases, which list
 * each store separately.
 */
public final class UnmergedMessages {

  /** Memory of a message in addition to its text. */
  private static final int OVERHEAD_BYTES = 300;

  private final List<Entry> journals = new ArrayList<>();
  private final List<Entry> kept = new ArrayList<>();
  private final Set<List<Object>> seen = new HashSet<>();
  private long bytes;

  private record Entry(String identity, long receivedAt, long sequence, String line) {}

  /** Takes a message of any page. */
  public void add(StoredMessage message) {
    Entry entry =
        new Entry(
            message.client() + "\n" + message.id(),
            message.receivedAt().toEpochMilli(),
            message.sequence(),
            message.json().toString());
    bytes += entry.line().length() + OVERHEAD_BYTES;
    if (message.isFromJournal()) {
      journals.add(entry);
    } else if (seen.add(
        List.of(entry.identity(), entry.sequence(), message.message().toString().hashCode()))) {
      kept.add(entry);
    }
  }

  /** Returns the estimated memory. */
  public long bytes() {
    return bytes;
  }

  /** Sorts by the time of receipt. The counted messages then swap places into their own order. */
  public void forEach(Consumer<StoredMessage> taker) {
    Set<String> known = new HashSet<>();
    kept.forEach(it -> known.add(it.identity()));
    Iterator<Entry> counted =
        kept.stream()
            .filter(it -> it.sequence() > 0)
            .sorted(Comparator.comparingLong(Entry::sequence))
            .iterator();
    List<Entry> all = new ArrayList<>(kept);
    journals.stream().filter(it -> !known.contains(it.identity())).forEach(all::add);
    all.sort(Comparator.comparingLong(Entry::receivedAt));
    for (Entry place : all) {
      Entry entry = place.sequence() > 0 ? counted.next() : place;
      taker.accept(new StoredMessage(Json.parseObject(entry.line())));
    }
  }
}
