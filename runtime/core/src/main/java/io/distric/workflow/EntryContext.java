package io.distric.workflow;

import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;

/**
 * Properties of a log entry and of the engine while the commands of the entry are processed.
 *
 * @param index log index of the entry
 * @param now engine time in milliseconds since the epoch
 * @param seed random number from the entry, the same on all replicas
 * @param level engine level: version of the processing rules, raised after an upgrade
 * @param limits current limits
 * @param language compiles expressions, and reads and writes JSON
 */
record EntryContext(
    int partition,
    long index,
    long now,
    long seed,
    int level,
    EngineLimits limits,
    WorkflowLanguage language) {

  EntryContext {
    if (EngineFeature.DEEP_VALUES.isIn(level)) {
      language = new DeepValues(language);
    }
  }

  /** Returns whether the engine level has a feature. */
  boolean has(EngineFeature feature) {
    return feature.isIn(level);
  }
}
