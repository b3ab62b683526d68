package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.CountedKey;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.Undoing;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Supersedes effects, so that their tasks get new keys if they run again. An effect is superseded
 * if its task went on from an effect that was undone later: the confirmation of a reservation that
 * was released does not confirm the next one. With verdicts, this holds only for effects without an
 * undo.
 */
public final class Successors {

  /** Keeps the key of a round apart from the id of a step, which can begin with a number. */
  private static final String OF_ROUND = CountedEffects.INSIDE;

  /** The key of a round in {@link EffectRecord#undoneSince}: its number and its loop. */
  private static final Pattern ROUND =
      Pattern.compile(Pattern.quote(OF_ROUND) + "(\\d{1,9}) (.+)", Pattern.DOTALL);

  private Successors() {}

  /** Notes that effects of a nested instance were undone which had stood from a position on. */
  static EffectRecord noteUndone(
      EntryContext context, EffectRecord record, RunPlace place, int since) {
    boolean byRound =
        place.kind() == RunPlace.Kind.ROUND && context.has(EngineFeature.UNDONE_ROUNDS);
    return record.withUndone(
        byRound ? OF_ROUND + place.number() + " " + place.step() : place.step(), since);
  }

  /** Supersedes the successors of the effects that were undone since the last call. */
  public static void supersede(InstanceDraft instance) {
    EffectRecord record = instance.effects();
    if (record == null || record.undoneSince().isEmpty()) {
      return;
    }
    // For each step: the position after which its effects went on from an undone one.
    Map<String, Integer> after = new TreeMap<>();
    for (Map.Entry<String, NavigableMap<Integer, Integer>> loop : undoneRounds(record).entrySet()) {
      PlanNode node = instance.plan().named(loop.getKey());
      if (node != null) {
        addFollowers(after, instance, node, Collections.min(loop.getValue().values()));
        if (node.work() instanceof PlanNode.Repeat) {
          record = laterRounds(record, node.id(), loop.getValue());
        }
      }
    }
    for (Map.Entry<String, Integer> undone : record.undoneSince().toMap().entrySet()) {
      String path = undone.getKey();
      CountedEffects many =
          instance.has(EngineFeature.COUNTED_KEYS) ? record.counted().get(path) : null;
      PlanNode node =
          instance.plan().named(many == null ? path : CountedEffects.steps(path).getFirst());
      if (node == null) {
        // The key is that of a round, or a move has removed the step.
        continue;
      }
      // Counted effects that were undone by hand have stood since the first of them.
      List<CountedKey> keys =
          many == null
              ? List.of()
              : many.keys().list().stream().filter(it -> !it.superseded()).toList();
      int since = keys.stream().mapToInt(CountedKey::order).reduce(undone.getValue(), Math::min);
      addFollowers(after, instance, node, since);
      if (node.work() instanceof PlanNode.Repeat) {
        int round =
            many == null
                ? undoneRound(instance, node)
                : keys.stream().mapToInt(CountedKey::number).min().orElse(Integer.MAX_VALUE);
        NavigableMap<Integer, Integer> guessed = new TreeMap<>();
        guessed.put(round, since);
        record = laterRounds(record, node.id(), guessed);
      }
      if (many != null) {
        record =
            record.mapCounted(
                (other, some) ->
                    isAtOrBehind(instance, other, path)
                        ? some.supersededAgain().supersede(_ -> true)
                        : some);
      }
    }
    instance.keep(
        supersede(record, (step, order) -> order > after.getOrDefault(step, Integer.MAX_VALUE))
            .withoutUndoneSince());
  }

  /** Returns, for each loop, its undone rounds with the positions from which they had stood. */
  private static Map<String, NavigableMap<Integer, Integer>> undoneRounds(EffectRecord record) {
    Map<String, NavigableMap<Integer, Integer>> loops = new TreeMap<>();
    for (Map.Entry<String, Integer> undone : record.undoneSince().toMap().entrySet()) {
      Matcher round = ROUND.matcher(undone.getKey());
      if (round.matches()) {
        loops
            .computeIfAbsent(round.group(2), _ -> new TreeMap<>())
            .put(Integer.parseInt(round.group(1)), undone.getValue());
      }
    }
    return loops;
  }

  private static void addFollowers(
      Map<String, Integer> after, InstanceDraft instance, PlanNode node, int since) {
    instance.plan().followers(node.ordinal()).stream()
        .filter(ordinal -> ordinal != node.ordinal())
        .forEach(it -> after.merge(instance.node(it).id(), since, Math::min));
  }

  /**
   * Returns whether a counted task is another one, or follows it inside the same element or round.
   */
  private static boolean isAtOrBehind(InstanceDraft instance, String path, String undonePath) {
    List<String> own = CountedEffects.steps(path);
    List<String> undone = CountedEffects.steps(undonePath);
    for (int depth = 1;
        depth < Math.min(own.size(), undone.size())
            && own.get(depth - 1).equals(undone.get(depth - 1));
        depth++) {
      WorkflowPlan plan = MovedRecords.planOf(instance, undone.subList(0, depth + 1));
      PlanNode first = plan == null ? null : plan.named(undone.get(depth));
      PlanNode node = plan == null ? null : plan.named(own.get(depth));
      if (plan != null
          && first != null
          && node != null
          && (node.ordinal() == first.ordinal()
              ? node.work() instanceof PlanNode.Repeat
              : plan.followers(first.ordinal()).get(node.ordinal()))) {
        return true;
      }
    }
    return path.equals(undonePath);
  }

  /**
   * Guesses the round of an undo from before {@link EngineFeature#UNDONE_ROUNDS}: the first one
   * that compensates, or else the one that ended last.
   */
  private static int undoneRound(InstanceDraft instance, PlanNode loop) {
    boolean compensates = instance.record().undoing() != Undoing.NONE;
    List<EndedRun> rounds =
        instance.record().ended().list().stream()
            .filter(run -> run.place().step().equals(loop.id()))
            .filter(run -> !compensates || run.record().undoing() != Undoing.NONE)
            .toList();
    IntStream numbers = rounds.stream().mapToInt(run -> run.place().number());
    return (compensates ? numbers.min() : numbers.reduce((_, later) -> later))
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Supersedes each round that has ended while an earlier one stood that is undone now.
   *
   * @param undone the numbers of the undone rounds, with the positions from which they had stood
   */
  private static EffectRecord laterRounds(
      EffectRecord record, String loop, NavigableMap<Integer, Integer> undone) {
    NavigableMap<Integer, Integer> earliest = new TreeMap<>();
    int first = Integer.MAX_VALUE;
    for (Map.Entry<Integer, Integer> round : undone.entrySet()) {
      first = Math.min(first, round.getValue());
      earliest.put(round.getKey(), first);
    }
    int since = first;
    BiPredicate<Integer, Integer> isBehind =
        (number, order) -> {
          Map.Entry<Integer, Integer> before = earliest.lowerEntry(number);
          return before != null && order > before.getValue();
        };
    return counted(
            record,
            (step, order) -> step.equals(loop) && order > since,
            key -> isBehind.test(key.number(), key.order()))
        .mapEnded(
            run ->
                run.place().step().equals(loop) && isBehind.test(run.place().number(), run.order())
                    ? all(run)
                    : run);
  }

  /** Supersedes what the steps of {@code on_failure} have done for earlier failures. */
  public static EffectRecord ofNewFailure(EffectRecord record) {
    SortedMap<String, CountedEffects> counted = new TreeMap<>(record.counted());
    counted.replaceAll((_, effects) -> effects.onFailure() ? effects.supersededAgain() : effects);
    return record
        .withCounted(counted)
        .mapOwn(effect -> effect.is(Effect.ON_FAILURE) ? effect.superseded() : effect)
        .mapEnded(run -> run.place().onFailure() ? withoutClocks(all(run)) : run);
  }

  private static EndedRun withoutClocks(EndedRun run) {
    return run.with(run.record().mapAll(each -> each.withoutClocks(_ -> true)));
  }

  /**
   * Supersedes some entries of a record.
   *
   * @param chosen gets the step and the position of each entry
   */
  private static EffectRecord supersede(EffectRecord record, BiPredicate<String, Integer> chosen) {
    return counted(record, chosen, _ -> true)
        .mapOwn(
            it ->
                chosen.test(it.step(), it.order()) && !keepsKey(record, it) ? it.superseded() : it)
        .mapEnded(run -> chosen.test(run.place().step(), run.order()) ? all(run) : run);
  }

  /** An effect with an undo would exist twice, so only that undo gives its task a new key. */
  private static boolean keepsKey(EffectRecord record, Effect effect) {
    return record.decidesOnce() && effect.undo() != null && !effect.is(Effect.ON_FAILURE);
  }

  /** Supersedes some keys of the chosen counted effects. */
  private static EffectRecord counted(
      EffectRecord record, BiPredicate<String, Integer> chosen, Predicate<CountedKey> keys) {
    return record.mapCounted(
        (path, effects) -> {
          String step = CountedEffects.steps(path).getFirst();
          Effect many = record.last(path);
          return chosen.test(step, effects.order())
                  && !(many != null && many.stands() && keepsKey(record, many))
              ? effects
                  .supersededAgain()
                  .supersede(key -> keys.test(key) && chosen.test(step, key.order()))
              : effects;
        });
  }

  private static EndedRun all(EndedRun run) {
    return run.with(supersede(run.record(), (_, _) -> true));
  }
}
