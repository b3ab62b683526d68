package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeliberateDifferencesTest {

  private static final String CHANGELOG =
      """
      # Changelog

      ## 2.0.0

      - A sum has each amount. Raise your limits.

      ## 1.0.0

      - A count has each message.
      """;

  @Test
  void shouldReportDifferencesWithoutAnEntryAndEntriesWithoutADifference() {
    // given
    String text =
        """
        # A comment.

        A sum has each amount
          * /sum was 1, is 2
          * /gone *
        """;
    List<String> differences = List.of("x /sum was 1, is 2", "x /status was 200, is 400");

    // when
    DeliberateDifferences deliberate = new DeliberateDifferences(text, CHANGELOG, "1.0.0");

    // then
    assertEquals(List.of("x /status was 200, is 400"), deliberate.unexplained(differences));
    assertEquals(List.of("* /gone *"), deliberate.unused(differences));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "A sum", "A sum has no amount", "A count has each message"})
  void shouldRefuseAnEntryWithoutAStepSinceTheRelease(String quotation) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new DeliberateDifferences(quotation + "\n  *", CHANGELOG, "1.0.0"));
  }
}
