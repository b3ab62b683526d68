package io.distric.workflow.state.collections;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class SortedListTest {

  private static final int VALUES = 601;

  @Test
  void shouldAgreeWithATreeWhileItGrowsAndShrinks() {
    // given
    SortedList<Integer> list = new SortedList<>(Integer::compare);
    TreeSet<Integer> tree = new TreeSet<>();

    for (int step = 0; step < 2 * VALUES; step++) {
      // when: each value is added once and then removed, both in a scattered order
      int value = step * (step < VALUES ? 233 : 17) % VALUES;
      if (tree.add(value)) {
        list.add(value);
      } else {
        tree.remove(value);
        list.remove(value);
      }

      // then
      assertEquals(tree.size(), list.size());
      assertEquals(List.copyOf(tree), all(list.iterator()));
      for (int place : List.of(-1, value, step % VALUES, VALUES)) {
        assertEquals(List.copyOf(tree.tailSet(place, false)), all(list.after(place)));
        assertEquals(List.copyOf(tree.headSet(place, false).reversed()), all(list.before(place)));
        assertEquals(tree.contains(place), list.find(place) != null);
      }
    }
  }

  private static List<Integer> all(Iterator<Integer> elements) {
    List<Integer> all = new ArrayList<>();
    elements.forEachRemaining(all::add);
    return all;
  }
}
