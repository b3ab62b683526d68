package io.distric.membership.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.NodeConfig;
import io.distric.membership.swim.Input;
import io.distric.membership.swim.Variant;
import io.distric.qa.random.Seed;
import org.junit.jupiter.api.Test;

/** Checks that the load of a member is forgotten when it restarts. */
final class RestartedLoadTest {

  private final EventLog log = new EventLog();
  private final Simulation cluster =
      new Simulation(NodeConfig.defaults().gossip(), Variant.LIFEGUARD, 3, Seed.get(), log);

  @Test
  void shouldForgetTheLoadClassOfAnEarlierRun() {
    // given: a full worker that announced two load classes
    cluster.addAcquainted(10);
    cluster.tell(9, new Input.LoadSeen(1, 16, 1));
    cluster.runUntil(12_000);
    cluster.tell(9, new Input.LoadSeen(16, 16, 1));
    cluster.runUntil(30_000);
    assertEquals(3, loadClass());

    // when
    cluster.crash(9);
    cluster.runUntil(40_000);
    cluster.restart(9, 100, 0);
    cluster.runUntil(45_000);

    // then
    assertEquals(0, loadClass(), "no task runs yet");
    cluster.tell(9, new Input.LoadSeen(4, 16, 1));
    cluster.runUntil(50_000);
    assertEquals(1, loadClass(), "the first load of this run is accepted");
  }

  private int loadClass() {
    return cluster.machine(5).view().rows().stream()
        .filter(row -> Simulation.number(row.profile().id()) == 9)
        .findFirst()
        .orElseThrow()
        .loadClass();
  }
}
