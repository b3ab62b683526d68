package io.distric.workflow.decide.signals;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.messages.Cooldowns;
import io.distric.workflow.state.messages.Cooldowns.Cooldown;
import io.distric.workflow.state.messages.RestartLinks;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Holds the business key of an undone instance for its restart, so that no signal starts another
 * instance in between. A hold is stored as a cooldown that applies only to signals.
 */
public record RestartHolds(EngineState state) {

  private static final long HOLD_MILLIS = 24 * 3_600_000L;

  /** Holds the key of an instance, unless it is held already. */
  void begin(Decision decision, InstanceHeader undone) {
    if (find(undone) == null) {
      Cooldowns.Key key = key(undone.plan.workflow, Objects.requireNonNull(undone.start.key()));
      decision.change(state.cooldowns, new Cooldown(key, state.now + HOLD_MILLIS, undone.id()));
    }
  }

  /** Returns until when a new signal waits. It never overtakes those that wait already. */
  OptionalLong deadline(String workflow, String key) {
    OptionalLong waiting = state.keptSignals.deadlineOfStarts(workflow, key);
    Cooldown hold = state.cooldowns.find(key(workflow, key), state.now);
    // A restart can have another key.
    return waiting.isPresent()
            || hold == null
            || new RestartLinks(state.dedup).restart(hold.instance()).isPresent()
        ? waiting
        : OptionalLong.of(hold.until());
  }

  /** Ends the holds of the keys for which a decision opens an instance. */
  public void release(Decision decision) {
    if (state.cooldowns.bytes() == 0 || !state.has(EngineFeature.STARTING_SIGNALS)) {
      return;
    }
    for (InstanceDraft draft : decision.drafts) {
      String key = draft.header().start.key();
      if (key == null || state.instances.slot(draft.id()) != null || Causes.isCancelled(draft)) {
        continue;
      }
      release(decision, find(draft.header()));
      if (!ChildHolds.opensForUndos(draft)) {
        release(decision, new ChildHolds(state).find(draft.plan().workflow, key));
      }
    }
  }

  private void release(Decision decision, @Nullable Cooldown hold) {
    if (hold != null) {
      decision.change(state.cooldowns, new Cooldowns.Erased(List.of(hold.id())));
    }
  }

  private @Nullable Cooldown find(InstanceHeader instance) {
    String key = instance.start.key();
    return key == null ? null : state.cooldowns.find(key(instance.plan.workflow, key), state.now);
  }

  /** The id of a workflow has no line break. */
  private static Cooldowns.Key key(String workflow, String key) {
    return new Cooldowns.Key(workflow + "\nrestart", key);
  }
}
