package io.distric.workflow.state.collections;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SortedTreeTest {

  @Test
  void shouldAgreeWithATreeMapAndLeaveEarlierCopiesUnchanged() {
    // given
    Random random = new Random(Seed.get());
    TreeMap<Integer, Integer> model = new TreeMap<>();
    SortedTree<Integer, Integer> tree = new SortedTree<>();

    for (int i = 0; i < 3000; i++) {
      SortedTree<Integer, Integer> earlier = tree;
      List<Integer> before = List.copyOf(model.values());
      int key = random.nextInt(200);

      // when
      Integer value = random.nextInt(3) == 0 ? null : i;
      tree = tree.with(key, value);
      model.compute(key, (_, _) -> value);

      // then
      assertEquals(List.copyOf(model.values()), values(tree));
      assertEquals(before, values(earlier));
      assertEquals(value, tree.get(key));
      assertEquals(model.isEmpty() ? null : model.lastEntry().getValue(), tree.last());
    }
  }

  @Test
  void shouldStayFlatWithKeysInTheirOrder() {
    // given
    SortedTree<Integer, Integer> tree = new SortedTree<>();

    // when
    for (int i = 0; i < 100_000; i++) {
      tree = tree.with(i, i).with(-i, i);
    }

    // then
    assertEquals(199_999, values(tree).size());
  }

  private static List<Integer> values(SortedTree<Integer, Integer> tree) {
    List<Integer> values = new ArrayList<>();
    var _ = tree.allMatch(values::add);
    return values;
  }
}
