package io.distric.examples.fleet;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Alertmanager sends a group that is longer than the limit of a message. */
@Tag("all")
final class AlertStormIT {

  private static final int ALERTS = 5000;

  private static final String CATALOG =
      """
      endpoint alertmanager {
        verify bearer(secret("alertmanager"))
        roles ["alerts"]
        each alerts
        id [fingerprint, status, startsAt]
      }

      rule firing {
        when from_endpoint("alertmanager") and status == "firing"
        run incident { host: labels.host }
      }

      rule resolved {
        when from_endpoint("alertmanager") and status == "resolved"
        signal incident.over with { key: labels.host }
      }

      workflow incident {
        key input.host // intended: R490
        allow { signal: ["alerts"] }
        wait over: signal("over")
      }
      """;

  @Test
  void shouldOpenAndCloseAnIncidentForEachAlertOfAGroup(@TempDir Path folder) throws Exception {
    // given
    Path catalog = Files.createDirectories(folder.resolve("catalog"));
    Files.writeString(catalog.resolve("storm.distric"), CATALOG);
    String[] hosts = IntStream.range(0, ALERTS).mapToObj(i -> "web" + i).toArray(String[]::new);
    try (Fleet fleet = new Fleet(folder);
        Alertmanager alertmanager = new Alertmanager(folder, fleet.address())) {
      // when: each notification has all firing alerts of the group
      alertmanager.fire(hosts);

      // then
      Fleet.await(() -> fleet.get("/instance-counts"), "\"running\":" + ALERTS);
      alertmanager.resolve(hosts);
      Fleet.await(() -> fleet.get("/instance-counts"), "\"total\":{\"pending\":0,\"running\":0,");
      String findings = fleet.get("/cluster/findings");
      assertFalse(findings.contains("verified requests or elements"), findings);
    }
  }
}
