package io.distric.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetryAfterTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "120, PT2M",
    "0, PT0S",
    "99999999999999999999, PT24H",
    "'Mon, 5 Jan 2026 12:00:30 GMT', PT30S",
    "'Mon, 5 Jan 2026 11:00:00 GMT', PT0S",
    "soon, PT0S",
    "-5, PT0S",
  })
  void shouldReadSecondsAndDates(String value, Duration expected) {
    assertEquals(expected, RetryAfter.of(value, NOW));
  }
}
