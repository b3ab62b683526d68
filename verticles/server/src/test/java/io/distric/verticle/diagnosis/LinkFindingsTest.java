package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LinkFindingsTest {
  @Test
  void shouldNameBothEndsAndThePort() {
    JsonObject link =
        JsonObject.of(
            "from", "n1", "to", "n2", "protocol", "raft", "address", "b.example.com:7600");
    JsonObject cluster = JsonObject.of("broken_links", JsonArray.of(link));

    List<Finding> found =
        LinkFindings.of(
            new Diagnosis.Report(
                "n3",
                new JsonObject(),
                cluster,
                new JsonArray(),
                new JsonArray(),
                Metrics.parse("")));

    assertEquals(
        List.of(
            new Finding(
                true,
                "n1 cannot reach n2 on port 7600, which carries the replicated logs",
                "both run; check the firewalls between them, that b.example.com:7600 is the right"
                    + " address on n1 (replica.advertise), and the certificates of both")),
        found);
  }
}
