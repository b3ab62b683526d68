package io.distric.verticle.erasure;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.verticle.bulk.BulkState;
import io.distric.verticle.bulk.StoredText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * How far an erasure has come.
 *
 * @param message why it waits or has ended early; can be empty
 * @param endedAt in milliseconds since the epoch; 0 while it runs
 * @param found the numbers of the things that it erases, by their names in the API
 * @param notes the data that it leaves
 * @param positions the index of each log at which all data was hidden
 */
record ErasureProgress(
    BulkState state,
    Stage stage,
    String message,
    long endedAt,
    Map<String, Long> found,
    List<Note> notes,
    Map<String, Long> positions) {

  static final ErasureProgress NEW =
      new ErasureProgress(BulkState.RUNNING, Stage.SEARCHING, "", 0, Map.of(), List.of(), Map.of());

  private static final int MESSAGE_LENGTH_MAX = 500;

  /** The stages, in their order. Their names are stored. */
  enum Stage {
    SEARCHING,
    /** It waits for the end of the instances that it has cancelled. */
    CANCELLING,
    HIDING,
    /** The data is hidden, and the coordinators remove it from their disks. */
    PURGING,
    PURGED;

    /** Returns the name in the API. */
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether no data is hidden yet, so that the action can still stop or fail. */
    boolean isEarly() {
      return this == SEARCHING || this == CANCELLING;
    }
  }

  /**
   * Data that the erasure leaves.
   *
   * @param count number of instances; 0 if the note is about something else
   */
  record Note(String kind, String message, long count, List<UUID> examples) {

    static Note of(String kind, String message) {
      return new Note(kind, StoredText.shortened(message, MESSAGE_LENGTH_MAX), 0, List.of());
    }
  }

  boolean runs() {
    return state == BulkState.RUNNING;
  }

  ErasureProgress at(Stage next, String why) {
    String shown = StoredText.shortened(why, MESSAGE_LENGTH_MAX);
    return new ErasureProgress(state, next, shown, endedAt, found, notes, positions);
  }

  ErasureProgress with(Map<String, Long> counts, List<Note> left) {
    return new ErasureProgress(state, stage, message, endedAt, counts, left, positions);
  }

  ErasureProgress hiddenAt(Map<String, Long> indexes) {
    return new ErasureProgress(state, Stage.PURGING, "", endedAt, found, notes, indexes);
  }

  ErasureProgress ended(BulkState last, String why, long now) {
    String shown = StoredText.shortened(why, MESSAGE_LENGTH_MAX);
    return new ErasureProgress(last, stage, shown, now, found, notes, positions);
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(512);
    List.of(state.name(), stage.name(), message).forEach(out::text);
    out.varint(endedAt);
    write(out, found);
    out.varint(notes.size());
    for (Note note : notes) {
      out.text(note.kind);
      out.text(note.message);
      out.varint(note.count);
      out.varint(note.examples.size());
      note.examples.forEach(out::uuid);
    }
    write(out, positions);
    return out.toByteArray();
  }

  private static void write(WireWriter out, Map<String, Long> numbers) {
    out.varint(numbers.size());
    numbers.forEach(
        (name, number) -> {
          out.text(name);
          out.signed(number);
        });
  }

  static ErasureProgress read(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    return new ErasureProgress(
        BulkState.valueOf(in.text()),
        Stage.valueOf(in.text()),
        in.text(),
        in.varint(),
        numbers(in),
        in.list(4, () -> new Note(in.text(), in.text(), in.varint(), in.list(16, in::uuid))),
        numbers(in));
  }

  private static Map<String, Long> numbers(WireReader in) {
    Map<String, Long> numbers = new LinkedHashMap<>();
    for (int left = in.count(2); left > 0; left--) {
      numbers.put(in.text(), in.signed());
    }
    return numbers;
  }
}
