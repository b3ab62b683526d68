package io.distric.verticle.majority;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.NamespaceInfo;
import io.distric.verticle.link.Contacts;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.link.Startup;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Drains n1 while the leader of a namespace reports only n1 and n2 as members. */
final class DepartureTest {

  private static final List<String> TWO = List.of("n1", "n2");
  private static final List<String> THREE = List.of("n1", "n2", "n3");

  @Test
  void shouldRefuseIfTheNamespaceIsPlacedOnTwoCoordinators() {
    assertNotNull(placedOn(TWO).refusalToDrain());
  }

  @Test
  void shouldWaitIfTheThirdCoordinatorIsStillBeingAdded() {
    Departure departure = placedOn(THREE);

    assertNull(departure.refusalToDrain());
    assertTrue(
        departure.whyNotYet().contains("because a third coordinator has not joined it yet"),
        departure::whyNotYet);
  }

  @Test
  void shouldRefuseIfTheClusterHasTwoMembers() {
    assertNotNull(withMembers(TWO).refusalToDrain());
  }

  @Test
  void shouldWaitIfTheLeaderHasNotReportedTheThirdMemberOfTheCluster() {
    Departure departure = withMembers(THREE);

    assertNull(departure.refusalToDrain());
    assertTrue(
        departure.whyNotYet().startsWith("namespace 'default' would have no majority"),
        departure::whyNotYet);
  }

  private static Departure withMembers(List<String> members) {
    List<PeerStatus> reports = members.stream().map(node -> report(node, TWO)).toList();
    return new Departure("n1", new Majorities("default", members, reports), List.of(), Set.of());
  }

  private static Departure placedOn(List<String> coordinators) {
    NamespaceInfo fraud =
        new NamespaceInfo(
            "fraud", "id", coordinators, List.of(), NamespaceInfo.State.READY, 10, 0, 0);
    List<PeerStatus> reports = THREE.stream().map(node -> report(node, THREE)).toList();
    return new Departure("n1", new Majorities("default", THREE, reports), List.of(fraud), Set.of());
  }

  private static PeerStatus report(String node, List<String> membersOfDefault) {
    boolean leads = node.equals("n1");
    LogSeat seat = new LogSeat("catalog", TWO, TWO.contains(node), leads);
    Hosting hosting =
        new Hosting(
            0,
            0,
            Map.of("id", new Hosting.State(true, 0, 8, List.of(seat))),
            false,
            List.of(new LogSeat("catalog", membersOfDefault, true, leads)));
    return new PeerStatus(
        node,
        "c",
        "c",
        "",
        List.of(),
        Map.of(),
        false,
        "",
        8,
        0,
        Map.of(),
        Map.of(),
        null,
        ReplicaReport.NONE,
        Startup.DONE,
        hosting,
        Contacts.NONE);
  }
}
