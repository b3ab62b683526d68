package io.distric.workflow.state.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnEffectsTest {

  private final SplittableRandom random = Seed.random();

  @ParameterizedTest
  @ValueSource(ints = {3, 50, 1000})
  void shouldFindTheSameEffectsAsASearchOfAll(int steps) {
    // given
    Map<Integer, Effect> bySince = new LinkedHashMap<>();
    OwnEffects own = OwnEffects.NONE;

    for (int i = 0; i < 600; i++) {
      // when
      Effect effect = effect(random.nextInt(400), random.nextInt(steps));
      Undo undo = new Undo("s" + random.nextInt(steps)).with(request(random.nextInt(steps), ""));
      effect = effect.withUndo(random.nextBoolean() ? undo : undo.done());
      bySince.put(effect.since(), effect);
      own = own.with(effect);

      // then
      List<Effect> all = List.copyOf(bySince.values());
      assertEquals(all, own);
      assertEquals(all.stream().mapToLong(Effect::bytes).sum(), own.bytes());
      String step = "s" + random.nextInt(steps);
      Predicate<Effect> ofStep =
          it -> it.step().equals(step) || it.requireUndo().step().equals(step);
      assertFinds(all, own.candidatesOfStep(step), ofStep);
      int task = random.nextInt(steps);
      Request sent = request(task, "");
      assertFinds(
          all,
          own.candidatesOfKey(id(task)),
          it -> sent.equals(it.request()) || sent.equals(it.requireUndo().request()));
      assertEquals(
          all.stream()
              .filter(ofStep.and(Effect::awaitsUndo))
              .max(Comparator.comparingInt(Effect::order))
              .orElse(null),
          own.lastPending(ofStep));
    }
  }

  @Test
  void shouldReadAllEffectsOnlyAfterAnUndoHasReplacedItsKey() {
    // given
    OwnEffects own = OwnEffects.of(IntStream.range(0, 300).mapToObj(i -> effect(i, i)).toList());

    // when
    OwnEffects replaced = own.with(own.get(0).withUndo(new Undo("u").with(request(500, ":2"))));

    // then
    assertEquals(List.of(own.get(7)), own.candidatesOfStep("s7"));
    assertEquals(List.of(own.get(7)), own.candidatesOfKey(id(7)));
    assertEquals(replaced, replaced.candidatesOfKey(id(7)));
  }

  @Test
  void shouldKeepNoIndexForAWorkflowOfUsualSize() {
    OwnEffects own = OwnEffects.of(IntStream.range(0, 50).mapToObj(i -> effect(i, i)).toList());

    assertEquals(own, own.candidatesOfStep("s7"));
  }

  private static void assertFinds(List<Effect> all, List<Effect> found, Predicate<Effect> test) {
    assertEquals(all.stream().filter(test).toList(), found.stream().filter(test).toList());
  }

  private Effect effect(int since, int step) {
    return new Effect(
        "s" + step, request(step, ""), since, random.nextInt(50), 0, KeptValues.NONE, null);
  }

  private static Request request(int task, String suffix) {
    return new Request(id(task) + ":1", suffix, 0, Request.State.CERTAIN, false);
  }

  private static String id(int task) {
    return new UUID(1, task).toString();
  }
}
