package io.distric.workflow;

import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.Entry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes and finds the keys of {@code once} for a leader, before their starts are in a log. Use
 * it for one batch, while no entry is applied. It changes no state.
 */
public final class OnceKeys {

  private final EngineState state;
  private final WorkflowLanguage language;
  private final Function<Supplier<Optional<String>>, Optional<String>> atLevel;

  /** The plans of the definitions that the partition does not have yet. */
  private final Map<DefinitionTable.Key, DefinitionTable.Use> unknown = new TreeMap<>();

  OnceKeys(
      EngineState state,
      WorkflowLanguage language,
      Function<Supplier<Optional<String>>, Optional<String>> atLevel) {
    this.state = state;
    this.language = language;
    this.atLevel = atLevel;
  }

  /**
   * Returns the key that the engine will give to a run; null without a key or {@code once}.
   *
   * @param definitions finds the definition of a run outside the partition
   */
  public @Nullable SoughtKey of(
      AcceptMessage message, Run run, Function<Run, Optional<Entry.Definition>> definitions) {
    WorkflowPlan plan = plan(run, definitions);
    if (plan == null || !DeclaredKey.isOnce(plan)) {
      return null;
    }
    String given = run.fields().text(Field.BUSINESS_KEY);
    String key = given == null ? declared(plan, message, run) : given;
    UUID restarted = Starter.repeatedBy(message.messageId(), run.fields()).orElse(null);
    return key == null
        ? null
        : new SoughtKey(run.workflow(), key, DeclaredKey.standard(plan, key), restarted);
  }

  private @Nullable WorkflowPlan plan(
      Run run, Function<Run, Optional<Entry.Definition>> definitions) {
    DefinitionTable.Key version = new DefinitionTable.Key(run.workflow(), run.version());
    DefinitionTable.Use use = state.definitions.forStart(run);
    if (use == null && !unknown.containsKey(version)) {
      definitions
          .apply(run)
          .ifPresent(it -> unknown.putAll(state.definitions.planUnknown(List.of(it), state.index)));
    }
    use = use == null ? unknown.get(version) : use;
    return use == null ? null : use.at(run.fields()).plan;
  }

  private @Nullable String declared(WorkflowPlan plan, AcceptMessage message, Run run) {
    try {
      return atLevel
          .apply(
              () -> {
                byte[] input = plan.inputDefaults.complete(run.input(), language);
                var start = new DeclaredKey.Start(input, message.payload(), message.receivedAt());
                return Optional.ofNullable(DeclaredKey.of(plan, language, start));
              })
          .orElse(null);
    } catch (RuntimeException _) {
      // The engine meets the same fault, and rejects only this message.
      return null;
    }
  }

  /** Returns the claim of this partition, or null. */
  public @Nullable KeyClaim claim() {
    return KeyClaim.in(state.values.all());
  }

  /**
   * Returns the use of a key in this partition, or null.
   *
   * @param now engine time of the asking leader, because the time of an idle partition stands still
   */
  public @Nullable UsedKey find(SoughtKey sought, long now) {
    long time = Math.max(now, state.now);
    UsedKey used = state.usedKey(sought, time);
    String standard = sought.standard();
    return used != null || standard.equals(sought.key())
        ? used
        : state.usedKey(
            new SoughtKey(sought.workflow(), standard, standard, sought.ignored()), time);
  }
}
