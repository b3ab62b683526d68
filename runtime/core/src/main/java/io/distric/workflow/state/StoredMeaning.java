package io.distric.workflow.state;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.meaning.Meaning;
import java.util.Map;
import java.util.Optional;

/** The values of a partition that say which release has run its data before this one. */
public enum StoredMeaning {
  /** The engine level before the upgrade. The engine stores it when the level rises. */
  OF_WORKFLOWS("meaning/workflows"),
  /** The release before the upgrade, which can be newer if its own upgrade was not finished. */
  OF_RULES("meaning/rules");

  private final String key;

  StoredMeaning(String key) {
    this.key = key;
  }

  /** Returns the meaning of the versions of workflows that have none of their own. */
  public static Meaning ofWorkflows(int level, Map<String, byte[]> values) {
    // A new cluster works at the lowest level until all its coordinators have started.
    return EngineFeature.STORED_MEANINGS.isIn(level) || level == EngineFeature.LEVEL_MIN
        ? OF_WORKFLOWS.in(values).orElse(Meaning.LEVEL_9)
        : Meaning.ofLevel(level);
  }

  /** Returns the meaning of the other items that have none of their own. */
  public static Meaning ofRules(int level, Map<String, byte[]> values) {
    Meaning oldest = ofWorkflows(level, values);
    return OF_RULES.in(values).filter(oldest::isBefore).orElse(oldest);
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
