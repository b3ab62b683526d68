package io.distric.verticle.majority;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.majority.Survival.Copy;
import io.distric.verticle.reach.Links;
import io.distric.verticle.reach.Zones;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SurvivalOfZonesTest {

  @ParameterizedTest
  @CsvSource({
    "a/b/c, a=true b=true c=true",
    "a/a/b, a=false b=true",
    "a/a/b/b, a=false b=false",
    "a/a/b/b/c, a=true b=true c=true",
    "a/down/b/b/c, a=true b=false c=true",
    "a/b/, =true a=false b=false",
    "//, ''"
  })
  void shouldSayWhichLossesLeaveAMajority(String zones, String expected) {
    assertEquals(expected, verdicts(Links.NONE, zones.split("/", -1)));
  }

  @Test
  void shouldNeedTheZoneThatConnectsTheOthers() {
    Links broken = new Links(List.of(new Link("n0", "n1", Link.Protocol.RAFT, "b:7600")));

    assertEquals("a=true b=true c=false", verdicts(broken, "a", "b", "c"));
  }

  private static String verdicts(Links broken, String... zones) {
    List<String> members = IntStream.range(0, zones.length).mapToObj(n -> "n" + n).toList();
    List<Copy> copies = new ArrayList<>();
    Map<String, ReplicaReport> reports = new HashMap<>();
    for (int n = 0; n < zones.length; n++) {
      if (!zones[n].equals("down")) {
        copies.add(
            new Copy("n" + n, List.of(new LogSeat("catalog", members, true, n == 0)), true, false));
        reports.put("n" + n, new ReplicaReport(Map.of(), Map.of(), "", zones[n]));
      }
    }
    Survival survival = Survival.of("default", members, copies, broken, broken);
    return survival.margin(new Zones("n0", reports)).zones().stream()
        .map(zone -> zone.name() + "=" + zone.survivesLoss())
        .collect(Collectors.joining(" "));
  }
}
