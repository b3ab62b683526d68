package io.distric.command;

import io.distric.command.TaggedFields.Field;
import org.jspecify.annotations.Nullable;

/**
 * The limits and the size of an instance that collects the items of several messages.
 *
 * @param size number of items so far
 * @param max number of items with which the instance starts
 * @param quietMillis the instance starts this long after its last item
 * @param withinMillis the instance starts at the latest this long after its first item
 */
public record Batch(int size, int max, long quietMillis, long withinMillis) {

  /** Returns the batch with one more item. */
  public Batch grown() {
    return new Batch(size + 1, max, quietMillis, withinMillis);
  }

  /** Returns the time of the start, given the times of the first and the last item. */
  public long startsAt(long first, long last) {
    return size >= max ? last : Math.min(last + quietMillis, first + withinMillis);
  }

  /** Returns the text for {@link Field#BATCH}. */
  public String toText() {
    return size + " " + max + " " + quietMillis + " " + withinMillis;
  }

  /**
   * Returns the fields that tell an erasure that the restart of an instance has several items. With
   * {@link Field#BATCH}, the restart would collect further ones.
   */
  public static TaggedFields ofRestart(TaggedFields ended) {
    Batch batch = of(ended);
    return (batch != null && batch.size > 1) || ended.text(Field.REPEATED_BATCH) != null
        ? TaggedFields.NONE.with(Field.REPEATED_BATCH, "")
        : TaggedFields.NONE;
  }

  /** Reads the batch of an instance. Returns null if it has none. */
  public static @Nullable Batch of(TaggedFields fields) {
    String text = fields.text(Field.BATCH);
    if (text == null) {
      return null;
    }
    String[] parts = text.split(" ", -1);
    return new Batch(
        Integer.parseInt(parts[0]),
        Integer.parseInt(parts[1]),
        Long.parseLong(parts[2]),
        Long.parseLong(parts[3]));
  }
}
