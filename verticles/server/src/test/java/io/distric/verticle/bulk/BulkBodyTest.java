package io.distric.verticle.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.dsl.value.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reads the stored request of a bulk action. */
final class BulkBodyTest {

  @Test
  void shouldReadTheGivenValuesOfAMove() {
    assertEquals(Map.of("r.a", "input.a ?? 0"), carryOf("{\"r.a\":\"input.a ?? 0\"}"));
  }

  @Test
  void shouldReadAMoveWhoseValuesWereErased() {
    assertEquals(Map.of(), carryOf(Json.text(BulkValues.ERASED)));
  }

  private static Map<String, String> carryOf(String json) {
    BulkRequest request =
        BulkBody.parse(
            "{\"action\":\"move\",\"filter\":{\"workflow\":\"w\"},\"carry\":" + json + "}");
    return assertInstanceOf(BulkOperation.Move.class, request.operation()).options().carry();
  }
}
