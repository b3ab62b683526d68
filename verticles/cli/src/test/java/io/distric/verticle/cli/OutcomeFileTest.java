package io.distric.verticle.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code distric test} with {@code --outcomes}, {@code --update} and {@code --row}. */
final class OutcomeFileTest {

  private static final String SALE =
      """
      workflow sale {
        steps {
          task charge: bank.charge undo { task refund: bank.refund }
          wait parcel: signal("shipped") with { timeout: 3d }
          commit
          task bill: mail.bill
        }
      }
      test "a sale" {
        given workflow sale
        mock bank.charge => {}  mock mail.bill => {}  mock shipped => {}
        expect workflow sale completed
      }
      """;
  private static final String CARELESS =
      SALE.replace("commit", "")
          .replace(
              "bill: mail.bill", "bill: mail.bill undo {} on refusal { fail unbilled: \"no\" }");
  private static final String REFUNDED =
      "sale | compensated | at unbilled | received: shipped | in effect: nothing";

  private final Console console = new Console();

  @TempDir Path folder;
  private Path table;

  @BeforeEach
  void writeTheTable() throws IOException {
    table = folder.resolve("outcomes.txt");
    assertEquals(0, compare(SALE, "--update"), this::printed);
  }

  @Test
  void shouldFailWithoutAFileAndWriteNone() throws IOException {
    // given
    Files.delete(table);

    // when
    int code = compare(SALE);

    // then
    assertEquals(1, code, this::printed);
    assertTrue(console.out().contains("1  sale | completed"), this::printed);
    assertFalse(Files.exists(table));
  }

  @Test
  void shouldReportANewRowWithItsStoryAndATest() throws IOException {
    // given
    Path report = folder.resolve("report.xml");

    // when
    int code = compare(CARELESS, "--junit", report.toString());

    // then
    assertEquals(1, code, this::printed);
    for (String words :
        List.of(
            "NEW   " + REFUNDED, "'sale.bill' is refused", "expect workflow sale compensated")) {
      assertTrue(console.out().contains(words), this::printed);
      assertTrue(Files.readString(report).contains(words));
    }
  }

  @Test
  void shouldTellWhereTheStoryOfAVanishedRowLeads() throws IOException {
    // given
    assertEquals(0, compare(CARELESS, "--update"), this::printed);

    // when
    int code = compare(SALE, "-o", "json");

    // then
    assertEquals(1, code, this::printed);
    JsonObject gone =
        new JsonObject(console.out())
            .getJsonObject("outcomes")
            .getJsonArray("gone")
            .getJsonObject(0);
    assertEquals(REFUNDED, gone.getString("row"));
    assertEquals(REFUNDED, Files.readAllLines(table).get(gone.getInteger("line") - 1));
    assertEquals(
        "sale | failed | because: bill fails | trouble: escalated, prevented undo | undone:"
            + " nothing",
        gone.getString("leads_to"));
    assertEquals(0, run(SALE + gone.getString("test")), this::printed);
  }

  @Test
  void shouldNotShowTheStoryOfAnotherTestForAVanishedRow() throws IOException {
    // given
    String text =
        """
        workflow sale {
          input { gift: boolean }
          steps {
            if input.gift { task wrap: depot.wrap }
            task bill: mail.bill with { optional: true }
          }
        }
        test "plain" {
          given workflow sale { gift: false }  mock mail.bill => {}  expect workflow sale completed
        }
        """;
    String gift =
        """
        test "gift" {
          given workflow sale { gift: true }  mock mail.bill => {}  mock depot.wrap => {}
          expect workflow sale completed
        }
        """;
    assertEquals(0, compare(text + gift, "--update"), this::printed);

    // when
    int code = compare(text);

    // then
    assertEquals(1, code, this::printed);
    assertTrue(console.out().contains("this story cannot be played again"), this::printed);
    assertFalse(console.out().contains("leads to"), this::printed);
  }

  @Test
  void shouldNoteAnExampleThatLeadsToAnotherRow() throws IOException {
    // given
    String example = "    # Example: Nobody answers the wait 'sale.parcel'.\n";
    Files.writeString(
        table,
        Files.readString(table)
            .replaceFirst("(sale \\| completed.*\n).*\n.*\n", "$1" + example)
            .replaceFirst("(parcel times out \\| in effect.*\n).*\n.*\n", "$1"));

    // when
    int code = compare(SALE);

    // then
    assertEquals(0, code, this::printed);
    assertTrue(console.out().contains("NOTE  sale | completed"), this::printed);
    assertTrue(
        console.out().contains("leads to: sale | compensated | because: parcel"), this::printed);
  }

  @Test
  void shouldUpdateTheRowsAndTheLegendOfAnOlderRelease() throws IOException {
    // given
    String current = Files.readString(table);
    Files.writeString(
        table,
        current.replaceFirst("#   failed ", "#   needs an operator ")
            + "sale | called off | in effect: nothing\n"
            + "sale | needs an operator, half done | undone: nothing\n");

    // when
    int code = compare(SALE, "--update");

    // then
    assertEquals(0, code, this::printed);
    assertEquals(current, Files.readString(table));
  }

  @Test
  void shouldPrintTheCommentsThatGoWithTheirRow() throws IOException {
    // given
    Files.writeString(table, REFUNDED + "\n# Example: Old.\n# agreed\n");

    // when
    int code = compare(SALE, "--update");

    // then
    assertEquals(0, code, this::printed);
    assertTrue(console.out().contains("removed with its row: # agreed"), this::printed);
    assertFalse(console.out().contains("Old."), this::printed);
  }

  @Test
  void shouldIgnoreTheEncodingOrderSpacesAndComments() throws IOException {
    // given
    Files.writeString(
        table,
        Files.readAllLines(table).reversed().stream()
            .filter(it -> !it.contains("#"))
            .map(
                it ->
                    "\t"
                        + it.replace(" | ", "|").replace("compensated", "Compen  sated")
                        + "\u00a0")
            .collect(Collectors.joining(" # read\r\n")),
        UTF_16);

    // when
    int code = compare(SALE);

    // then
    assertEquals(0, code, this::printed);
  }

  @Test
  void shouldKeepCommentsAndTheRowsOfOtherWorkflows() throws IOException {
    // given
    String own = "sale | compensated | because: parcel times out | in effect: nothing";
    Files.writeString(table, "# Ours\nold | completed # stays\n" + own + " # agreed\n");

    // when
    int code = compare(SALE, "--update");

    // then
    assertEquals(0, code, this::printed);
    String text = Files.readString(table);
    assertTrue(text.startsWith("# Ours\n\nold | completed\n    # stays\n\nsale | completed"), text);
    assertTrue(text.contains("charge is undone\n    # agreed\n"), text);
    assertEquals(1, compare(SALE), this::printed);
    assertTrue(console.out().contains("no test starts 'old'"), this::printed);
  }

  @ParameterizedTest
  @CsvSource({"completed, 3, --stories", "failed, 5000, one of its tests fails"})
  void shouldNotUpdateAWorkflowThatWasNotExploredCompletely(
      String ending, String stories, String reason) throws IOException {
    // given
    String before = Files.readString(table);

    // when
    int code = compare(CARELESS.replace("completed", ending), "--update", "--stories", stories);

    // then
    assertEquals(1, code, this::printed);
    assertTrue(console.out().contains(reason), this::printed);
    assertTrue(console.out().contains("outcomes.txt is not written"), this::printed);
    assertEquals(before, Files.readString(table));
  }

  @ParameterizedTest
  @CsvSource({"completed, 1", "failed, 5000"})
  void shouldKeepTheRowsOfADetachedWorkflowThatOnlyADisturbanceStarts(String ending, String stories)
      throws IOException {
    // given
    String text =
        """
        workflow sale {
          steps {
            wait parcel: signal("shipped") with { timeout: 3d } on timeout {
              workflow ask: chase with { detached: true }
              continue
            }
          }
        }
        workflow chase { steps { task call: phone.call } }
        test "a sale" { given workflow sale  mock shipped => {}  expect workflow sale completed }
        """;
    assertEquals(0, compare(text, "--update"), this::printed);

    // when
    var _ = compare(text.replace("completed", ending), "--update", "--stories", stories);

    // then
    assertTrue(console.out().contains("KEPT  chase"), this::printed);
    assertFalse(console.out().contains("no test starts"), this::printed);
  }

  @Test
  void shouldMissNoRowIfTheLimitHasCutTheSearch() throws IOException {
    // when
    int code = compare(SALE, "--stories", "1");

    // then
    assertEquals(0, code, this::printed);
    assertTrue(console.out().contains("'sale' was not explored completely"), this::printed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<<<<<<< HEAD", "sale | done", "workflow sale {"})
  void shouldNameALineThatIsNoRowAndLeaveTheFile(String line) throws IOException {
    // given
    Files.writeString(table, "\n" + line);

    // when
    int code = compare(SALE, "--update");

    // then
    assertEquals(2, code, this::printed);
    assertTrue(console.err().contains("outcomes.txt:2: '" + line + "' is no row"), this::printed);
    assertFalse(console.err().contains("delete"), this::printed);
    assertEquals("\n" + line, Files.readString(table));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", REFUNDED})
  void shouldPrintOnlyTheTestOfARow(String row) throws IOException {
    // when
    int code = run(CARELESS, "--row", row);

    // then
    assertEquals(0, code, this::printed);
    String test = console.out();
    assertTrue(test.contains("test \"" + REFUNDED + "\""), test);
    assertEquals(0, run(CARELESS + test), this::printed);
    assertEquals(1, run(SALE + test), this::printed);
  }

  @ParameterizedTest
  @CsvSource({"--update, 2", "--row 99, 4", "--row 1 --outcomes a.txt, 2", "--outcomes ., 2"})
  void shouldRefuseOptionsWithoutAMeaning(String options, int code) throws IOException {
    assertEquals(code, run(SALE, options.split(" ", -1)), this::printed);
  }

  private int compare(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--outcomes", table.toString()));
    return run(text, all.toArray(String[]::new));
  }

  private int run(String text, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("app.distric"), text);
    List<String> words = new ArrayList<>(List.of("test", "-f", file.toString()));
    words.addAll(List.of(options));
    return console.run(words);
  }

  private String printed() {
    return console.out() + console.err();
  }
}
