package io.distric.workflow.decide.signals;

import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.Cooldowns;
import io.distric.workflow.state.messages.Cooldowns.Cooldown;
import io.distric.workflow.state.messages.KeptSignals;
import io.distric.workflow.state.messages.RestartLinks;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the business key of a stopped child workflow while a retry can continue it, so that no
 * signal starts a second instance. The signals wait among the {@link KeptSignals}.
 *
 * <p>A hold is a cooldown that names the outermost instance. Each use checks the state of that
 * instance, so a discard, a repair and a move need not know of holds.
 */
public record ChildHolds(EngineState state) {

  /** A waiting signal checks its hold at this interval. */
  static final long CHECK_MILLIS = 600_000;

  private static final long HOLD_MILLIS = 24 * 3_600_000L;

  /** The id of a workflow has no line break. */
  private static final String SUFFIX = "\nchild";

  /** Holds the key of a child that has stopped, if a retry can continue it. */
  void begin(Decision decision, InstanceHeader child, UUID outermost) {
    String workflow = child.plan.workflow;
    String key = Objects.requireNonNull(child.start.key());
    InstanceState outer = state.openOrFailed(outermost);
    if (outer != null && find(workflow, key) == null && hasStopped(outer, workflow)) {
      // The id of a cooldown consists of its end and its instance, so siblings need other ends.
      long until = state.now + HOLD_MILLIS + child.sequence % CHECK_MILLIS;
      decision.change(state.cooldowns, new Cooldown(key(workflow, key), until, outermost));
    }
  }

  /** Returns the outermost instance for which the signals with a key have to wait, or null. */
  @Nullable UUID holder(String workflow, String key) {
    Cooldown hold = find(workflow, key);
    if (hold == null) {
      return null;
    }
    if (awaitsRetry(hold.instance(), workflow)) {
      return hold.instance();
    }
    return new RestartLinks(state.dedup)
        .lastRestart(hold.instance())
        .filter(restart -> state.openOrFailed(restart) != null)
        .orElse(null);
  }

  /** Returns whether a key has a hold whose child cannot continue. */
  boolean isAbandoned(String workflow, String key) {
    return find(workflow, key) != null && holder(workflow, key) == null;
  }

  /** Returns whether a child opens only to run its undos, and so leaves the signals waiting. */
  static boolean opensForUndos(InstanceDraft child) {
    return child.has(EngineFeature.FAILED_CHILDREN)
        && child.effects() != null
        && child.record().isReopened();
  }

  /** Drops the signals that wait for a key. */
  void dropSignals(Decision decision, String workflow, String key) {
    state.keptSignals.starting(workflow, key).forEach(kept -> drop(decision, kept));
  }

  void drop(Decision decision, KeptSignals.Kept kept) {
    String why = "the failed child workflow with its key was not continued";
    EarlySignals.drop(
        decision, state, kept, kept.routed().event(state.now, SignalStatus.UNUSED, null, why));
  }

  /** Removes the cooldowns that have ended, and renews the holds that still wait for a retry. */
  public void sweep(Decision decision, Cooldowns.Swept swept) {
    decision.change(state.cooldowns, swept);
    for (Cooldown ended : state.cooldowns.removedBy(swept)) {
      String name = ended.key().workflow();
      if (name.endsWith(SUFFIX)) {
        review(decision, ended, name.substring(0, name.length() - SUFFIX.length()));
      }
    }
  }

  private void review(Decision decision, Cooldown hold, String workflow) {
    if (awaitsRetry(hold.instance(), workflow)) {
      long until = hold.until() + ((state.now - hold.until()) / HOLD_MILLIS + 1) * HOLD_MILLIS;
      decision.change(state.cooldowns, new Cooldown(hold.key(), until, hold.instance()));
    } else {
      dropSignals(decision, workflow, hold.key().businessKey());
    }
  }

  private boolean awaitsRetry(UUID outermost, String workflow) {
    InstanceState outer = state.openOrFailed(outermost);
    return outer != null
        && hasStopped(outer, workflow)
        && (state.instances.slot(outermost) == null || !endsForGood(outer));
  }

  private static boolean endsForGood(InstanceState open) {
    return SignalFate.isUndone(open) && open.header.fields.text(TaggedFields.Field.UNDO) == null;
  }

  /** A child whose undo has failed leaves no stopped run. */
  private boolean hasStopped(InstanceState outer, String workflow) {
    boolean isDeadLetter = state.instances.slot(outer.header.id()) == null;
    return (isDeadLetter && outer.effects != null && outer.effects.hasFailedUndo())
        || SignalFate.stoppedIn(outer, state).anyMatch(run -> run.workflow().equals(workflow));
  }

  /** Also finds a hold whose time has passed, because the next sweep can renew it. */
  @Nullable Cooldown find(String workflow, String key) {
    return state.cooldowns.find(key(workflow, key), 0);
  }

  private static Cooldowns.Key key(String workflow, String key) {
    return new Cooldowns.Key(workflow + SUFFIX, key);
  }
}
