package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.reach.AddressDoubt;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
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

  @Test
  void shouldNameBothAddressesInPlaceOfTheFirewalls() {
    // given
    JsonObject link =
        JsonObject.of("from", "n1", "to", "n2", "protocol", "raft", "address", "a:7600");
    List<AddressDoubt> doubts =
        List.of(
            new AddressDoubt("n1", "n2", "a:7600", "b:7600", false),
            new AddressDoubt("n1", "n3", "c:7600", "d:7600", true));
    JsonObject parts =
        new JsonObject(Map.<String, Object>copyOf(AddressDoubt.toHealth(doubts).parts()));
    JsonObject check = JsonObject.of("name", "addresses", "status", "up", "parts", parts);

    // when
    List<Finding> found =
        LinkFindings.of(
            new Diagnosis.Report(
                "n1",
                JsonObject.of("checks", JsonArray.of(check)),
                JsonObject.of("broken_links", JsonArray.of(link)),
                new JsonArray(),
                new JsonArray(),
                Metrics.parse("")));

    // then
    assertEquals(
        List.of(
            new Finding(
                true,
                "n1 calls n2 at a:7600, but n2 states the address b:7600",
                "if n2 has moved there, run 'distric cluster add n2', and correct"
                    + " cluster.coordinators for later starts. If it is a copy, stop it"),
            new Finding(
                true,
                "n1 calls n3 at c:7600, but a second coordinator with this id states the address"
                    + " d:7600",
                "one of them runs on a copy of the data folder, or has a wrong node.id; stop it. If"
                    + " the one at d:7600 remains, run 'distric cluster add n3'")),
        found);
  }
}
