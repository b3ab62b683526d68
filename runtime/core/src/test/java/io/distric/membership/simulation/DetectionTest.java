package io.distric.membership.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.GossipConfig;
import io.distric.config.NodeConfig;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the time to detect failures, the number of false detections, and the traffic. */
@Tag("all")
final class DetectionTest {

  private static final long FIVE_SECONDS = 5_000;
  private static final long THREE_ROUNDS = 3_000;

  private final GossipConfig config = NodeConfig.defaults().gossip();
  private final int members = Integer.getInteger("distric.members", 1_000);

  /** The limits are statistical, and a rare seed misses them. So this one is always the same. */
  private final long seed = 40;

  @Test
  void shouldDetectACrashedMemberWithinFiveSecondsInALargeCluster() {
    // when
    SimulationResult outcome = SimulationRun.of(plan(Scenario.CRASH, members, 0.05), 2);

    // then
    assertSound(outcome);
    assertEquals(2 * (members - 1), outcome.detection().count());
    assertTrue(outcome.detection().quantile(0.99) <= FIVE_SECONDS, () -> figures(outcome));
    assertTrue(outcome.verdictSpread.quantile(0.99) <= THREE_ROUNDS, () -> figures(outcome));
    assertTrue(outcome.suspicionSpread.quantile(0.99) <= THREE_ROUNDS, () -> figures(outcome));
    assertEquals(0, outcome.missedDeaths);
    assertEquals(0, outcome.verdictsOnHealthy);
  }

  @Test
  void shouldSendNewsToAllMembersWithinThreeRounds() {
    // when
    SimulationResult outcome =
        SimulationRun.of(Plans.disturbing(0, 8_000, plan(Scenario.NEWS, members, 0.05)), 1);

    // then
    assertSound(outcome);
    assertTrue(outcome.newsSpread().count() > 10 * members);
    assertTrue(outcome.newsSpread().quantile(0.99) <= THREE_ROUNDS, () -> figures(outcome));
    assertEquals(0, outcome.newsMissed);
  }

  @Test
  void shouldCauseLittleTrafficWhileNothingHappens() {
    // when
    SimulationResult outcome =
        SimulationRun.of(Plans.disturbing(0, 10_000, plan(Scenario.IDLE, members, 0)), 1);

    // then: including UDP and IP headers
    assertSound(outcome);
    assertTrue(outcome.mean(Traffic::wireBytesPerSecond) < 3_000, () -> figures(outcome));
    double scale = members / 1000.0;
    assertTrue(
        outcome.mean(Traffic::wireBytesPerSecondAtCoordinators) < 150_000 * Math.max(1, scale),
        () -> figures(outcome));
    assertEquals(0, outcome.falseSuspicions);
  }

  @Test
  void shouldSuspectFarFewerHealthyMembersThanPlainSwim() {
    // given
    SimulationPlan plan = Plans.disturbing(0.31, 40_000, plan(Scenario.PAUSE, 128, 0.01));

    // when
    SimulationResult plain = SimulationRun.of(Plans.ofPlainSwim(plan), 2);
    SimulationResult ours = SimulationRun.of(plan, 2);

    // then
    assertTrue(plain.verdictsOnHealthy > 0, () -> figures(plain));
    assertTrue(plain.believedOnHealthy >= 20 * ours.believedOnHealthy, () -> figures(ours));
    assertTrue(plain.falseSuspicions >= 20 * ours.falseSuspicions, () -> figures(ours));
    assertTrue(plain.believedOnDisturbed > ours.believedOnDisturbed, () -> figures(ours));
    assertSound(ours);
    assertTrue(
        ours.detection().mean() <= 1.1 * plain.detection().mean(),
        () -> ours.detection().mean() + " against " + plain.detection().mean());
  }

  @Test
  void shouldDetectFailuresAlmostAsFastAsPlainSwim() {
    // when
    SimulationResult plain =
        SimulationRun.of(Plans.ofPlainSwim(plan(Scenario.CRASH, 100, 0.05)), 20);
    SimulationResult ours = SimulationRun.of(plan(Scenario.CRASH, 100, 0.05), 20);

    // then
    assertTrue(
        ours.detection().mean() <= 1.1 * plain.detection().mean(),
        () -> ours.detection().mean() + " against " + plain.detection().mean());
    assertEquals(plain.detection().count(), ours.detection().count());
    assertSound(ours);
  }

  private SimulationPlan plan(Scenario scenario, int size, double loss) {
    return Plans.of(scenario, config, size, Plans.losing(loss), seed);
  }

  private static String figures(SimulationResult outcome) {
    return Measurement.of(outcome).toString();
  }

  private static void assertSound(SimulationResult outcome) {
    assertEquals(List.of(), outcome.breaches());
  }
}
