package io.distric.command;

import io.distric.command.TaggedFields.Field;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The maximum number of instances of a workflow that run at the same time with the same business
 * key.
 *
 * @param onRunning what happens to the next instance
 * @param parallel the maximum, at least 1
 */
public record KeyLimit(OnRunning onRunning, int parallel) {

  /** A partition has this value if there are others, whose business keys it does not know. */
  private static final String SEVERAL_PARTITIONS = "several-partitions";

  /** The effect on a new instance if the maximum is reached. */
  public enum OnRunning {
    /** It waits until another one ends. */
    WAIT,
    /** It is not started. */
    SKIP,
    /** The oldest instances are cancelled, and it starts when they have ended. */
    REPLACE,
    /** It takes the place of an instance whose start is still delayed. Otherwise it waits. */
    POSTPONE;

    /** Returns the lower-case name, which is used in rules. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Finds a constant by its name in rules. */
    public static Optional<OnRunning> of(String word) {
      return Arrays.stream(values()).filter(value -> value.word().equals(word)).findFirst();
    }
  }

  /** Returns the text for {@link Field#KEY_LIMIT}, such as {@code wait 1}. */
  public String toText() {
    return onRunning.word() + " " + parallel;
  }

  /** Reads the limit of an instance. Returns null if it has none. */
  public static @Nullable KeyLimit of(TaggedFields fields) {
    String text = fields.textOrEmpty(Field.KEY_LIMIT);
    int space = text.indexOf(' ');
    if (space < 0) {
      return null;
    }
    return OnRunning.of(text.substring(0, space))
        .map(word -> new KeyLimit(word, Integer.parseInt(text, space + 1, text.length(), 10)))
        .orElse(null);
  }

  /** Returns whether the values of a partition say that there are other partitions. */
  public static boolean isPerPartition(Map<String, byte[]> values) {
    return values.containsKey(SEVERAL_PARTITIONS);
  }

  /** Returns the command that tells a partition that there are others. */
  public static Command perPartition() {
    return new Command.SetValue(SEVERAL_PARTITIONS, new byte[] {1}, null);
  }
}
