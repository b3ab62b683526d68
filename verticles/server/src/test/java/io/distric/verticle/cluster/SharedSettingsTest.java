package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.verticle.link.Contacts;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.link.Startup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares a node of two partitions with other coordinators. */
final class SharedSettingsTest {

  private final SharedSettings settings =
      new SharedSettings(ConfigLoader.with(Map.of("coordinate.partitions", "2")));

  @Test
  void shouldNameAnotherNumberOfPartitions() {
    // when, then
    assertFalse(settings.hasOtherPartitions(peer("n2", 2)));
    assertEquals(List.of(), settings.differences("n1", peer("n2", 2)));
    assertEquals(
        List.of("coordinate.partitions is '1' on n0 and '2' on n1"),
        settings.differences("n1", peer("n0", 1)));
  }

  @Test
  void shouldStopOnlyTheMemberThatLacksPartitions() {
    // when, then
    assertTrue(settings.refusalToRun(List.of(peer("n2", 1))).isEmpty());
    assertTrue(
        settings.refusalToRun(List.of(peer("n2", 3))).orElseThrow().contains("partitions=3"));
  }

  @Test
  void shouldLetTheMajorityOfANewClusterDecide() {
    // when, then
    assertTrue(settings.refusalToCreate(List.of(peer("n2", 2), peer("n3", 1))).isEmpty());
    assertTrue(
        settings
            .refusalToCreate(List.of(peer("n2", 1), peer("n3", 1)))
            .orElseThrow()
            .contains("coordinate.partitions is 2 on this node, but 1 on n2 and 1 on n3"));
  }

  private static PeerStatus peer(String node, int partitions) {
    var report =
        new ReplicaReport(Map.of("coordinate.partitions", "" + partitions), Map.of(), "", "");
    return new PeerStatus(
        node,
        "c",
        "c",
        node + ":7600",
        List.of(),
        Map.of(),
        false,
        "",
        12,
        0,
        Map.of(),
        Map.of(),
        null,
        report,
        Startup.DONE,
        Hosting.NONE,
        Contacts.NONE);
  }
}
