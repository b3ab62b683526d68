package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OpeningRecordTest {

  /**
   * Each end has the index of an entry, -1 for none or -2 for a snapshot, and the state of the
   * heap.
   */
  @ParameterizedTest
  @CsvSource({
    "7 full, false",
    "7 free/7 free, true",
    "7 full/9 full, true",
    "-2 full/-2 full, true",
    "7 full/-1 free/7 free, true",
    "7 free/9 free/11 free, false",
    "-2 free/-2 free/-2 free, false",
    "-1 full/-1 full/-1 full, false",
    "7 full/9 free, false"
  })
  void shouldTellALackOfMemoryFromOtherEndsOfTheProcess(String ends, boolean closed) {
    // given
    OpeningRecord last = OpeningRecord.first(1000, "");

    // when
    for (String end : ends.split("/", -1)) {
      last = last.next();
      last.addLog("catalog");
      last.set(last.addLog("tasks-0"), Long.parseLong(end.substring(0, end.indexOf(' '))));
      last.setHeapFull(end.endsWith("full"));
    }

    // then
    assertEquals(closed, last.hasFailedTwice());
  }

  @Test
  void shouldNotApplyToALargerHeapOrOtherSkippedEntries() {
    // when
    OpeningRecord record = OpeningRecord.first(1000, "").next();

    // then
    assertTrue(record.appliesTo(1010, ""));
    assertFalse(record.appliesTo(1200, ""));
    assertFalse(record.appliesTo(1000, "tasks-0:7"));
  }
}
