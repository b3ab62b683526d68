package io.distric.workflow.state;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The origin of the default idempotency keys of new instances. From {@link
 * EngineFeature#CHOSEN_KEYS} on, the choice is a value of each partition.
 */
public enum KeyOrigin {
  /** A message whose sender has chosen its id always gets the same keys, also after a restore. */
  MESSAGE,
  /** The keys are the ids of the tasks, and so new for each accepted message. */
  INSTANCE;

  private static final String KEY = "default-keys";

  /** The stored value. A partition without it has {@link #MESSAGE}. */
  private static final byte[] OF_INSTANCE = INSTANCE.word().getBytes(StandardCharsets.US_ASCII);

  /** Returns the choice of a partition, given its engine level and its values. */
  public static KeyOrigin of(int level, Map<String, byte[]> values) {
    if (EngineFeature.CHOSEN_KEYS.isIn(level)) {
      return Arrays.equals(values.get(KEY), OF_INSTANCE) ? INSTANCE : MESSAGE;
    }
    return EngineFeature.KEYS_OF_MESSAGES.isIn(level) ? MESSAGE : INSTANCE;
  }

  /** Returns the choice with a {@link #word}; empty for other texts. */
  public static Optional<KeyOrigin> named(String word) {
    return Arrays.stream(values()).filter(it -> it.word().equals(word)).findFirst();
  }

  /** Returns the name in the configuration, in the API and in stored data. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the command that stores this choice. */
  public Command.SetValue toCommand() {
    return new Command.SetValue(KEY, this == INSTANCE ? OF_INSTANCE.clone() : null, null);
  }
}
