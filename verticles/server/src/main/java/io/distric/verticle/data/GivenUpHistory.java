package io.distric.verticle.data;

import io.distric.api.Cursor;
import io.distric.command.Command.SetValue;
import io.distric.storage.EventJournal;
import io.distric.storage.journal.FileJournal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The value of the cluster by which an operator gives up the history that the database lacks. It is
 * the cursor of the first events that are still kept for the database.
 */
public final class GivenUpHistory {

  private static final String KEY = "history-given-up";

  private GivenUpHistory() {}

  /** Returns the change that gives up all events which the journals have at the moment. */
  public static SetValue of(List<EventJournal> journals) {
    Cursor.Position[] ends =
        IntStream.range(0, journals.size())
            .mapToObj(p -> new Cursor.Position(p, journals.get(p).lastIndex() + 1, 0))
            .toArray(Cursor.Position[]::new);
    return new SetValue(KEY, Cursor.of(ends).text().getBytes(StandardCharsets.UTF_8), null);
  }

  /** Tells the journals of all partitions which of their entries are given up. */
  static void noteIn(List<FileJournal> journals, SortedMap<String, byte[]> values) {
    for (int p = 0; p < journals.size(); p++) {
      journals.get(p).hold().giveUpBefore(before(p, values));
    }
  }

  /** Returns the index before which the log entries of a partition are given up, or 0. */
  private static long before(int partition, SortedMap<String, byte[]> values) {
    byte[] value = values.get(KEY);
    return value == null
        ? 0
        : Cursor.parse(new String(value, StandardCharsets.UTF_8))
            .flatMap(cursor -> cursor.position(partition))
            .map(Cursor.Position::index)
            .orElse(0L);
  }
}
