package io.distric.membership.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.NodeConfig;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberStatus;
import io.distric.membership.swim.Input;
import io.distric.membership.swim.MemberView;
import io.distric.membership.swim.Variant;
import io.distric.qa.random.Seed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how members detect others that join, leave, fail or are cut off. */
final class ClusterTest {

  private final EventLog log = new EventLog();
  private final long seed = Seed.get();
  private final Simulation cluster =
      new Simulation(NodeConfig.defaults().gossip(), Variant.LIFEGUARD, 3, seed, log);

  @Test
  void shouldFindEachOtherThroughSeeds() {
    // given
    cluster.join();

    // when
    IntStream.range(1, 20).forEach(i -> cluster.join(0));
    cluster.runUntil(5_000);

    // then
    assertAllSee(20, 20);
    assertEquals(19 * 20, log.of(MemberEvent.Joined.class).size());
    assertTrue(cluster.machine(19).view().joined());
  }

  @Test
  void shouldJoinWhenTheSeedCanBeReached() {
    // given
    cluster.network().cut(1, 0);
    cluster.join();
    cluster.join(0);
    cluster.runUntil(5_000);
    assertEquals(1, cluster.machine(1).view().live());

    // when
    cluster.network().heal();
    cluster.runUntil(15_000);

    // then
    assertAllSee(2, 2);
  }

  @Test
  void shouldRememberForSomeTimeThatAMemberHasLeft() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);

    // when
    cluster.leave(7);
    cluster.runUntil(6_000);

    // then
    assertEquals(19, log.of(MemberEvent.Left.class).size());
    assertEquals(0, log.of(MemberEvent.Failed.class).size());
    assertEquals(1, log.at(7, MemberEvent.Departed.class).size());
    assertEquals(MemberStatus.LEFT, row(0, 7).status());
    cluster.runUntil(90_000);
    assertEquals(
        19, cluster.machine(0).view().rows().size(), "the member that has left is forgotten");
  }

  @Test
  void shouldLeaveAsSoonAsOthersKnowIt() {
    // given
    cluster.addAcquainted(20);
    cluster.network().quality(Plans.losing(0.2));
    cluster.runUntil(2_000);

    // when
    cluster.leave(7);
    cluster.runUntil(3_000);

    // then: leaving takes less than a second, and all members know it
    assertEquals(1, log.at(7, MemberEvent.Departed.class).size());
    cluster.runUntil(5_000);
    assertEquals(19, log.of(MemberEvent.Left.class).size());
  }

  @Test
  void shouldLeaveAfterTheTimeoutIfNobodyAnswers() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);
    IntStream.range(0, 20).forEach(other -> cluster.network().cut(other, 7));

    // when
    cluster.leave(7);
    cluster.runUntil(3_999);

    // then
    assertEquals(0, log.at(7, MemberEvent.Departed.class).size());
    cluster.runUntil(4_001);
    assertEquals(1, log.at(7, MemberEvent.Departed.class).size(), "gossip.leaveTimeout is over");
  }

  @Test
  void shouldAcceptAFailedMemberAgainWithTheSameId() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);
    cluster.crash(5);
    cluster.runUntil(10_000);
    assertEquals(19, log.failed(accused -> accused == 5));

    // when: its clock was set back, so that its incarnation has failed before
    cluster.restart(5, 1, 0);
    cluster.runUntil(14_000);

    // then
    assertAllSee(20, 20);
    assertTrue(log.at(0, MemberEvent.Joined.class).stream().anyMatch(MemberEvent.Joined::again));
  }

  @Test
  void shouldRecognizeARestartedMember() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);

    // when
    cluster.restart(5, 100, 0);
    cluster.runUntil(6_000);

    // then
    assertAllSee(20, 20);
    assertEquals(0, log.of(MemberEvent.Failed.class).size());
    assertTrue(
        log.of(MemberEvent.Changed.class).size() >= 19, "others learn that this is another run");
  }

  @Test
  void shouldSendTheExactLoadToCoordinatorsAndItsClassToOthers() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);

    // when
    cluster.tell(9, new Input.LoadSeen(12, 16, 77));
    cluster.runUntil(5_000);

    // then
    assertEquals(12, row(0, 9).load());
    assertEquals(77, row(0, 9).catalogVersion());
    assertTrue(row(0, 9).reportedAt() > 1_900);
    assertEquals(-1, row(15, 9).load());
    assertEquals(2, row(15, 9).loadClass());
    cluster.network().cut(9, 0);
    cluster.runUntil(9_000);
    assertEquals(MemberStatus.ALIVE, row(0, 9).status());
    assertEquals(-1, row(0, 9).load(), "the report is too old");
    assertEquals(12, row(1, 9).load());
  }

  @Test
  void shouldAnnounceANewCapacityToAllMembers() {
    // given
    cluster.addAcquainted(20);
    cluster.runUntil(2_000);

    // when
    cluster.tell(9, new Input.LoadSeen(0, 64, 1));
    cluster.runUntil(4_000);

    // then
    assertEquals(64, row(15, 9).profile().capacity());
    assertEquals(19, log.of(MemberEvent.Changed.class).size());
  }

  @Test
  void shouldNotDeclareABrieflyPausedMemberFailed() {
    // given
    cluster.addAcquainted(50);

    // when
    for (int i = 1; i < 60; i++) {
      int member = i % 50;
      cluster.at(1_000L * i, () -> cluster.pause(member, 800));
    }
    cluster.runUntil(65_000);

    // then
    assertEquals(0, log.of(MemberEvent.Failed.class).size());
  }

  @Test
  void shouldDetectThatManyMembersCrashedTogether() {
    // given
    cluster.addAcquainted(100);
    cluster.runUntil(2_000);

    // when
    IntStream.range(50, 100).forEach(cluster::crash);
    cluster.runUntil(15_000);

    // then
    assertAllSee(50, 50);
    assertEquals(0, log.failed(accused -> accused < 50));
    assertEquals(50 * 50, log.failed(accused -> accused >= 50));
    assertTrue(log.of(MemberEvent.PartitionSuspected.class).size() > 40);
  }

  @Test
  void shouldSurviveARollingRestart() {
    // given
    cluster.addAcquainted(30);

    // when
    for (int i = 0; i < 30; i++) {
      int member = i;
      cluster.at(2_000 + 3_000L * i, () -> cluster.leave(member));
      cluster.at(
          4_500 + 3_000L * i, () -> cluster.restart(member, 1_000 + member, (member + 1) % 30));
    }
    cluster.runUntil(110_000);

    // then
    assertAllSee(30, 30);
    assertEquals(0, log.of(MemberEvent.Failed.class).size());
  }

  private void assertAllSee(int members, int live) {
    for (int i = 0; i < cluster.size(); i++) {
      if (cluster.up(i)) {
        assertEquals(live, cluster.machine(i).view().live(), "seen by " + i + " at seed " + seed);
      }
    }
    assertTrue(cluster.size() >= members);
  }

  private MemberView.Row row(int seenBy, int member) {
    List<MemberView.Row> rows = cluster.machine(seenBy).view().rows();
    return rows.stream()
        .filter(row -> Simulation.number(row.profile().id()) == member)
        .findFirst()
        .orElseThrow();
  }
}
