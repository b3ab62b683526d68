package io.distric.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.task.api.TaskLog.Level;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogLinesTest {

  private static final String ONE_KIB = "x".repeat(1024 - LogLines.LINE_OVERHEAD);

  @ParameterizedTest
  @CsvSource({"2, 100, 2, 14", "100, 100, 11, 4", "100, 1, 15, 1", "0, 100, 0, 16", "8, 8, 8, 8"})
  void shouldKeepTheEndsOfBothOutputsInAShortenedLog(
      int errors, int output, int keptErrors, int keptOutput) {
    // given
    LogLines.Builder all = new LogLines.Builder().extended().dropped(7);
    addLast(all, Level.INFO, errors);
    addLast(all, Level.DEBUG, output);

    // when
    LogLines shortened = all.build().shortened();

    // then
    LogLines.Builder expected =
        new LogLines.Builder().dropped(7L + errors + output - keptErrors - keptOutput);
    addLast(expected, Level.INFO, keptErrors);
    addLast(expected, Level.DEBUG, keptOutput);
    assertEquals(expected.build(), shortened);
  }

  private static void addLast(LogLines.Builder log, Level level, int lines) {
    for (int time = 100 - lines; time < 100; time++) {
      log.add(time, level, ONE_KIB);
    }
  }
}
