package io.distric.verticle.majority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.majority.Survival.Copy;
import io.distric.verticle.reach.Links;
import io.distric.verticle.reach.Zones;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SurvivalTest {

  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final List<String> FOUR = List.of("n1", "n2", "n3", "n4");

  @Test
  void shouldCountTheMembersThatAnswer() {
    assertEquals(1, of(voter("n1"), voter("n2"), voter("n3")).failures());
    assertEquals(0, of(voter("n1"), voter("n2")).failures());
    assertEquals(-1, of(voter("n1")).failures());
    assertEquals(-1, of().failures());
    assertEquals(List.of("n2", "n3"), of(voter("n1")).notVoting());
    assertEquals(THREE, of().notVoting());
  }

  @Test
  void shouldNotCountAMemberThatCannotVoteInOneLog() {
    // given
    Copy added = copy("n4", seat("catalog", FOUR, false), seat("tasks-0", FOUR, true));

    // when
    Survival survival = of(voter("n1", FOUR), voter("n2", FOUR), voter("n3", FOUR), added);

    // then
    assertEquals(0, survival.failures());
    assertEquals(List.of("n4"), survival.notVoting());
    assertFalse(survival.votes("n4"));
    assertFalse(survival.survivesStopOf("n1"));
    assertTrue(survival.survivesStopOf("n4"));
  }

  @Test
  void shouldBelieveTheLeaderAboutTheMembers() {
    // given: n3 has missed that the log has only n1 and n2 as members
    LogSeat leading = new LogSeat("catalog", List.of("n1", "n2"), true, true);

    // when
    Survival survival =
        of(
            copy("n1", leading),
            copy("n2", seat("catalog", THREE, true)),
            copy("n3", seat("catalog", THREE, true)));

    // then
    assertEquals(0, survival.failures());
    assertEquals(List.of("n1", "n2"), survival.members());
  }

  @Test
  void shouldKeepAMajorityWhileTheLogsHaveDifferentMembers() {
    // given: n2 has joined only one log so far
    List<String> two = List.of("n1", "n2");
    Copy old = copy("n1", seat("catalog", two, true), seat("tasks-0", List.of("n1"), true));
    Copy added = copy("n2", seat("catalog", two, true), seat("tasks-0", List.of(), false));

    // when
    Survival survival = of(old, added);

    // then
    assertEquals(0, survival.failures());
    assertFalse(survival.votes("n2"));
  }

  @Test
  void shouldAllowNoStopWhileAnotherMemberLoadsOrDrains() {
    List<LogSeat> seats = voter("n3").seats();
    Survival loading = of(voter("n1"), voter("n2"), new Copy("n3", seats, false, false));
    Survival draining = of(voter("n1"), voter("n2"), new Copy("n3", seats, true, true));

    assertTrue(of(voter("n1"), voter("n2"), voter("n3")).survivesStopOf("n1"));
    assertFalse(loading.survivesStopOf("n1"));
    assertEquals(List.of("n3 has not caught up"), loading.unsteadyBesides("n1"));
    assertEquals(List.of("n3 is drained or cannot write"), draining.unsteadyBesides("n1"));
    assertEquals(List.of("n3 does not answer"), of(voter("n1"), voter("n2")).unsteadyBesides("n1"));
    assertEquals(List.of("n3"), draining.margin(Zones.NONE).drained());
    assertFalse(draining.survivesStopOf("n1"));
    assertTrue(draining.survivesStopOf("n3"));
  }

  @Test
  void shouldCountNoCoordinatorWhoseLogsAreClosed() {
    Copy closed = new Copy("n2", List.of(), true, false);
    Copy starting = new Copy("n3", List.of(), false, false);

    assertEquals(List.of("n2", "n3"), of(voter("n1"), closed, starting).notVoting());
    assertEquals(List.of("n1", "n2", "n3"), of(closed, starting).notVoting());
  }

  @Test
  void shouldNeedAMajorityBeforeAndAfterARemoval() {
    assertTrue(of(voter("n1"), voter("n2")).survivesRemovalOf("n3"));
    assertFalse(of(voter("n1"), voter("n2")).survivesRemovalOf("n2"));
    assertFalse(of(voter("n1", List.of("n1", "n2"))).survivesRemovalOf("n2"));
    assertFalse(of(voter("n1", List.of("n1"))).survivesRemovalOf("n1"));
  }

  @Test
  void shouldSuggestToConfirmOnlyNamespacesThatExist() {
    // given
    NamespaceInfo one =
        new NamespaceInfo(
            "one", "id", List.of("n3"), List.of(), NamespaceInfo.State.READY, 4, 0, 0);
    Majorities majorities = new Majorities("default", THREE, List.of());

    // when
    Problem refusal =
        new Departure("n3", majorities, List.of(one), Set.of("wrong")).refusalToRemove();

    // then
    assertTrue(String.valueOf(refusal).contains("--confirm one (the"), String.valueOf(refusal));
  }

  private static Survival of(Copy... copies) {
    return Survival.of("pay", THREE, List.of(copies), Links.NONE, Links.NONE);
  }

  private static Copy voter(String node) {
    return voter(node, THREE);
  }

  private static Copy voter(String node, List<String> members) {
    return copy(node, seat("catalog", members, true), seat("tasks-0", members, true));
  }

  private static Copy copy(String node, LogSeat... seats) {
    return new Copy(node, List.of(seats), true, false);
  }

  private static LogSeat seat(String log, List<String> members, boolean votes) {
    return new LogSeat(log, members, votes, false);
  }
}
