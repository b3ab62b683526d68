package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.NamespaceInfo;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.reach.Zones;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NamespaceSpreadTest {

  private static final List<String> SIX = List.of("n1", "n2", "n3", "n4", "n5", "n6");

  private final List<NamespaceInfo> placed = new ArrayList<>();

  @Test
  void shouldGiveEachNodeEachPositionEquallyOften() {
    // when
    for (int i = 0; i < 6; i++) {
      NamespaceSpread spread = new NamespaceSpread(placed, Zones.NONE, 1);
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
  void shouldPreferNodesWithFewerPartitions() {
    // given
    place(List.of("n1", "n2", "n3"), 4);
    placed.set(0, placed.getFirst().partitioned(List.of(), 8, 2));
    place(List.of("n4", "n5", "n6"), 4);
    place(List.of("n4", "n5", "n6"), 4);

    // when
    List<String> chosen = new NamespaceSpread(placed, Zones.NONE, 2).choose(SIX, 4);

    // then
    assertEquals(List.of("n4", "n5", "n6"), chosen);
  }

  @Test
  void shouldPreferNodesWithEnoughMemory() {
    // given
    place(List.of("n1"), 78);
    place(List.of("n2", "n3", "n4"), 4);
    place(List.of("n2", "n3", "n4"), 4);

    // when
    List<String> chosen = new NamespaceSpread(placed, Zones.NONE, 1).choose(SIX.subList(0, 4), 4);

    // then
    assertEquals(List.of("n2", "n3", "n4"), chosen);
  }

  @Test
  void shouldChooseThreeZonesWithThePreferredOne() {
    // given
    place(List.of("n5", "n6"), 4);

    // when
    List<String> chosen =
        new NamespaceSpread(placed, zones("a", "a", "b", "c", "home", "home"), 1).choose(SIX, 4);

    // then
    assertEquals(List.of("n5", "n1", "n3"), chosen);
  }

  @Test
  void shouldSkipAZoneWithoutRoom() {
    // given
    place(List.of("n6"), 78);

    // when
    List<String> chosen =
        new NamespaceSpread(placed, zones("a", "a", "a", "b", "b", "home"), 1).choose(SIX, 4);

    // then
    assertEquals(List.of("n1", "n4", "n2"), chosen);
  }

  private static Zones zones(String... names) {
    Map<String, ReplicaReport> reports = new HashMap<>();
    for (int i = 0; i < names.length; i++) {
      reports.put(
          SIX.get(i), new ReplicaReport(Map.of(Zones.SETTING, "home"), Map.of(), "", names[i]));
    }
    return new Zones("n1", reports);
  }

  private void place(List<String> nodes, int percent) {
    String name = "space" + placed.size();
    placed.add(
        new NamespaceInfo(name, name, nodes, List.of(), NamespaceInfo.State.READY, percent, 0, 0));
  }
}
