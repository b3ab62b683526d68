package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class FraudExampleTest {

  private static final String EXAMPLE = "../../examples/fraud";

  private final Console console = new Console();

  @Test
  void shouldPassItsTestsWithEachOutcomeOfEachCondition() {
    assertSucceeds("test --coverage 100 -f " + EXAMPLE);
  }

  @Test
  void shouldHaveNoWarningsAndBeFormatted() {
    assertSucceeds("check --pedantic -f " + EXAMPLE);
    assertSucceeds("lint -f " + EXAMPLE);
    assertSucceeds("fmt --check " + EXAMPLE);
  }

  @Test
  void shouldDenyThreeOfTheSampleMessages() {
    // when
    assertSucceeds(
        "eval -f %1$s -m %1$s/messages.ndjson --time-field at --rows blocked %1$s/blocked.csv"
            .formatted(EXAMPLE));

    // then
    List<String> denied = console.out().lines().filter(line -> line.contains("deny")).toList();
    assertEquals(3, denied.size(), console.out());
    assertTrue(denied.get(0).contains("impossible_travel"), console.out());
    assertTrue(denied.get(1).contains("password_burst"), console.out());
    assertTrue(denied.get(2).contains("stolen"), console.out());
  }

  private void assertSucceeds(String command) {
    assertEquals(0, console.run(command), console.out() + console.err());
  }
}
