package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code distric cluster confirm-clock} with prepared answers. */
final class ConfirmClockCommandTest {

  private static final String PREVIEW = "GET /api/v1/clock/preview";
  private static final String CONFIRM =
      "POST /api/v1/clock/confirm?time=2026-05-04T10%3A00%3A00Z&force=false";
  private static final String STATUS =
      """
      {"namespaces": [{"name": "default"}, {"name": "fraud"}, {"name": "pay"}]}
      """;
  private static final String LATE =
      """
      {"time": "2026-05-04T10:00:00Z", "notice": "timers are late", "expiring": []}
      """;

  @ParameterizedTest
  @CsvSource({PREVIEW + ", NOT_READY, 7", CONFIRM + ", NOT_POSSIBLE, 5"})
  void shouldConfirmTheOtherNamespacesIfOneRefuses(String request, ProblemCode code, int expected) {
    try (StubNode node = new StubNode()) {
      // given
      node.answers("GET /api/v1/cluster/status", STATUS)
          .answers(PREVIEW, LATE)
          .answers(CONFIRM, "{}")
          .refusesIn("fraud", request, code);
      Console console = new Console();

      // when
      int exit = console.run("cluster confirm-clock --yes --key k --url " + node.url());

      // then
      assertEquals(expected, exit, console.err() + node.seen);
      assertTrue(console.err().contains("namespace 'fraud': "), console.err());
      assertEquals(
          List.of(
              "Confirmed the clock of namespace 'default'.",
              "Confirmed the clock of namespace 'pay'."),
          console.out().lines().filter(it -> it.startsWith("Confirmed")).toList(),
          node.seen::toString);
    }
  }
}
