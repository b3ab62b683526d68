package io.distric.workflow.decide.draft;

import io.distric.command.EngineFeature;
import io.distric.command.EngineLimits;
import io.distric.command.TaskOwners;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.queue.ConnectionHolds;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Properties of a log entry and of the engine while the commands of the entry are processed.
 *
 * @param index log index of the entry
 * @param now engine time in milliseconds since the epoch
 * @param seed random number from the entry, the same on all replicas
 * @param level engine level: version of the processing rules, raised after an upgrade
 * @param limits current limits
 * @param language compiles expressions, and reads and writes JSON
 * @param values the small values of the partition
 * @param definitions the versions of workflows
 * @param pauses the current pauses
 * @param holds the connections that wait after a {@code Retry-After}
 * @param nextSequence returns the position of the next instance in the order of creation
 */
public record EntryContext(
    int partition,
    long index,
    long now,
    long seed,
    int level,
    EngineLimits limits,
    WorkflowLanguage language,
    Map<String, byte[]> values,
    Definitions definitions,
    Pauses pauses,
    ConnectionHolds holds,
    LongSupplier nextSequence,
    EffectRules.Choice rules) {

  public EntryContext {
    if (EngineFeature.DEEP_VALUES.isIn(level)) {
      language = new DeepValues(language);
    }
  }

  /** Returns the context for the current state. */
  public static EntryContext of(
      int partition,
      WorkflowLanguage language,
      EngineState state,
      long seed,
      EffectRules.Choice rules) {
    return new EntryContext(
        partition,
        state.index,
        state.now,
        seed,
        state.level,
        state.limits,
        language,
        state.values.all(),
        state.definitions::get,
        state.pauses,
        state.ready.holds,
        () -> state.nextSequence,
        rules);
  }

  /** Returns whether the commands of the entry have left the state as this context shows it. */
  @SuppressWarnings("ReferenceEquality") // a change replaces the limits
  public boolean shows(EngineState state) {
    return level == state.level && limits == state.limits;
  }

  /** Returns the context with definitions that the state does not have yet. */
  EntryContext with(Definitions others) {
    return new EntryContext(
        partition,
        index,
        now,
        seed,
        level,
        limits,
        language,
        values,
        others,
        pauses,
        holds,
        nextSequence,
        rules);
  }

  /** Returns whether the engine level has a feature. */
  public boolean has(EngineFeature feature) {
    return feature.isIn(level);
  }

  /** Returns whether a task type means the built-in task, and not a user's type with its name. */
  public boolean isBuiltIn(String type) {
    return !TaskOwners.ALL.contains(type) || TaskOwners.allowsBuiltIn(type, level, values);
  }
}
