package io.distric.membership.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.NodeConfig;
import io.distric.membership.Address;
import io.distric.membership.GossipMessage;
import io.distric.membership.MemberEvent;
import io.distric.membership.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests a member that was paused and reads its socket before its timers run. */
final class PauseTest {

  private final Membership machine =
      new Membership(
          NodeConfig.defaults().gossip(),
          Variant.LIFEGUARD,
          Profiles.of("a", 1),
          1,
          new SplittableRandom(3),
          new MemberIndex(false));

  @Test
  void shouldCountOnePauseForAllPacketsThatItReadsAfterwards() {
    // given
    List<Effect> effects = new ArrayList<>();
    machine.step(1_000, new Input.Started(List.of()), effects);
    Address from = new Address("h", 2);
    GossipMessage alive = new GossipMessage.Alive(Profiles.of("b", 2), 1, 0);
    machine.step(1_001, new Input.PacketArrived("b", from, List.of(alive)), effects);

    // when
    for (int i = 0; i < 50; i++) {
      GossipMessage ping = new GossipMessage.Ping(i, "a", 0);
      machine.step(4_000 + i / 10, new Input.PacketArrived("b", from, List.of(ping)), effects);
    }
    machine.step(4_010, new Input.Woken(), effects);

    // then
    assertEquals(1, machine.counters().get(MemberCounter.PAUSES));
    assertEquals(2, machine.view().healthScore());
    assertTrue(machine.wakeAt() < 6_000, "it continues its own work soon");
  }

  @Test
  void shouldNotSuspectOthersBecauseItsOwnTimersAreLate() {
    // given: rounds of 250 ms, with a probe timeout of 125 ms
    SmallCluster cluster = new SmallCluster(Map.of("gossip.interval", "250ms"), "b");
    cluster.step(new Input.Started(List.of()));

    // when: the processor is often busy, so that answers wait in the socket
    for (int i = 0; i < 100; i++) {
      cluster.pass(20);
      cluster.stall(120);
    }

    // then
    assertEquals(List.of(), cluster.events(MemberEvent.Suspected.class));
    assertTrue(cluster.machine.view().healthScore() > 0);
  }

  @Test
  void shouldDetectFailuresAlthoughItsOwnTimersAreLate() {
    // given
    SmallCluster cluster = new SmallCluster(Map.of("gossip.interval", "250ms"), "b", "c");
    cluster.step(new Input.Started(List.of()));
    cluster.silent.add("b");

    // when
    for (int i = 0; i < 400; i++) {
      cluster.pass(20);
      cluster.stall(120);
    }

    // then
    assertEquals(1, cluster.events(MemberEvent.Failed.class).size());
  }
}
