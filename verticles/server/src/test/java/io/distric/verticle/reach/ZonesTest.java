package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.link.ReplicaReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ZonesTest {

  @Test
  void shouldOrderByTheListAndTreatAllOthersAlike() {
    // given
    Zones zones =
        new Zones(
            "n1",
            Map.of(
                "n1",
                report("far", "west,east"),
                "n2",
                report("east", "west,east"),
                "n3",
                report("west", "west,east"),
                "old",
                ReplicaReport.NONE));

    // when, then
    assertEquals(
        List.of("n3", "n2", "n1"), Stream.of("n1", "n2", "n3").sorted(zones.bestFirst()).toList());
    assertTrue(zones.isEqual("old"));
  }

  @Test
  void shouldNotSendLogsBackAndForthWhileTheSettingsDiffer() {
    // given
    Map<String, ReplicaReport> reports =
        Map.of("n1", report("east", "west"), "n2", report("west", "east"));

    // when, then
    assertTrue(new Zones("n1", reports).isEqual("n2"));
    assertTrue(new Zones("n2", reports).isEqual("n1"));
  }

  private static ReplicaReport report(String zone, String preferred) {
    return new ReplicaReport(Map.of(Zones.SETTING, preferred), Map.of(), "", zone);
  }
}
