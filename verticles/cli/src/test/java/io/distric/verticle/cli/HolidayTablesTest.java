package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks and tests tables from CSV files whose keys are dates. */
final class HolidayTablesTest {

  private final Console console = new Console();

  @TempDir Path folder;

  @Test
  void shouldTakeTheHolidaysFromAColumn() throws IOException {
    write("", "date", "2027-03-26 | 2027-03-29");
    Files.writeString(
        folder.resolve("due.distric"),
        """
        rule due { reply { day: date(add_working_days(at, 1, "-05:00", days[*].date), "-05:00") } }
        test "Thursday before Easter" {
          given { at: "2027-03-25" }
          expect reply { day: "2027-03-30" }
        }
        """);

    run(0, "test");
    run(0, "check --pedantic");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "26.03.2027",
        "3/26/2027",
        "2027/03/26",
        "2027-3-26",
        "26-Mar-2027",
        "20270326",
        "2027-03-26 00:00:00",
        "46472"
      })
  void shouldNameAKeyThatNoDateFinds(String key) throws IOException {
    write("", "code", key);

    String report = run(1, "check");

    assertTrue(report.contains("R827") && report.contains("'" + key + "'"), report);
  }

  @ParameterizedTest
  @CsvSource({
    "'', day, 2027-03-26 | default",
    "// intended: R827, date, 46472",
    "// intended: R827, date, 26.03.2027"
  })
  void shouldAcceptOtherKeys(String comment, String column, String keys) throws IOException {
    write(comment, column, keys);

    run(0, "check --pedantic");
  }

  private void write(String comment, String column, String keys) throws IOException {
    Files.writeString(
        folder.resolve("days.csv"),
        column + ",name\n" + keys.replace(" | ", ",free\n") + ",free\n");
    Files.writeString(
        folder.resolve("days.distric"),
        """
        %s
        table days from "days.csv" key %s
        rule closed { when days[date(at)] is present  emit "closed" }
        """
            .formatted(comment, column));
  }

  private String run(int exit, String command) {
    assertEquals(exit, console.run(command + " -f " + folder), () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
