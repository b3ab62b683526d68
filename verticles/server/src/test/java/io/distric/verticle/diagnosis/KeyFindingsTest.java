package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyFindingsTest {

  @ParameterizedTest
  @CsvSource({
    "mixed, 9, 0, true, the partitions have different default idempotency keys",
    "mixed, 9, 1, true, the partitions have different default idempotency keys",
    "message, 9, 1, true, n1 has another coordinate.defaultKeys",
    "message, 8, 1, false, waits for the end of the upgrade"
  })
  void shouldReportDifferentChoices(
      String used, int level, int differing, boolean problem, String text) {
    Finding found = find(used, level, differing).orElseThrow();

    assertEquals(problem, found.problem());
    assertTrue(found.toString().contains(text), found::toString);
  }

  @Test
  void shouldFindNothingIfAllAgree() {
    assertEquals(Optional.empty(), find("instance", 9, 0));
  }

  private static Optional<Finding> find(String used, int level, int differing) {
    JsonObject cluster =
        JsonObject.of("default_keys", used, "engine_level", JsonObject.of("used", level));
    Metrics metrics = Metrics.parse("distric_default_keys_differing " + differing);
    return KeyFindings.of(
        new Diagnosis.Report(
            "n1", new JsonObject(), cluster, new JsonArray(), new JsonArray(), metrics));
  }
}
