package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QueryNamesTest {

  @ParameterizedTest
  @CsvSource({
    "applyCatalog, wait dry_run, wiat, true",
    "runWorkflow, wait timeout, timout, true",
    "sendSignal, wait timeout, wiat, false",
    "sendSignalByKey, wait timeout business_key, time, false",
    "sendSignalByKey, wait timeout business_key, business-key, true",
    "sendSignal, wait timeout, dry_run, true",
    "moveInstance, to carry retry, car, false",
    "moveInstance, to carry retry, retyr, true",
    "retryInstance, from accept_unrecorded_effects, accept, false"
  })
  void shouldRefuseAMisspellingUnlessAReleaseAcceptsIt(
      String operation, String known, String given, boolean refused) {
    assertEquals(
        refused,
        QueryNames.refusal(operation, Set.of(given), Set.of(known.split(" ", -1))) != null);
  }
}
