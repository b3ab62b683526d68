package io.distric.workflow.endings;

import io.distric.api.Status;
import io.distric.workflow.endings.Effect.Undo;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Books and refunds. A request with a key that it has carried out changes nothing. */
final class Partner {

  private final Facts facts;
  private final Journal journal;
  private final Map<String, Effect> byKey = new HashMap<>();
  private final Map<String, Effect> byUndoKey = new HashMap<>();
  private int requests;

  Partner(Facts facts, Journal journal) {
    this.facts = facts;
    this.journal = journal;
  }

  /** Returns the effect that a request of a task is about. */
  Effect effectOf(Place task, String key) {
    Effect effect = byKey.get(key);
    if (effect == null) {
      Effect last = facts.lastAt(task);
      // No key can tell the partner of a booking by hand.
      boolean wasSent = last != null && !last.key.equals(Effect.SUPPLIED);
      if (wasSent && last.stands() && !task.isHandler() && !followsUndo(last)) {
        journal.broke(Law.NEW_KEY_FOR_SAME_EFFECT, task + " has " + key + " after " + last.key);
      }
      effect = new Effect(task, key);
      byKey.put(key, effect);
      facts.effects.add(effect);
    } else if (effect.undo != Undo.NONE || !effect.place.equals(task)) {
      journal.broke(Law.OLD_KEY_AFTER_UNDO, task + " has " + key);
    }
    effect.lastRequest = ++requests;
    effect.isOfEarlierRun = false;
    return effect;
  }

  /** An effect without an undo behind an undone one belongs to the first run of that one. */
  private boolean followsUndo(Effect last) {
    return !facts.wasSentWithUndo(last)
        && facts.effects.stream()
            .anyMatch(it -> it.undo != Undo.NONE && it.place.isBefore(last.place));
  }

  /** Returns the effect that a request of an undo is about, or null if the task has sent none. */
  @Nullable Effect effectOfUndo(Place task, String key) {
    Effect known = byUndoKey.get(key);
    if (known != null) {
      if (known.undo == Undo.DONE) {
        journal.broke(Law.OLD_KEY_AFTER_UNDO, "the undo of " + task + " has " + key);
      }
      return known;
    }
    Effect effect =
        facts.standingIn(task).stream()
            .filter(it -> it.place.equals(task))
            .reduce((_, later) -> later)
            .orElse(null);
    if (effect != null) {
      byUndoKey.put(key, effect);
    }
    return effect;
  }

  /** Checks that the partner has the effect of each step that must have run, and has it once. */
  void expectOnce(Place place) {
    if (facts.replaced.contains(place) || place.is(Kind.UNLESS) || place.is(Kind.ON_FAILURE)) {
      return;
    }
    if (place.is(Kind.TASK)) {
      List<Effect> made =
          facts.effects.stream().filter(it -> it.place.equals(place) && it.exists()).toList();
      boolean isDone = facts.statuses.get(place) == Status.COMPLETED;
      boolean isNeeded = isDone || (!place.has(Trait.OPTIONAL) && place.inner.isEmpty());
      if (!place.has(Trait.READ_ONLY)
          && (made.isEmpty()
              ? isNeeded
              : made.stream().filter(facts::wasSentWithUndo).count() > 1)) {
        journal.broke(Law.NOT_EXACTLY_ONCE, place + " exists " + made.size() + " times");
      }
    } else if (!facts.caught.contains(place) || place.has(Trait.KEEP_GOING)) {
      place.inner.forEach(this::expectOnce);
    }
  }
}
