package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostNamesTest {

  private final HostNames hosts =
      new HostNames(
          List.of(
              new Diagnosis.Report(
                  "http://0.0.0.0:8080",
                  new JsonObject(),
                  JsonObject.of(
                      "node_id",
                      "n1",
                      "host_names",
                      JsonObject.of("n1", "oak", "a", "elm", "n3", "n3")),
                  JsonArray.of(JsonObject.of("node_id", "fbd8-c19b", "host_name", "fir")),
                  new JsonArray(),
                  Metrics.parse(""))));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "worker 'fbd8-c19b' is suspected | \" (host of fbd8-c19b: fir)\"",
        "http://0.0.0.0:8080: no leader | \" (host of http://0.0.0.0:8080: oak)\"",
        "the coordinators [a, n1] do not answer | \" (host of a: elm, of n1: oak)\"",
        "n10 has a full disk | \"\"",
        "coordinator n3 is drained | \"\""
      })
  void shouldAddTheMachinesOfTheNamedNodes(String what, String added) {
    // when
    Finding finding = hosts.addTo(new Finding(true, what, ""));

    // then
    assertEquals(what + added, finding.what());
  }
}
