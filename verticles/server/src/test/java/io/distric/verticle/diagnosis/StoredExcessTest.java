package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredExcessTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "facts.windowBytesMax | the oldest keys of windows:",
        "facts.keptBytesMax | the oldest kept messages: at least",
        "coordinate.deadLetterBytesMax | dead letters, first those that a step 'fail' has ended:"
      })
  void shouldSayWhichDataALimitDeletes(String setting, String data) {
    assertEquals(
        data + " 7 bytes of 10 bytes (" + setting + ")", new StoredExcess(setting, 10, 7).loss());
  }

  @ParameterizedTest
  @CsvSource({
    "coordinate.deadLetterBytesMax, 1, true",
    "coordinate.deadLetterBytesMax, 0, false",
    "facts.keptBytesMax, 1, false"
  })
  void shouldRefuseStartsOnlyForKeptDeadLetters(String setting, int keep, boolean refuses) {
    Metrics metrics = Metrics.parse("distric_dead_letters_keep " + keep);

    assertEquals(refuses, new StoredExcess(setting, 10, 7).refusesStarts(metrics));
  }
}
