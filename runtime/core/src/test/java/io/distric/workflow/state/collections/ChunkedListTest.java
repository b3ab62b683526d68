package io.distric.workflow.state.collections;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkedListTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 16, 17, 256, 257, 4096})
  void shouldGrowWithGapsAndLeaveTheOriginal(int size) {
    // given
    List<@Nullable Integer> numbers = new ArrayList<>();
    IntStream.range(0, size).forEach(numbers::add);
    ChunkedList<Integer> list = ChunkedList.of(numbers);

    // when
    ChunkedList<Integer> longer = list.with(size).with(9000, size + 1);

    // then
    assertEquals(numbers, elements(list));
    assertEquals(IntStream.range(0, size + 2).boxed().toList(), elements(longer));
    assertEquals(size + 1, longer.get(9000));
    assertEquals(9001, longer.size());
  }

  private static List<Integer> elements(ChunkedList<Integer> list) {
    List<Integer> elements = new ArrayList<>();
    list.forEach(elements::add);
    return elements;
  }
}
