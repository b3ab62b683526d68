package io.distric.dsl.match.index;

import static io.distric.dsl.match.index.FactIndex.ALWAYS;
import static io.distric.dsl.match.index.FactIndex.NEVER;
import static io.distric.dsl.match.index.FactPrograms.FAILED;
import static io.distric.dsl.match.index.FactPrograms.STRIDE;

import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.Literal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Writes {@link FactPrograms}, each from its end to its start. Equal ends are shared. Used once.
 */
final class FactProgramWriter {

  private record Step(int a, int b, int c, int d, int ifNot, int ifSo) {}

  private final ToIntFunction<Literal> facts;
  private final Map<Step, Integer> steps = new LinkedHashMap<>();
  private final Map<Integer, Integer> results = new LinkedHashMap<>();

  /** Creates a writer that finds the position of a fact with a function. */
  FactProgramWriter(ToIntFunction<Literal> facts) {
    this.facts = facts;
  }

  /**
   * Writes a program, and returns its first step.
   *
   * @param all facts that must be true
   * @param choices choices of facts, in the order in which they are checked
   * @param result see {@link FactPrograms#results}
   */
  int add(List<Literal> all, List<Choice> choices, int result) {
    int next = ~results.computeIfAbsent(result, _ -> results.size());
    for (Choice choice : choices.reversed()) {
      next = any(choice, next);
    }
    next = all(all, FAILED, next);
    return next > 0 ? next : step(new Step(ALWAYS, ALWAYS, NEVER, NEVER, FAILED, next));
  }

  private int all(List<Literal> literals, int ifNot, int ifSo) {
    int next = ifSo;
    for (int i = 0; i < literals.size(); i += 2) {
      int second = i + 1 < literals.size() ? facts.applyAsInt(literals.get(i + 1)) : ALWAYS;
      next = step(new Step(facts.applyAsInt(literals.get(i)), second, NEVER, NEVER, ifNot, next));
    }
    return next;
  }

  private int any(Choice choice, int ifSo) {
    Deque<Integer> singles = new ArrayDeque<>();
    choice.alternatives().stream()
        .filter(all -> all.size() == 1)
        .forEach(all -> singles.add(facts.applyAsInt(all.getFirst())));
    int next = FAILED;
    for (List<Literal> all : choice.alternatives()) {
      if (all.size() == 2) {
        next =
            step(
                new Step(
                    facts.applyAsInt(all.getFirst()),
                    facts.applyAsInt(all.getLast()),
                    take(singles),
                    take(singles),
                    next,
                    ifSo));
      } else if (all.size() != 1) {
        next = all(all, next, ifSo);
      }
    }
    while (!singles.isEmpty()) {
      next = step(new Step(take(singles), ALWAYS, take(singles), take(singles), next, ifSo));
    }
    return next;
  }

  private static int take(Deque<Integer> singles) {
    return singles.isEmpty() ? NEVER : singles.remove();
  }

  /** Numbers the steps from 1, because 0 means {@link FactPrograms#FAILED}. */
  private int step(Step step) {
    return steps.computeIfAbsent(step, _ -> steps.size() + 1);
  }

  /**
   * Lays out the steps. Each hook gets its own copy of its first step, in the order of the hooks,
   * because the first round reads the most steps.
   *
   * @param starts the first step for each fact that is a hook; 0 for other facts
   */
  FactPrograms build(int[] starts, int[] unhooked) {
    List<Step> written = List.copyOf(steps.keySet());
    List<Step> order = new ArrayList<>();
    int[] copies = new int[starts.length];
    for (int fact = 0; fact < starts.length; fact++) {
      if (starts[fact] != FAILED) {
        order.add(written.get(starts[fact] - 1));
        copies[fact] = order.size() * STRIDE;
      }
    }
    int[] positions = new int[written.size() + 1];
    IntUnaryOperator placed =
        step -> {
          if (step > 0 && positions[step] == 0) {
            order.add(written.get(step - 1));
            positions[step] = order.size() * STRIDE;
          }
          return step > 0 ? positions[step] : step;
        };
    int[] always = IntStream.of(unhooked).map(placed).toArray();
    IntStream.Builder words = IntStream.builder();
    IntStream.of(new int[STRIDE]).forEach(words);
    // The list grows while the successors get their positions.
    for (int i = 0; i < order.size(); i++) {
      Step step = order.get(i);
      words.add(step.a).add(step.b).add(step.c).add(step.d);
      words.add(placed.applyAsInt(step.ifNot)).add(placed.applyAsInt(step.ifSo));
    }
    return new FactPrograms(
        words.build().toArray(),
        results.keySet().stream().mapToInt(i -> i).toArray(),
        copies,
        always);
  }
}
