package io.distric.verticle.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterStatus.Node;
import io.distric.membership.Address;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberNews;
import io.distric.membership.MemberProfile;
import io.distric.membership.MemberRole;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.gossip.GossipParts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class NodeNewsTest {

  private final NodeNews news = new NodeNews(Duration.ofSeconds(10), Duration.ofSeconds(2));

  @Test
  void shouldKnowThatAStoppedWorkerHasLeftIfTheCheckIsLate() {
    // given
    heartbeat(4, 0);
    List<String> first = events(Set.of("n1"), 0);
    heartbeat(0, 1);

    // when
    List<String> late = events(Set.of("n1", "w1"), 20);

    // then
    assertEquals(List.of("node.joined w1"), first);
    assertEquals(List.of("node.failed n1", "node.left w1"), late.stream().sorted().toList());
  }

  @Test
  void shouldReportAStoppedCoordinatorAsFailedWithoutGossip() {
    // given
    heartbeat(4, 0);
    events(Set.of("n1", "w1"), 0, "w1");
    heartbeat(0, 1);
    events(Set.of("n1", "w1"), 2);

    // when
    List<String> events = events(Set.of("w1"), 20);

    // then
    assertEquals(List.of("node.failed w1"), events);
  }

  @Test
  void shouldGiveNodesTimeToConnectAfterALongStart() {
    // when
    List<String> first = events(Set.of("w1"), 300);
    List<String> later = events(Set.of("w1"), 311);

    // then
    assertEquals(List.of(), first);
    assertEquals(List.of("node.failed w1"), later);
  }

  @Test
  void shouldReportAWorkerThatGossipHasDeclaredFailedBeforeTheEndOfItsLease() {
    // given
    heartbeat(4, 0);
    events(Set.of("n1"), 0);
    MemberProfile worker =
        new GossipParts.Who("w1", Set.of(MemberRole.WORKER), Map.of(), "", 4, "1")
            .profile(1, new Address("127.0.0.1", 1));
    Node failed = new Node("w1", "worker", "", "failed", 0, 4, -1, "", "1", 1, Map.of(), null);
    List<String> before = events(List.of(failed), Set.of("n1", "w1"), 3);

    // when
    news.onMemberEvent(new MemberNews(0, new MemberEvent.Failed(worker, 1, "n1")), nanos(3));
    List<String> events = events(List.of(failed), Set.of("n1", "w1"), 3);

    // then
    assertEquals(List.of(), before);
    assertEquals(List.of("node.failed w1"), events);
  }

  private void heartbeat(int capacity, int seconds) {
    news.onHeartbeat(
        new WorkerHello("w1", "w1/1", "address", List.of(), capacity, null, Map.of(), null),
        nanos(seconds));
  }

  private List<String> events(Set<String> known, int seconds, String... coordinators) {
    return events(List.of(), known, seconds, coordinators);
  }

  private List<String> events(
      List<Node> members, Set<String> known, int seconds, String... coordinators) {
    return news
        .changes(members, List.of(coordinators), "n1", known, "node/", nanos(seconds))
        .stream()
        .map(change -> Objects.requireNonNull(change.notice()))
        .map(notice -> notice.type() + " " + notice.subject())
        .toList();
  }

  private static long nanos(int seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
