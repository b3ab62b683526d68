package io.distric.command;

import io.distric.command.TaggedFields.Field;
import org.jspecify.annotations.Nullable;

/**
 * The place of a message in a source. A source, such as a topic of Kafka, consists of parts with
 * numbered records.
 *
 * @param part name of the part; text after the last {@code #} only distinguishes it from others
 * @param done all records of the part with lower numbers were processed
 * @param offset number of the record; at least {@code done}
 */
public record SourceOffset(String part, long done, long offset) {

  /** Returns the text for {@link Field#SOURCE_OFFSET}. */
  public String toText() {
    return done + " " + offset + " " + part;
  }

  /** Reads the fields of a message. Returns null if it does not come from such a source. */
  public static @Nullable SourceOffset of(TaggedFields fields) {
    String text = fields.text(Field.SOURCE_OFFSET);
    if (text == null) {
      return null;
    }
    int first = text.indexOf(' ');
    int second = text.indexOf(' ', first + 1);
    return new SourceOffset(
        text.substring(second + 1),
        Long.parseLong(text, 0, first, 10),
        Long.parseLong(text, first + 1, second, 10));
  }

  /** Returns the id for a message without one, such as {@code kafka/orders/3/1234}. */
  public String messageId() {
    return name(part) + "/" + offset;
  }

  /** Returns the name of a part for users. */
  public static String name(String part) {
    int end = part.lastIndexOf('#');
    return end < 0 ? part : part.substring(0, end);
  }
}
