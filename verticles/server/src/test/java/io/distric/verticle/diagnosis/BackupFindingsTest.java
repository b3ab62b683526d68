package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackupFindingsTest {

  private static final Report WITHOUT = report("distric_node_ready 1.0\n");

  @Test
  void shouldReportABackupThatIsTooOldOnAllCoordinators() {
    assertEquals(List.of(), BackupFindings.of(List.of(aged(9000), aged(2400))));
    assertEquals(
        "the last good backup is 40m old, but backup.every is 15m",
        BackupFindings.of(List.of(aged(9000), aged(2401))).getFirst().what());
  }

  @Test
  void shouldReportACoordinatorWithoutTheSettings() {
    assertEquals(List.of(), BackupFindings.of(List.of(WITHOUT)));
    assertTrue(BackupFindings.of(List.of(aged(1), WITHOUT)).getFirst().problem());
  }

  private static Report aged(int seconds) {
    return report(
        "distric_backup_age %d.0\ndistric_backup_interval 900.0\ndistric_backup_saved 1.0\n"
            .formatted(seconds));
  }

  private static Report report(String metrics) {
    return new Report(
        "n1",
        new JsonObject(),
        new JsonObject(),
        new JsonArray(),
        new JsonArray(),
        Metrics.parse(metrics));
  }
}
