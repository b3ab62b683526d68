package io.distric.workflow.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The books of a provider that honours idempotency keys, and the rules for single requests. {@link
 * Endings} has the rules for the ends of instances.
 */
final class Ledger {

  /** Of equal effects, an undo without an id takes the greatest. */
  private static final Comparator<Effect> UNDO_ORDER =
      Comparator.<Effect, Boolean>comparing(it -> it.made)
          .thenComparing(it -> !it.doubtful)
          .thenComparing(it -> !it.isAnswered())
          .thenComparing(it -> !it.undoOpen)
          .thenComparingInt(it -> it.id);

  private final Journal journal;
  private final List<Effect> effects = new ArrayList<>();
  private final Map<String, Effect> byKey = new HashMap<>();
  private final Map<String, Effect> lastByPlace = new LinkedHashMap<>();
  private final Map<String, String> bodies = new HashMap<>();
  private final Map<String, @Nullable Effect> triedUndos = new HashMap<>();

  /** The keys of the undos that the provider has carried out, and their effects. */
  private final Map<String, @Nullable Effect> undos = new HashMap<>();

  /** The ids of the steps that an operator has skipped or has given a result. */
  private final Set<String> replaced = new HashSet<>();

  private final Set<String> supplied = new HashSet<>();

  /** Whether the instance has the mark of an upgraded catalog. */
  private final boolean isMarked;

  Ledger(Journal journal, boolean isMarked) {
    this.isMarked = isMarked;
    this.journal = journal;
  }

  /** Returns whether the provider has carried out a request with this key, and so cannot refuse. */
  boolean knows(Request request) {
    Effect effect = byKey.get(request.key());
    return request.undoes()
        ? undos.containsKey(request.key())
        : effect != null && effect.made && !isOwnKeyAfterUndo(effect);
  }

  /** The provider is lenient with such a key, because the engine must not change it. */
  private boolean isOwnKeyAfterUndo(Effect effect) {
    return !isMarked && effect.undone && effect.place.step().ownKey;
  }

  /**
   * Books the request of a task.
   *
   * @param arrives whether the provider carries it out
   * @param failure names the current run of its instance
   */
  Effect make(Request request, boolean arrives, String failure) {
    checkBody(request);
    checkPredecessors(request.place());
    Effect effect = byKey.get(request.key());
    if (effect == null || isOwnKeyAfterUndo(effect) || (effect.undone && !effect.made)) {
      checkNewKey(request, failure);
      effect = new Effect(effects.size() + 1, request);
      effect.failure = failure;
      effects.add(effect);
      byKey.put(request.key(), effect);
    } else if (!request.place().step().ownKey || (isMarked && effect.undone)) {
      checkOldKey(effect, failure);
    }
    for (Effect other : effects) {
      if (other.stands()
          && !other.undoOpen
          && !other.abandoned
          && other.isAnswered()
          && effect.place.isBehind(other.place)) {
        effect.basis.add(other);
      }
    }
    effect.made |= arrives;
    lastByPlace.put(effect.place.text(), effect);
    // A task that is asked again can succeed, and then needs none of the tasks in its block.
    for (Step next = effect.place.step().fallback; next != null; next = next.fallback) {
      lastByPlace.remove(effect.place.beside(next));
    }
    return effect;
  }

  private void checkBody(Request request) {
    String earlier = bodies.putIfAbsent(request.key(), request.body());
    if (!request.undoes() && request.place().step().ownKey) {
      String form = Request.field(request.body(), "form");
      String key = isMarked ? request.key().replaceFirst(":again\\d+$", "") : request.key();
      if (!key.equals(Request.ownKey(request.place().text(), request.values(), form))) {
        journal.broke(Rule.OWN_KEY_CHANGED, request.key());
      }
    } else if (earlier != null && !earlier.equals(request.body())) {
      journal.broke(Rule.KEY_WITH_TWO_BODIES, "the first was " + earlier);
    }
  }

  private void checkPredecessors(Place place) {
    for (Effect last : lastByPlace.values()) {
      if (last.undoOpen && !last.doubtful && place.text().equals(last.place.text())) {
        journal.broke(Rule.WENT_ON_IN_COMPENSATION, "the undo of " + last + " is open");
      } else if (wasTakenBack(last)
          && place.isBehind(last.place)
          && last.place.isNeededBy(place.fork(last.place), replaced)) {
        journal.broke(Rule.WENT_ON_FROM_UNDONE, last);
      }
    }
  }

  private boolean wasTakenBack(Effect effect) {
    boolean undoesItself = isMarked && effect.place.step().optional && !effect.isAnswered();
    return !undoesItself && effect.made && !effect.doubtful && (effect.undone || effect.undoOpen);
  }

  private void checkNewKey(Request request, String failure) {
    for (Effect other : effects) {
      boolean same = other.request.body().equals(request.body()) && other.failure.equals(failure);
      if (same && other.stands() && !other.mayGetNewKey) {
        journal.broke(Rule.NEW_KEY_FOR_SAME_EFFECT, other + " has " + other.request.key());
      }
    }
  }

  private void checkOldKey(Effect effect, String failure) {
    if (!effect.made || effect.doubtful) {
      return;
    }
    if (effect.undone) {
      journal.broke(Rule.OLD_KEY_AFTER_UNDO, effect);
    } else if (!effect.failure.equals(failure)) {
      journal.broke(Rule.OLD_KEY_FOR_NEW_FAILURE, effect);
    } else if (!keepsKey(effect) && effect.basis.stream().anyMatch(Effect::isKnownAsUndone)) {
      journal.broke(Rule.OLD_KEY_BEHIND_UNDO, effect);
    }
  }

  /** Only its own undo gives such a task a new key. Otherwise, its effect would exist twice. */
  private boolean keepsKey(Effect effect) {
    return isMarked && !effect.place.step().inOnFailure && effect.place.step().undoSince <= 1;
  }

  /** Lets the tasks of {@code on failure} have new keys, because an instance repeats its undos. */
  void undosRepeated(String failure) {
    effects.stream().filter(it -> it.failure.equals(failure)).forEach(it -> it.mayGetNewKey = true);
  }

  /** Books the request of an undo task. Returns its effect, or null if there is nothing to undo. */
  @Nullable Effect undo(Request request, boolean arrives) {
    checkBody(request);
    allowNewKeysBehind(request.place());
    if (request.place().step().inOnFailure) {
      journal.broke(Rule.UNDONE_IN_ON_FAILURE, request.place().text());
    }
    if (undos.containsKey(request.key())) {
      return undos.get(request.key());
    }
    Effect found = target(request);
    // Among equal requests without an effect, a repeated undo means the same one as before.
    Effect earlier = triedUndos.get(request.key());
    Effect effect =
        earlier != null && found != null && !found.made && !earlier.made ? earlier : found;
    triedUndos.put(request.key(), effect);
    if (effect != null && !effect.undone) {
      effect.undoOpen = true;
      effect.undone = arrives;
      effect.undoneWithoutId = request.effectId() != effect.id;
    } else if (effect != null && effect.made && !effect.doubtful) {
      journal.broke(Rule.UNDONE_TWICE, effect);
    }
    if (arrives) {
      undos.put(request.key(), effect);
    }
    return effect;
  }

  private void allowNewKeysBehind(Place place) {
    effects.forEach(it -> it.mayGetNewKey |= !keepsKey(it) && it.place.mayBeBehind(place));
  }

  private @Nullable Effect target(Request undo) {
    List<Effect> atPlace =
        effects.stream().filter(it -> it.place.text().equals(undo.place().text())).toList();
    List<Effect> equal =
        atPlace.stream().filter(it -> it.request.values().equals(undo.values())).toList();
    Effect open = equal.stream().filter(it -> !it.undone).max(UNDO_ORDER).orElse(null);
    Step task = undo.place().step();
    if (undo.effectId() != 0) {
      Effect named = effects.get(undo.effectId() - 1);
      if (!equal.contains(named)) {
        journal.broke(Rule.UNDONE_WITH_OTHER_VALUES, named.request);
      }
      return named.undone && named.undoneWithoutId && open != null ? open : named;
    }
    // The provider does not know the effect that an operator has made by hand.
    if (supplied.contains(task.id)) {
      return open;
    }
    if (equal.isEmpty()) {
      journal.broke(Rule.UNDONE_WITH_OTHER_VALUES, "no request had these values");
      return atPlace.isEmpty() ? null : atPlace.getLast();
    }
    if (task.undoReadsResult && equal.stream().allMatch(Ledger::hasResultForUndo)) {
      journal.broke(Rule.UNDONE_WITH_OTHER_VALUES, "the result is missing");
    }
    return open != null ? open : equal.stream().min(UNDO_ORDER).orElseThrow();
  }

  private static boolean hasResultForUndo(Effect effect) {
    return effect.isAnswered()
        && !effect.forgotten
        && effect.answeredIn >= effect.place.step().undoSince;
  }

  /** Books that an operator has skipped a step, or has given it a result. */
  void replaced(String step, boolean withResult) {
    replaced.add(step);
    if (withResult) {
      supplied.add(step);
    }
  }

  /**
   * Books that an operator has skipped the failed undos of a task.
   *
   * @param unsent whether undos can have failed without a request
   */
  void undoneByHand(Step task, boolean unsent) {
    for (Effect effect : effects) {
      if (effect.place.step().equals(task) && effect.undoOpen) {
        effect.undoOpen = false;
        effect.undone = true;
        effect.undoneWithoutId = true;
      } else if (effect.place.step().equals(task) && unsent && !effect.undone) {
        effect.doubtful = true;
        allowNewKeysBehind(effect.place);
      }
    }
  }

  /** Books that an operator has ended an instance without waiting for its undos. */
  void cancelledNow() {
    effects.forEach(it -> it.doubtful |= it.undoOpen);
    effects.forEach(it -> it.abandoned = true);
  }

  /** Returns the later requests that forbid the undo of an effect. */
  List<Effect> keepers(Effect effect, int version) {
    return effects.stream().filter(it -> WrittenOrder.keeps(it, effect, version)).toList();
  }

  /** Returns the undone effects from which the last requests in a loop have gone on. */
  List<Effect> undoneBefore(Step loop) {
    List<Effect> undone = new ArrayList<>();
    for (Effect last : lastByPlace.values()) {
      List<Step> around = last.place.parts().stream().map(Place.Part::step).toList();
      // A loop or block around it can take back its other runs.
      if (around.contains(loop)
          && around.subList(0, around.indexOf(loop)).stream()
              .allMatch(it -> it.kind == Step.Kind.WORKFLOW)) {
        last.basis.stream()
            .filter(it -> it.equals(lastByPlace.get(it.place.text())) && wasTakenBack(it))
            .filter(it -> it.place.fork(last.place) <= around.indexOf(loop))
            .filter(it -> it.place.isNeededBy(it.place.fork(last.place), replaced))
            .filter(it -> it.place.parts().stream().noneMatch(part -> part.step().equals(loop)))
            .forEach(undone::add);
      }
    }
    return undone;
  }

  /** Returns the effects inside a step that stand, although they have an undo in a version. */
  List<Effect> left(String outer, int version) {
    return effects.stream()
        .filter(it -> it.stands() && !it.forgotten && it.place.isIn(outer))
        .filter(it -> version >= it.place.step().undoSince && !it.place.step().inOnFailure)
        .toList();
  }

  /**
   * Notes that the engine has named the effects inside a workflow, and left them to the operator.
   */
  void forget(String outer) {
    effects.stream().filter(it -> it.place.isIn(outer)).forEach(it -> it.forgotten = true);
  }

  /** Notes that the engine has named the effects of a task, which it may not undo. */
  void forget(Step task) {
    effects.stream().filter(it -> it.place.step().equals(task)).forEach(it -> it.forgotten = true);
  }

  /** Returns the undone effects without which a workflow cannot complete. */
  List<Effect> missing(Place workflow) {
    return lastByPlace.values().stream()
        .filter(it -> wasTakenBack(it) && it.place.isIn(workflow.text()))
        .filter(it -> it.place.isNeededBy(workflow.parts().size(), replaced))
        .toList();
  }
}
