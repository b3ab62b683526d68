package io.distric.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeArgumentTest {

  private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  @ParameterizedTest
  @CsvSource({
    "24h, 2027-01-04T12:00:00Z",
    "1h30m, 2027-01-05T10:30:00Z",
    "2027-01-05, 2027-01-05T05:00:00Z",
    "2027-01-05T08:00Z, 2027-01-05T08:00:00Z",
    "2027-01-05T08:00:00.250+01:00, 2027-01-05T07:00:00.250Z",
    "2027-01-05T08:00:00 01:00, 2027-01-05T07:00:00Z"
  })
  void shouldReadEachForm(String text, Instant expected) {
    assertEquals(Optional.of(expected), TimeArgument.parse(text, NOW, NEW_YORK));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "yesterday",
        "2027-02-30",
        "2027-01-05T08:00:00",
        "+999999999-01-01",
        "+999999999-01-01T00:00:00Z",
        "999999999999999d"
      })
  void shouldRefuseOtherTexts(String text) {
    assertEquals(Optional.empty(), TimeArgument.parse(text, NOW, NEW_YORK));
  }
}
