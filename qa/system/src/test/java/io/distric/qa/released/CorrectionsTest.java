package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CorrectionsTest {

  private static final List<String> RELEASES = List.of("a", "b");

  @Test
  void shouldReportDifferencesWithoutAnEntryAndEntriesWithoutADifference() {
    // given
    String text =
        """
        corrects: The sum was too low.
          violates: a:docs/sums.md | Each amount counts once.
          effect: A payment above the limit was allowed.
          changelog: A sum has each amount
          a: new test SumTest#shouldAddEachAmount
          a: test SumTest | docs/sums.md was "sum: 1", is "sum: 2"
          a b: * /sum was 1, is 2
          a: * /gone *
          b: * /status *
        """;
    List<String> differences = List.of("x /sum was 1, is 2", "x /status was 200, is 400");

    // when
    Corrections corrections = new Corrections(text, "a", RELEASES);

    // then
    assertEquals(List.of("x /status was 200, is 400"), corrections.unexplained(differences));
    assertEquals(List.of("a: * /gone *"), corrections.unused(differences));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  a: *",
        "adapts: A class.\n  a: *",
        "corrects:\n  a: *",
        "corrects: A sum.\n  c: *"
      })
  void shouldRefuseAnEntryWithoutAReasonOrForAnUnknownRelease(String text) {
    assertThrows(IllegalArgumentException.class, () -> new Corrections(text, "a", RELEASES));
  }
}
