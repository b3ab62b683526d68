package io.distric.workflow.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the stories have the results at engine level 11 that release 2.1.0 has computed. The
 * generator must therefore tell the same stories up to this level.
 */
@Tag("all")
@Tag("slow")
final class LedgerLevel11Test {

  @ParameterizedTest
  @CsvSource({
    "11, 600, 8075363427031418202",
    "10, 200, -1745557902226857412",
    "7, 200, -5985131744405072436"
  })
  void shouldDecideAsTheReleaseOfLevel11(int firstLevel, int count, long hash) {
    Stories stories = new Stories(firstLevel, 11, EnumSet.allOf(Repairing.class));

    assertEquals(hash, stories.fingerprint(count));
  }

  @Test
  void shouldRunStepsAsTheReleaseOfLevel11() {
    assertEquals(-8609477932827676467L, Stories.ofSteps(11).fingerprint(1000));
  }

  @Test
  void shouldCountEffectsAsTheReleaseOfLevel11() {
    assertEquals(-6464715542611504507L, Stories.ofCountedEffects(11).fingerprint(200));
  }

  @Test
  void shouldKeepAccountsAsTheReleaseOfLevel11() {
    assertEquals(4848630793118309960L, Stories.ofAccounts(11).fingerprint(100));
  }

  @Test
  void shouldTakeSignalsAndApprovalsAsTheReleaseOfLevel11() {
    assertEquals(8760467059186869202L, Stories.ofClaims(11).fingerprint(300));
  }
}
