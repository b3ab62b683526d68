package io.distric.membership.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.membership.Address;
import io.distric.membership.GossipMessage;
import io.distric.membership.GossipMessage.Suspected;
import io.distric.membership.MemberEvent;
import io.distric.membership.Profiles;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a member is declared failed, and when it must not be. */
final class VerdictTest {

  private final SmallCluster cluster = new SmallCluster("b", "c", "d", "e", "f", "g");

  @Test
  void shouldProbeAsOftenAsTheIntervalSays() {
    // given
    SmallCluster slow =
        new SmallCluster(Map.of("gossip.interval", "3s"), "b", "c", "d", "e", "f", "g");

    // when
    for (SmallCluster each : List.of(cluster, slow)) {
      each.step(new Input.Started(List.of()));
      each.pass(60_000);
    }

    // then: three of the six members are probed in each round
    assertEquals(30, cluster.told("b", GossipMessage.Ping.class).size(), 1);
    assertEquals(10, slow.told("b", GossipMessage.Ping.class).size(), 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void shouldSuspectAMemberAfterTheChosenNumberOfMissedProbes(int missed) {
    // given: so many members that the next regular probe of b comes after the repeated ones
    SmallCluster members =
        new SmallCluster(
            Map.of("gossip.suspectAfterMissed", Integer.toString(missed)),
            "bcdefghijklm".split(""));
    members.silent.add("b");
    members.step(new Input.Started(List.of()));

    // when
    long probes = 0;
    for (int i = 0; i < 20_000 && members.events(MemberEvent.Suspected.class).isEmpty(); i++) {
      probes =
          members.told("b", GossipMessage.Ping.class).stream()
              .map(GossipMessage.Ping::sequence)
              .distinct()
              .count();
      members.pass(1);
    }

    // then
    assertEquals(1, members.events(MemberEvent.Suspected.class).size());
    assertEquals(missed, probes);
  }

  @Test
  void shouldProbeASuspectedMemberBeforeItIsDeclaredFailed() {
    // given: one member suspects another, and four of the six seconds have passed
    cluster.step(new Input.Started(List.of()));
    cluster.say("c", new Suspected("b", 1, List.of("c"), 0));
    cluster.pass(4_000);
    assertEquals(1, cluster.events(MemberEvent.Suspected.class).size());

    // when: with this many confirmations the timeout is two seconds
    cluster.say("c", new Suspected("b", 1, List.of("c", "d", "e", "f"), 0));
    cluster.pass(100);

    // then
    assertEquals(List.of(), cluster.events(MemberEvent.Failed.class));
    assertTrue(told("b") >= 1, "the member is probed first");
    cluster.say("b", new GossipMessage.Refuted("b", 2, 0));
    cluster.pass(5_000);
    assertEquals(List.of(), cluster.events(MemberEvent.Failed.class));
  }

  @Test
  void shouldDeclareAMemberFailedIfItDoesNotAnswerTheLastProbe() {
    // given
    cluster.step(new Input.Started(List.of()));
    cluster.say("c", new Suspected("b", 1, List.of("c"), 0));
    cluster.pass(4_000);

    // when
    cluster.say("c", new Suspected("b", 1, List.of("c", "d", "e", "f"), 0));
    cluster.pass(1_100);

    // then
    assertEquals(1, cluster.events(MemberEvent.Failed.class).size());
    assertEquals(
        0,
        cluster.machine.counters().get(MemberCounter.PAUSES),
        "a timer that is due immediately is not late");
    assertEquals(0, cluster.machine.view().healthScore());
  }

  @Test
  void shouldIgnoreAFailedProbeOfAnEarlierRun() {
    // given: the silent member is probed within its round
    cluster.silent.add("b");
    cluster.step(new Input.Started(List.of()));
    while (told("b") == 0) {
      cluster.pass(1);
    }

    // when: it restarts before the probe has failed
    cluster.say("c", new GossipMessage.Alive(Profiles.of("b", 2), 7, 0));
    cluster.pass(600);

    // then
    assertEquals(
        0,
        cluster.machine.counters().get(MemberCounter.PROBES_MISSED),
        "the probe was for the earlier run");
    assertEquals(List.of(), cluster.events(MemberEvent.Suspected.class));
  }

  @Test
  void shouldProbeAMemberThatHasAnsweredAfterItsReportedFailure() {
    // given
    cluster.step(new Input.Started(List.of()));
    cluster.pass(10_000);

    // when: a member that was cut off sends an outdated failure, and a new failure arrives
    cluster.say("c", new GossipMessage.Failed("b", 1, "c", 8_000));
    cluster.say("c", new GossipMessage.Failed("d", 1, "c", 0));
    cluster.pass(2_000);

    // then
    List<String> failed =
        cluster.events(MemberEvent.Failed.class).stream().map(f -> f.member().id()).toList();
    assertEquals(List.of("d"), failed);
  }

  @Test
  void shouldDeleteNewsWhenNoOtherMemberIsLeft() {
    // given
    cluster.silent.addAll(List.of("b", "c", "d", "e", "f", "g"));
    cluster.step(new Input.Started(List.of()));

    // when
    cluster.pass(60_000);

    // then
    assertEquals(6, cluster.events(MemberEvent.Failed.class).size());
    assertEquals(0, cluster.machine.summary().newsWaiting());
  }

  @Test
  void shouldNotLowerItsHealthBecauseFailedMembersDoNotAnswer() {
    // given: the members that are asked for indirect probes are dead too
    cluster.silent.addAll(List.of("b", "c", "d", "e"));
    cluster.step(new Input.Started(List.of()));
    for (String dead : cluster.silent) {
      cluster.say("f", new Suspected(dead, 1, List.of("f", "g"), 0));
    }

    // when
    cluster.pass(1_900);

    // then
    assertEquals(0, cluster.machine.view().healthScore());
    assertEquals(List.of(), cluster.events(MemberEvent.Failed.class));
  }

  private long told(String id) {
    Address address = Profiles.of(id, 2).address();
    return cluster.sent.stream().filter(packet -> packet.to().equals(address)).count();
  }
}
