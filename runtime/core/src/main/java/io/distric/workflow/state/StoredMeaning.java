package io.distric.workflow.state;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.value.EarlierMeaning;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The values of a partition that say which release has run its data before this one. */
public enum StoredMeaning {
  /** The engine level before the upgrade. The engine stores it when the level rises. */
  OF_WORKFLOWS("meaning/workflows"),
  /** The release before the upgrade, which can be newer if its own upgrade was not finished. */
  OF_RULES("meaning/rules");

  /** The number of the first instance that has {@link EngineFeature#DATES_AS_DAYS}. */
  private static final String DAYS_FROM = "meaning/first-instance-with-days";

  private final String key;

  StoredMeaning(String key) {
    this.key = key;
  }

  /** Returns the meaning of the versions of workflows that have none of their own. */
  public static Meaning ofWorkflows(int level, Map<String, byte[]> values) {
    // New clusters of older releases worked at the lowest level until all members had started.
    return EngineFeature.STORED_MEANINGS.isIn(level) || level == EngineFeature.LEVEL_MIN
        ? OF_WORKFLOWS.in(values).orElse(Meaning.LEVEL_9)
        : Meaning.ofLevel(level);
  }

  /** Returns the meaning of the other items that have none of their own. */
  public static Meaning ofRules(int level, Map<String, byte[]> values) {
    Meaning oldest = ofWorkflows(level, values);
    return OF_RULES.in(values).filter(oldest::isBefore).orElse(oldest);
  }

  /** Returns the result of a function whose expressions have the meaning of a partition. */
  public static <T> T call(int level, Map<String, byte[]> values, Supplier<T> function) {
    EarlierMeaning.Stage stage =
        EngineFeature.TYPED_EXPRESSIONS.isIn(level)
            ? EarlierMeaning.Stage.of(ofWorkflows(level, values))
            : EarlierMeaning.Stage.LEVEL_6;
    return dates(level, values).call(() -> EarlierMeaning.call(stage, function));
  }

  private static DateReading dates(int level, Map<String, byte[]> values) {
    if (!EngineFeature.DATES_AS_DAYS.isIn(level)) {
      return DateReading.UTC;
    }
    byte[] first = values.get(DAYS_FROM);
    return first == null
        ? DateReading.DAY
        : new DateReading(false, ByteBuffer.wrap(first).getLong());
  }

  /** Returns the command that lets the instances before a number keep {@link DateReading#UTC}. */
  public static Command.SetValue daysFrom(long sequence) {
    return new Command.SetValue(
        DAYS_FROM, ByteBuffer.allocate(Long.BYTES).putLong(sequence).array(), null);
  }

  /** Returns the stored value. */
  public Optional<Meaning> in(Map<String, byte[]> values) {
    return Optional.ofNullable(values.get(key)).map(value -> Meaning.ofLevel(value[0]));
  }

  /** Returns the command that stores the value. */
  public Command.SetValue set(Meaning meaning) {
    return new Command.SetValue(key, new byte[] {(byte) meaning.level()}, null);
  }
}
