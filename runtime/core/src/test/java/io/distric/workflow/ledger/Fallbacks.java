package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Gives tasks a block {@code on refusal}, and checks when these blocks run. */
final class Fallbacks {

  static final String DECLINED = "declined";

  private final Journal journal;

  /** For each place: the effects that were requested there. */
  private final Map<String, Set<Effect>> requested = new HashMap<>();

  /** The places whose last request was refused, without a doubt before it. */
  private final Set<String> cleared = new HashSet<>();

  /** The effects with a request that was not turned down, since the last retry of an operator. */
  private final Set<Effect> doubted = new HashSet<>();

  /** The effects before a task that has failed by a refusal behind a doubt. */
  private final Set<Effect> kept = new HashSet<>();

  /** The effects of such tasks themselves. */
  private final Set<Effect> contested = new HashSet<>();

  /** The contested effects that a retry has to request again before it may undo them. */
  private final Set<Effect> unasked = new HashSet<>();

  Fallbacks(Journal journal) {
    this.journal = journal;
  }

  /** Adds blocks to the tasks inside a step, and their own tasks to all steps. */
  static void add(Step outer, Map<String, Step> all, boolean moves, SplittableRandom random) {
    for (Step step : outer.steps) {
      add(step, all, moves, random);
      Step task = step;
      while (outer.ordered && isEligible(task) && random.nextInt(3) < (task.equals(step) ? 2 : 1)) {
        task.handledSince = moves && random.nextInt(4) == 0 ? 2 : 1;
        task.givesUp = random.nextInt(4) == 0;
        task = fallback(task, outer, all, random);
      }
    }
  }

  private static boolean isEligible(Step task) {
    return task.kind == Step.Kind.EFFECT && !task.optional;
  }

  private static Step fallback(
      Step task, Step outer, Map<String, Step> all, SplittableRandom random) {
    Step second = new Step("effect" + all.size(), Step.Kind.EFFECT);
    second.ordered = true;
    second.refused = task;
    second.undoSince = random.nextBoolean() ? 1 : Step.NEVER;
    second.after.add(task);
    outer.steps.stream().filter(it -> it.after.contains(task)).forEach(it -> it.after.add(second));
    task.fallback = second;
    all.put(second.id, second);
    return second;
  }

  /**
   * Returns whether the provider may refuse a request that it has carried out, as one does whose
   * first booking has emptied the account. An operator who retries has ruled this out.
   */
  boolean mayDeny(Request request, int version) {
    return !request.undoes()
        && version >= request.place().step().handledSince
        && doubted.stream()
            .anyMatch(it -> it.request.key().equals(request.key()) && !it.isAnswered());
  }

  /**
   * Checks and notes the request of a task.
   *
   * @param isRefused whether the provider says no
   * @param isOpen whether the engine can be left without knowing the outcome
   */
  void sent(Effect effect, boolean isRefused, boolean isOpen) {
    Step owner = effect.place.step().refused;
    if (owner != null) {
      checkBlock(effect.place.beside(owner));
    }
    if (!isInOnFailure(effect)
        && contested.stream().anyMatch(it -> effect.place.isBehind(it.place))) {
      journal.broke(Rule.WENT_ON_BEHIND_DOUBT, effect);
    }
    String place = effect.place.text();
    unasked.removeIf(it -> it.place.text().equals(place));
    requested.computeIfAbsent(place, _ -> new HashSet<>()).add(effect);
    if (isRefused && !doubted.contains(effect)) {
      cleared.add(place);
    } else {
      cleared.remove(place);
    }
    if (isOpen) {
      doubted.add(effect);
    }
  }

  private static boolean isInOnFailure(Effect effect) {
    return effect.place.parts().stream().anyMatch(it -> it.step().inOnFailure);
  }

  private static boolean isInWhile(Effect effect) {
    return effect.place.parts().stream().anyMatch(it -> it.step().kind == Step.Kind.BLOCK);
  }

  private void checkBlock(String place) {
    if (!cleared.contains(place)) {
      journal.broke(Rule.BLOCK_WITHOUT_CLEAR_REFUSAL, place);
    }
    List<Effect> standing = new ArrayList<>(requested.getOrDefault(place, Set.of()));
    standing.removeIf(it -> !it.stands() || it.forgotten);
    if (!standing.isEmpty()) {
      journal.broke(Rule.BLOCK_BESIDE_EFFECT, place);
    }
  }

  /** Reads an event that follows from the report about an effect. */
  void read(Event event, @Nullable Effect reported) {
    if (reported != null
        && event instanceof Event.TaskChanged task
        && task.status() == Status.FAILED
        && task.error() != null
        && Endings.stepId(task).equals(reported.place.step().id)
        && task.error().message().contains("'on refusal' has not run")) {
      kept.add(reported);
      kept.addAll(reported.basis);
      if (!isInOnFailure(reported) && !isInWhile(reported)) {
        contested.add(reported);
      }
    }
  }

  /** Checks that an effect may be undone. A signal can order this inside a {@code while}. */
  void undone(Effect effect) {
    if ((kept.contains(effect) || unasked.contains(effect)) && !isInWhile(effect)) {
      journal.broke(Rule.UNDONE_BEHIND_DOUBT, effect);
    }
  }

  /** Notes a retry that replaces no step. It settles a doubt only by a further request. */
  void askedAgain() {
    Set<Effect> open = new HashSet<>(unasked);
    open.addAll(contested);
    retried();
    unasked.addAll(open);
  }

  /** Notes that an operator has retried or undone the instance. */
  void retried() {
    unasked.clear();
    doubted.clear();
    kept.clear();
    contested.clear();
  }
}
