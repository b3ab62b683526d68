package io.distric.dsl.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-02-29T23:59:50",
        "0000-12-31T20:00:00.5",
        "1969-10-31T10:15:00.123456789",
        "2024-10-05T10:15:00.1234567891"
      })
  void shouldReadTimesWithZLikeThoseWithAnOffset(String sample) {
    for (int at = 0; at < sample.length(); at++) {
      for (char other : "0123456789.:-+ T/٣".toCharArray()) {
        String text = sample.substring(0, at) + other + sample.substring(at + 1);

        assertEquals(Times.instant(text + "+00:00"), Times.instant(text + "Z"), text);
        assertEquals(
            Times.completeInstant(text + "+00:00"), Times.completeInstant(text + "Z"), text);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2024-10-05,                         2024-10-05T00:00:00Z",
    "2024-10-05T10:15Z,                  2024-10-05T10:15:00Z",
    "2024-10-05T10:15:00Z,               2024-10-05T10:15:00Z",
    "2024-10-05T10:15:00.123456789Z,     2024-10-05T10:15:00.123456789Z",
    "2024-10-05T10:15:00,                2024-10-05T10:15:00Z",
    "2024-10-05 10:15:00.5,              2024-10-05T10:15:00.5Z",
    "2024-10-05T10:15+02:00,             2024-10-05T08:15:00Z",
    "2024-10-05T10:15:00-0530,           2024-10-05T15:45:00Z",
    "2024-10-05t10:15:00z,               2024-10-05T10:15:00Z",
    "2024-10-05T10:15:00+02,             2024-10-05T08:15:00Z",
    "2024-10-05T24:00:00Z,               2024-10-06T00:00:00Z",
  })
  void shouldReadUsualFormatsOfTimestamps(String text, Instant expected) {
    assertEquals(Optional.of(expected), Times.instant(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2024",
        "2024-10",
        "2024-13-05",
        "2024-02-30",
        "2024-10-05T",
        "2024-10-05T25:00Z",
        "2024-10-05x10:15Z",
        "2024-10-05T10:15Z+1",
        "2024-10-051",
        "5551-2-3456",
        "10:15",
        "20241005",
        "2024-10-05 to 2024-10-06"
      })
  void shouldNotReadOtherTexts(String text) {
    assertEquals(Optional.empty(), Times.instant(text));
  }

  @Test
  void shouldReadOnlyCompleteTimestampsDuringReplay() {
    // given
    ScopedValue.Carrier old = ScopedValue.where(Times.COMPLETE_ONLY, true);

    // when
    Optional<Instant> date = old.call(() -> Times.instant("2024-10-05"));
    Optional<Instant> complete = old.call(() -> Times.instant("2024-10-05T10:15:00Z"));

    // then
    assertEquals(Optional.empty(), date);
    assertEquals(Optional.of(Instant.parse("2024-10-05T10:15:00Z")), complete);
  }
}
