package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.NamespaceInfo;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NamespaceSpreadTest {

  private static final List<String> SIX = List.of("n1", "n2", "n3", "n4", "n5", "n6");

  private final List<NamespaceInfo> placed = new ArrayList<>();

  @Test
  void shouldGiveEachNodeEachPositionEquallyOften() {
    // when
    for (int i = 0; i < 6; i++) {
      NamespaceSpread spread = new NamespaceSpread(placed);
      place(spread.order(spread.choose(SIX, 4)), 4);
    }

    // then
    for (int position = 0; position < 3; position++) {
      List<String> nodes = new ArrayList<>();
      for (NamespaceInfo namespace : placed) {
        nodes.add(namespace.coordinators().get(position));
      }
      assertEquals(SIX, nodes.stream().sorted().toList());
    }
  }

  @Test
  void shouldPreferNodesWithEnoughMemory() {
    // given
    place(List.of("n1"), 78);
    place(List.of("n2", "n3", "n4"), 4);
    place(List.of("n2", "n3", "n4"), 4);

    // when
    List<String> chosen = new NamespaceSpread(placed).choose(SIX.subList(0, 4), 4);

    // then
    assertEquals(List.of("n2", "n3", "n4"), chosen);
  }

  private void place(List<String> nodes, int percent) {
    String name = "space" + placed.size();
    placed.add(
        new NamespaceInfo(name, name, nodes, List.of(), NamespaceInfo.State.READY, percent, 0, 0));
  }
}
