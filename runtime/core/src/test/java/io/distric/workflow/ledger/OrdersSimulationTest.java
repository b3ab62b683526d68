package io.distric.workflow.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.EngineFeature;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that no confirmed signal or cancellation disappears, and that none has two effects. */
@Tag("slow")
final class OrdersSimulationTest {

  @Test
  void shouldUseDropOrListEachConfirmedRequest() {
    Stories.ofOrders(EngineFeature.LEVEL_MAX).expectNoFault(Seed.get(), Cases.of(500, 5000));
  }

  @Test
  void shouldFindTheLossesOfAnEngineWithoutTheList() {
    assertTrue(Stories.ofOrders(12).anyBreaks(Rule.REQUEST_LOST, 0, 50));
  }
}
