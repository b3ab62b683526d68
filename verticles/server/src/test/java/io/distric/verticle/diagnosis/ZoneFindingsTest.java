package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ZoneFindingsTest {

  private final JsonObject cluster =
      JsonObject.of(
          "groups",
          JsonArray.of(new JsonObject(), new JsonObject()),
          "leader_zones",
          JsonArray.of("east"),
          "zones",
          JsonArray.of(zone("east", 2, true), zone("north", 0, true), zone("west", 0, true)));
  private final Diagnosis.Report report =
      new Diagnosis.Report(
          "n1", new JsonObject(), cluster, new JsonArray(), new JsonArray(), Metrics.parse(""));

  @Test
  void shouldFindNothingForThreeSitesOrASingleNodeOrAnOlderRelease() {
    assertFindings();
    cluster.put("zones", JsonArray.of(zone("east", 2, false)));
    assertFindings();
    cluster.clear();
    assertFindings();
  }

  @Test
  void shouldNameTheZoneWithTheMajorityAndLeadersElsewhere() {
    cluster.put("zones", JsonArray.of(zone("east", 1, false), zone("west", 1, true)));

    assertFindings(
        "the cluster does not survive the loss of zone 'east'",
        "the cluster has leaders in [west], outside the preferred zone 'east'");
  }

  @Test
  void shouldReportAnUnknownZoneOnlyIfAllMembersAnswer() {
    cluster.put("leader_zones", JsonArray.of("East"));
    assertFindings("cluster.leaderZones names [East], but no coordinator is there");
    cluster.put("not_voting", JsonArray.of("n4"));
    assertFindings();
  }

  @Test
  void shouldAskForMissingZones() {
    cluster.put("zones", JsonArray.of(zone("", 1, true), zone("west", 1, false)));

    assertFindings(
        "coordinators [n] report no zone, so the effect of the loss of a zone is unknown");
  }

  @Test
  void shouldNameANamespaceThatDependsOnOneZone() {
    cluster.put(
        "namespaces",
        JsonArray.of(
            JsonObject.of("name", "fraud", "zones", JsonArray.of(zone("west", 2, false)))));

    assertFindings(
        "the namespace 'fraud' does not survive the loss of zone 'west'",
        "the namespace 'fraud' has no coordinator in the preferred zone 'east'");
    assertEquals(
        List.of(
            "Zone east (neast): leads 2 of 2 logs; survives its loss: yes",
            "Zone north (nnorth): leads 0 of 2 logs; survives its loss: yes",
            "Zone west (nwest): leads 0 of 2 logs; survives its loss: yes, except the namespaces"
                + " fraud"),
        ZoneFindings.summary(ZoneFindings.status(report)));
  }

  private void assertFindings(String... expected) {
    assertEquals(List.of(expected), ZoneFindings.of(report).stream().map(Finding::what).toList());
  }

  private static JsonObject zone(String name, int leaders, boolean survives) {
    return JsonObject.of(
        "name",
        name,
        "coordinators",
        JsonArray.of("n" + name),
        "leaders",
        leaders,
        "survives_loss",
        survives);
  }
}
