package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.telemetry.Health;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WayToLeadersTest {
  private static final long LATE = WayToLeaders.BREAK_MAX.toNanos();
  private static final PeerStatus LEADER =
      new PeerStatus(
          "n2",
          "c",
          "c",
          "b:7600",
          List.of(),
          Map.of("tasks-0", List.of("n1", "n2")),
          false,
          "b:9090",
          9,
          0,
          Map.of(),
          Map.of());
  private final WayToLeaders check = new WayToLeaders("n1");

  @Test
  void shouldFailOnlyAfterAShortBreak() {
    LinkVerticle.Coordinators others = others(Map.of("n2", 0L), LEADER);

    assertTrue(check.of(Map.of("tasks-0", "n2"), others, LATE - 1).up());
    assertEquals(
        Health.Result.down(
            "this node cannot reach the gRPC port of n2, which leads the log tasks-0"),
        check.of(Map.of("tasks-0", "n2"), others, LATE));
  }

  @Test
  void shouldFailUntilTheLeaderHasAnsweredOnce() {
    assertFalse(check.of(Map.of("tasks-0", "n2"), others(Map.of(), LEADER), 0).up());
    assertTrue(check.of(Map.of("tasks-0", "n1"), others(Map.of()), 0).up());
  }

  @Test
  void shouldFailIfOnlyTheOthersHaveALeader() {
    Map<String, String> none = Map.of("tasks-0", "");

    assertTrue(check.of(none, others(Map.of(), LEADER), 0).up());
    assertEquals(
        Health.Result.down("n2 leads the log tasks-0, but its entries do not reach this node"),
        check.of(none, others(Map.of(), LEADER), LATE));
    assertTrue(check.of(none, others(Map.of()), 2 * LATE).up());
  }

  private static LinkVerticle.Coordinators others(
      Map<String, Long> answeredAt, PeerStatus... running) {
    return new LinkVerticle.Coordinators(
        List.of(), List.of(), Set.of(), 2, 0, List.of(running), answeredAt, List.of());
  }
}
