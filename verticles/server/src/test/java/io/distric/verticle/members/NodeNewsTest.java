package io.distric.verticle.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterStatus.Node;
import io.distric.command.Command.SetValue;
import io.distric.membership.Address;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberNews;
import io.distric.membership.MemberProfile;
import io.distric.membership.MemberRole;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.gossip.GossipParts;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class NodeNewsTest {

  private final NodeNews news =
      new NodeNews(Duration.ofSeconds(10), Duration.ofSeconds(2), new CoordinatorHosts());
  private final Map<String, byte[]> stored = new HashMap<>();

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

  @Test
  void shouldReportOnceThatAWorkerIsSilentAndThatItHasResumed() {
    // given
    heartbeat(4, 0);
    store(news, 0);

    // when
    news.setSilent(new SilentWorkers(Set.of("w1")));
    List<String> silent = store(news, 4);
    List<String> stillSilent = store(news, 5);
    heartbeat(4, 6);
    news.setSilent(SilentWorkers.NONE);

    // then
    assertEquals(List.of("node.silent w1"), silent);
    assertEquals(List.of(), stillSilent);
    assertEquals(List.of("node.resumed w1"), store(news, 6));
    assertEquals(List.of(), store(news, 7));
    news.setSilent(new SilentWorkers(Set.of("w1")));
    assertEquals(List.of("node.silent w1"), store(news, 10));
    assertEquals(List.of("node.failed w1"), store(news, 30));
    assertEquals(Map.of(), stored);
  }

  @Test
  void shouldNotReportASilentWorkerAsResumedAfterAChangeOfTheLeader() {
    // given
    heartbeat(4, 0);
    store(news, 0);
    news.setSilent(new SilentWorkers(Set.of("w1")));
    store(news, 4);

    // when: the next leader has not found the silence yet
    news.setSilent(SilentWorkers.NONE);
    NodeNews restarted =
        new NodeNews(Duration.ofSeconds(10), Duration.ofSeconds(2), new CoordinatorHosts());

    // then
    assertEquals(List.of(), store(news, 4));
    assertEquals(List.of(), store(restarted, 4));
  }

  @Test
  void shouldNameTheAddressAndVersionOfASilentWorkerThatGossipHasDeclaredFailed() {
    // given
    heartbeat(4, 0);
    store(news, 0);
    Node failed =
        new Node("w1", "worker", "10.0.0.7:7946", "failed", 0, 4, -1, "", "1", 1, Map.of(), null);

    // when
    news.setSilent(new SilentWorkers(Set.of("w1")));
    List<SetValue> changes = news.changes(List.of(failed), List.of(), "n1", stored, "", nanos(4));

    // then
    assertEquals(List.of("node.silent w1"), texts(changes));
    byte[] data = Objects.requireNonNull(changes.getFirst().notice()).data();
    JsonObject fields = new JsonObject(new String(data, StandardCharsets.UTF_8));
    assertEquals("10.0.0.7:7946", fields.getString("address"));
    assertEquals("1", fields.getString("version"));
  }

  /** Returns the events of a leader, and stores their values. */
  private List<String> store(NodeNews leader, int seconds) {
    List<SetValue> changes = leader.changes(List.of(), List.of(), "n1", stored, "", nanos(seconds));
    changes.forEach(change -> stored.compute(change.key(), (_, _) -> change.value()));
    return texts(changes);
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
    Map<String, byte[]> values = new HashMap<>();
    known.forEach(id -> values.put(id, new byte[] {'1'}));
    return texts(
        news.changes(members, List.of(coordinators), "n1", values, "node/", nanos(seconds)));
  }

  private static List<String> texts(List<SetValue> changes) {
    return changes.stream()
        .map(change -> Objects.requireNonNull(change.notice()))
        .map(notice -> notice.type() + " " + notice.subject())
        .toList();
  }

  private static long nanos(int seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
