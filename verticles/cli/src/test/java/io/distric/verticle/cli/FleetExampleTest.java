package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class FleetExampleTest {

  private static final String CATALOG = "../../examples/fleet/catalog";
  private static final String TESTS = "../../examples/fleet/tests";
  private static final String FILES = " -f " + CATALOG + " -f " + TESTS;

  @Test
  void shouldPassItsTests() {
    assertTrue(run("test" + FILES).contains("14 tests, 0 failed"));
  }

  @Test
  void shouldHaveNoWarningsAndBeFormatted() {
    run("check --pedantic" + FILES);
    run("lint" + FILES);
    run("fmt --check " + CATALOG + " " + TESTS);
  }

  /** Returns the output of a command that succeeds. */
  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> console.out() + console.err());
    return console.out();
  }
}
