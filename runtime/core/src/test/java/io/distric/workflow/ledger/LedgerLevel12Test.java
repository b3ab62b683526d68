package io.distric.workflow.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the stories have the results at engine level 12 that release 2.2.0 has computed. The
 * generator must therefore tell the same stories up to this level.
 */
@Tag("all")
@Tag("slow")
final class LedgerLevel12Test {

  @ParameterizedTest
  @CsvSource({
    "12, 300, 1228377618694451592",
    "11, 200, 560374051700736015",
    "7, 100, -8878269450526678746"
  })
  void shouldDecideAsTheReleaseOfLevel12(int firstLevel, int count, long hash) {
    Stories stories = new Stories(firstLevel, 12, EnumSet.allOf(Repairing.class));

    assertEquals(hash, stories.fingerprint(count));
  }

  @Test
  void shouldRunStepsAsTheReleaseOfLevel12() {
    assertEquals(-6041216047332728573L, Stories.ofSteps(12).fingerprint(300));
  }

  @Test
  void shouldHandleRefusalsAsTheReleaseOfLevel12() {
    assertEquals(1704171710308766985L, Stories.ofRefusals(12).fingerprint(500));
  }

  @Test
  void shouldKeepGoingAsTheReleaseOfLevel12() {
    assertEquals(1493220529829988072L, Stories.ofKeepGoing(12).fingerprint(500));
  }

  @Test
  void shouldKeepOtherInputsAsTheReleaseOfLevel12() {
    assertEquals(7924751190406314865L, Stories.ofOtherInputs(12).fingerprint(300));
  }

  @Test
  void shouldCountEffectsAsTheReleaseOfLevel12() {
    assertEquals(-6339505930570137140L, Stories.ofCountedEffects(12).fingerprint(100));
  }

  @Test
  void shouldKeepAccountsAsTheReleaseOfLevel12() {
    assertEquals(-6217467618219853776L, Stories.ofAccounts(12).fingerprint(50));
  }

  @Test
  void shouldTakeSignalsAndApprovalsAsTheReleaseOfLevel12() {
    assertEquals(5811016237170113615L, Stories.ofClaims(12).fingerprint(150));
  }
}
