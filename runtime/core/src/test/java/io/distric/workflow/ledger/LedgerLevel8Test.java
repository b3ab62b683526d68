package io.distric.workflow.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the stories have the results at engine level 8 that commit c7aca5c92 has computed. The
 * generator must therefore tell the same stories up to this level.
 */
@Tag("all")
final class LedgerLevel8Test {

  @ParameterizedTest
  @CsvSource({"8, 1000, 5866842621495107136", "7, 400, 8593275552446347187"})
  void shouldDecideAsTheReleaseOfLevel8(int firstLevel, int count, long hash) {
    Stories stories = new Stories(firstLevel, 8, EnumSet.allOf(Repairing.class));

    assertEquals(hash, stories.fingerprint(count));
  }
}
