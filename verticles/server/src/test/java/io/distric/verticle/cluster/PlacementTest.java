package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.verticle.link.Contacts;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.link.Startup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A namespace moves from a to b and c. The tests take the view of b. */
final class PlacementTest {

  private static final List<String> ALL = List.of("a", "b", "c");

  private final Placement placement =
      new Placement(
          new NamespaceInfo(
              "fraud", "id", List.of("b", "c"), List.of("a"), NamespaceInfo.State.MOVING, 4, 0, 0),
          () -> NamespaceList.NONE,
          () -> true);

  @Test
  void shouldWaitForTheHistoryOfAnOldHolderThatIsDown() {
    assertFalse(placement.reachesHistory("b", List.of(peer("c", true)), ALL));
  }

  @Test
  void shouldReachTheHistoryAtTheOldHolderOrAtACompleteCopy() {
    assertTrue(placement.reachesHistory("b", List.of(peer("a", true)), ALL));
    assertTrue(placement.reachesHistory("b", List.of(peer("c", false)), ALL));
  }

  @Test
  void shouldNotWaitForAHolderThatTheClusterHasRemoved() {
    assertTrue(placement.reachesHistory("b", List.of(peer("c", true)), List.of("b", "c")));
  }

  private static PeerStatus peer(String node, boolean lacksHistory) {
    return new PeerStatus(
        node,
        "id",
        "id",
        "",
        List.of(),
        Map.of(),
        false,
        "",
        7,
        0,
        Map.of(),
        Map.of(),
        null,
        ReplicaReport.NONE,
        Startup.DONE,
        new Hosting(0, 0, Map.of(), lacksHistory),
        Contacts.NONE);
  }
}
