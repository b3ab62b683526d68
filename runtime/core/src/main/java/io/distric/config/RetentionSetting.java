package io.distric.config;

import java.util.function.ToLongFunction;

/**
 * A setting that deletes stored data by its age or its size on disk. Unless the operator has set
 * it, it is never below the value under which the data was stored.
 */
public enum RetentionSetting {
  ID_AGE("coordinate.dedupWindow", it -> it.coordinate().dedupWindow().toMillis()),
  JOURNAL_AGE("journal.retention", it -> it.journal().retention().toMillis()),
  JOURNAL_BYTES("journal.retentionBytes", it -> it.journal().retentionBytes()),
  DECISION_BYTES("journal.decisionBytes", it -> it.journal().decisionBytes()),
  HISTORY_AGE("history.retention", it -> it.history().retention().toMillis()),
  HISTORY_BYTES("history.retentionBytes", it -> it.history().retentionBytes());

  private final String key;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final ToLongFunction<NodeConfig> configured;

  RetentionSetting(String key, ToLongFunction<NodeConfig> configured) {
    this.key = key;
    this.configured = configured;
  }

  /** Returns the name in the configuration. */
  public String key() {
    return key;
  }

  /**
   * Returns the value that applies, in milliseconds or bytes.
   *
   * @param stored the value under which the data was stored; 0 if there is none
   */
  public long choose(NodeConfig config, long stored) {
    long value = configured.applyAsLong(config);
    return config.retentionsSet().contains(this) ? value : Math.max(value, stored);
  }
}
