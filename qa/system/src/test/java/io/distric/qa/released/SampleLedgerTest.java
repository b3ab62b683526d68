package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.released.SampleLedger.Request;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SampleLedgerTest {

  private static final Request CHARGE = request("charge", 1, "stored");
  private static final Request REFUND = request("refund", 1, "new-1");
  private static final Request OTHER = request("pay", 2, "new-2");

  private static final SampleLedger LEDGER =
      new SampleLedger(
          List.of(CHARGE, request("refund", 1, null), request("pay", 2, null)),
          Set.of("stored", "used"),
          Set.of());

  @Test
  void shouldAcceptAnyOrderOfDifferentInstances() {
    // when
    List<String> differences = LEDGER.differences(List.of(CHARGE, OTHER, REFUND));

    // then
    assertEquals(List.of(), differences);
  }

  @Test
  void shouldAcceptAnyOrderButNoOtherKeyInAnUnorderedInstance() {
    // given
    SampleLedger ledger = new SampleLedger(List.of(CHARGE, REFUND), Set.of(), Set.of(1));

    // then
    assertEquals(List.of(), ledger.differences(List.of(REFUND, CHARGE)));
    assertEquals(1, ledger.differences(List.of(REFUND, request("charge", 1, "other"))).size());
  }

  @Test
  void shouldFindEachWrongRequest() {
    // given
    Request otherBody = new Request(OTHER.path(), JsonObject.of("n", 2, "ref", "x"), OTHER.key());
    Map<String, List<Request>> faults =
        Map.of(
            "missing", List.of(CHARGE, REFUND),
            "repeated", List.of(CHARGE, CHARGE, REFUND, OTHER),
            "wrong order", List.of(REFUND, CHARGE, OTHER),
            "wrong body", List.of(CHARGE, REFUND, otherBody),
            "changed key", List.of(request("charge", 1, "new-3"), REFUND, OTHER),
            "no key", List.of(CHARGE, REFUND, request("pay", 2, null)),
            "used key", List.of(CHARGE, REFUND, request("pay", 2, "used")),
            "shared key", List.of(CHARGE, REFUND, request("pay", 2, REFUND.key())));

    // then
    faults.forEach((fault, received) -> assertFalse(LEDGER.differences(received).isEmpty(), fault));
  }

  private static Request request(String name, int n, String key) {
    return new Request("/ledger/" + name, JsonObject.of("n", n), key);
  }
}
