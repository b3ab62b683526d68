package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.model.StoredMessage;
import io.distric.client.model.StoredPage;
import io.distric.task.TaskDuration;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored messages of a period, each once, in the order of their evaluation.
 *
 * @param lines each message as the JSON of a {@link StoredMessage}, which takes the least memory
 * @param notes sentences that say which messages are missing
 */
public record StoredPeriod(List<String> lines, List<String> notes) {

  /** Memory of a message in addition to its text. */
  private static final int OVERHEAD_BYTES = 300;

  private record Entry(String identity, long receivedAt, long sequence, String line) {}

  /**
   * Reads the messages from a node.
   *
   * @param since the value of {@code --since}
   */
  public static StoredPeriod read(Client client, String since, Terminal terminal)
      throws CliException {
    Instant start = start(since);
    Progress progress = new Progress(terminal, "read %d stored messages");
    List<Entry> journals = new ArrayList<>();
    List<Entry> kept = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    long room = Runtime.getRuntime().maxMemory() / 3;
    @Nullable String cursor = null;
    do {
      StoredPage page = client.messages().stored(start, cursor);
      notes.addAll(page.notes());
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
        throw CliException.usage(
            "the messages since %s do not fit into memory; give a shorter --since, or Java a larger -Xmx"
                .formatted(start));
      }
      progress.show(journals.size() + kept.size());
      cursor = page.next().orElse(null);
    } while (cursor != null);
    noteGaps(kept, notes);
    return new StoredPeriod(merge(journals, kept), notes);
  }

  private static Instant start(String since) throws CliException {
    Optional<Duration> length = TaskDuration.parse(since);
    try {
      return length.isPresent()
          ? InstantSource.system().instant().minus(length.get())
          : Instant.parse(since);
    } catch (DateTimeParseException e) {
      throw CliException.usage(
          "--since must be a duration such as 24h, or a time such as 2026-01-15T12:00:00Z");
    }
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
