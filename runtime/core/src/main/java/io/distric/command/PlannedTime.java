package io.distric.command;

import io.distric.command.TaggedFields.Field;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a schedule planned a message.
 *
 * @param at planned time in milliseconds since the epoch
 */
public record PlannedTime(String schedule, long at) {

  /** Returns the text for {@link Field#PLANNED_TIME}. */
  public String toText() {
    return at + " " + schedule;
  }

  /** Reads the fields of a message or an instance. Returns null if no schedule has caused it. */
  public static @Nullable PlannedTime of(TaggedFields fields) {
    String text = fields.text(Field.PLANNED_TIME);
    if (text == null) {
      return null;
    }
    int space = text.indexOf(' ');
    return new PlannedTime(text.substring(space + 1), Long.parseLong(text, 0, space, 10));
  }
}
