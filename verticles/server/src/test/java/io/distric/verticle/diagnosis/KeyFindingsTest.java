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
    "mixed, 0, the partitions have different default idempotency keys",
    "mixed, 1, the partitions have different default idempotency keys",
    "message, 1, n1 has another coordinate.defaultKeys"
  })
  void shouldReportDifferentChoices(String used, int differing, String text) {
    Finding found = find(used, differing).orElseThrow();

    assertTrue(found.problem());
    assertTrue(found.toString().contains(text), found::toString);
  }

  @Test
  void shouldFindNothingIfAllAgree() {
    assertEquals(Optional.empty(), find("instance", 0));
  }

  private static Optional<Finding> find(String used, int differing) {
    JsonObject cluster = JsonObject.of("default_keys", used);
    Metrics metrics = Metrics.parse("distric_default_keys_differing " + differing);
    return KeyFindings.of(
        new Diagnosis.Report(
            "n1", new JsonObject(), cluster, new JsonArray(), new JsonArray(), metrics));
  }
}
