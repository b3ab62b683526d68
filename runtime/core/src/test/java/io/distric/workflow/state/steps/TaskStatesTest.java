package io.distric.workflow.state.steps;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskStatesTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 8, 9, 64, 65, 75, 600})
  void shouldAgreeWithAnArray(int size) {
    // given
    SplittableRandom random = Seed.random();
    TaskState[] array = new TaskState[size];
    Arrays.fill(array, TaskState.skipped(1, 0, null));
    TaskStates states = TaskStates.of(array);

    for (int i = 0; i < 300; i++) {
      // when
      int ordinal = random.nextInt(size);
      array[ordinal] =
          i % 4 == 0
              ? TaskState.paused(0, random.nextInt(100))
              : TaskState.NEW.completed(1, 0, new byte[i]);
      TaskStates before = states;
      states = states.with(ordinal, array[ordinal]);

      // then
      List<Integer> changed = new ArrayList<>();
      states.forEachChanged(before, changed::add);
      assertEquals(List.of(ordinal), changed);
      assertArrayEquals(array, states.copy());
      assertEquals(Arrays.stream(array).mapToLong(TaskState::bytes).sum(), states.bytes());
      assertEquals(
          Arrays.stream(array).mapToLong(TaskState::due).min().orElseThrow(), states.due());
      int from = random.nextInt(size + 1);
      assertEquals(
          next(array, from, it -> !it.stage().ended()), states.next(TaskStates.OPEN, from));
      assertEquals(next(array, from, it -> it.due() <= 50), states.nextDue(50, from));
    }
  }

  private static int next(TaskState[] array, int from, Predicate<TaskState> test) {
    return IntStream.range(from, array.length)
        .filter(i -> test.test(array[i]))
        .findFirst()
        .orElse(-1);
  }
}
