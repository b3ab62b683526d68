package io.distric.workflow.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the stories have the results at engine level 9 that commit 23f26993e has computed. The
 * generator must therefore tell the same stories up to this level.
 */
@Tag("all")
final class LedgerLevel9Test {

  @ParameterizedTest
  @CsvSource({
    "9, 600, -5537559810271765938",
    "8, 200, -1069424744226192324",
    "7, 200, 3258349374227515602"
  })
  void shouldDecideAsTheReleaseOfLevel9(int firstLevel, int count, long hash) {
    Stories stories = new Stories(firstLevel, 9, EnumSet.allOf(Repairing.class));

    assertEquals(hash, stories.fingerprint(count));
  }

  @Test
  void shouldCountEffectsAsTheReleaseOfLevel9() {
    assertEquals(5621544819550404604L, Stories.ofCountedEffects(9).fingerprint(200));
  }

  @Test
  void shouldKeepAccountsAsTheReleaseOfLevel9() {
    assertEquals(4716063628854618843L, Stories.ofAccounts(9).fingerprint(100));
  }
}
