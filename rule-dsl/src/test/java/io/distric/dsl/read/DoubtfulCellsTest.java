package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.print.CellText;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.IsoDurations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings and hints for cells of decision tables. */
final class DoubtfulCellsTest {

  @Test
  void shouldReadDurationsInIso8601WithoutMonths() {
    assertEquals("12h..2d", firstCell(read("duration", "PT12H..P2D")));
    assertEquals(IsoDurations.MONTHS_HINT, only(read("duration", "> P1M")).hint());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          decimal  | >= 100, < 500          | WARNING | 100..<500            | 100..<500
          int      | <= 9, > 1, missing     | WARNING | > 1 and <= 9, missing | [> 1 and <= 9, missing]
          duration | not [>= 1m, <= 5m]     | WARNING | != 1m..5m            | not 1m..5m
          string   | not(DE)                | WARNING | != DE                | not "DE"
          string   | NOT(DE, AT)            | WARNING | not [DE, AT]         | not ["DE", "AT"]
          string   | != (DE, AT)            | WARNING | not [DE, AT]         | not ["DE", "AT"]
          string   | != in [DE, AT]         | WARNING | not [DE, AT]         | not ["DE", "AT"]
          string   | in (DE, AT)            | WARNING | DE, AT               | ["DE", "AT"]
          string   | {DE, AT}               | WARNING | DE, AT               | ["DE", "AT"]
          string   | DE，AT                 | WARNING | DE, AT               | ["DE", "AT"]
          string   | null                   | WARNING | missing              | missing
          string   | DE, NULL               | WARNING | DE, missing          | ["DE", missing]
          string   | != null                | WARNING | not missing          | not missing
          string   | is not null            | WARNING | not missing          | not missing
          string   | –                      | WARNING | any                  | any
          string   | —                      | WARNING | any                  | any
          string   | otherwise              | WARNING | any                  | any
          string   | not (DE, AT)           | ERROR   | not [DE, AT]         | not ["DE", "AT"]
          string   | not in [DE, AT]        | ERROR   | not [DE, AT]         | not ["DE", "AT"]
          string   | not in DE              | ERROR   | != DE                | not "DE"
          string   | not found              | ERROR   | != found             | not "found"
          string   | not null               | ERROR   | not missing          | not missing
          string   | not("DE")              | ERROR   | != DE                | not "DE"
          string   | DE or AT               | ERROR   | DE, AT               | ["DE", "AT"]
          string   | != DE, != AT           | ERROR   | not [DE, AT]         | not ["DE", "AT"]
          int      | != 1, <> 2             | ERROR   | not [1, 2]           | not [1, 2]
          int      | 100-500                | ERROR   | 100..500             | 100..500
          decimal  | 0.5 – 1.5              | ERROR   | 0.5..1.5             | 0.5..1.5
          int      | not(1, 2)              | ERROR   | not [1, 2]           | not [1, 2]
          int      | —                      | ERROR   | any                  | any
          boolean  | null                   | ERROR   | missing              | missing
          """)
  void shouldSuggestASpellingThatHasTheIntendedMeaning(
      String type, String cell, Severity severity, String spelling, String meaning) {
    // when
    Diagnostic found = only(read(type, cell));
    ReadResult corrected = read(type, spelling);

    // then
    assertEquals(severity, found.severity());
    assertTrue(found.message().startsWith("d.csv, cell A2 (column 'a'): "), found::message);
    assertEquals("write " + spelling, found.hint().split(";", -1)[0]);
    assertEquals(List.of(), corrected.diagnostics());
    assertEquals(meaning, firstCell(corrected));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.0/8",
        "fe80::/10",
        "5411-5499",
        "0–17",
        "4111.0",
        "#N/A",
        "N/A",
        "n/a",
        "starts with 41",
        "null",
        "–",
        "not(DE)"
      })
  void shouldKeepTheMeaningOfADoubtfulTextAndAcceptItInQuotes(String cell) {
    // when
    ReadResult bare = read("string", cell);
    ReadResult quoted = read("string", '"' + cell + '"');

    // then
    assertEquals(Severity.WARNING, only(bare).severity());
    assertEquals(List.of(), quoted.diagnostics());
    assertEquals(firstCell(quoted), firstCell(bare));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          string | Trinidad and Tobago
          string | in progress
          string | India (south), Nan
          string | (other)
          string | notice
          string | NA
          string | 12345-6789
          string | 2026-01
          string | 10.0.0.1
          string | 1.0
          int    | < 100, > 500
          int    | < 100, > 100
          """)
  void shouldNotWarnOfCellsWithOneMeaning(String type, String cell) {
    assertEquals(List.of(), read(type, cell).diagnostics());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"int|500-100", "string|not (DE*, AT)", "string|not 10.0.0.0/8", "int|1.000-2.000"})
  void shouldNotSuggestASpellingThatIsWrongToo(String type, String cell) {
    String hint = only(read(type, cell)).hint();
    assertFalse(hint.contains("..") || hint.contains("DE*") || hint.contains("/8"), hint);
  }

  @Test
  void shouldSuggestAColumnThatTestsANetwork() {
    assertTrue(only(read("string", "10.0.0.0/8")).hint().contains("declare the column as ip"));
    assertEquals(List.of(), read("ip", "10.0.0.0/8, ::1").diagnostics());
    assertEquals(List.of(), read("ip", "not 10.0.0.0/8").diagnostics());
    assertEquals(
        "write not [\"10.0.0.0/8\", \"::1\"]", only(read("ip", "not (10.0.0.0/8, ::1)")).hint());
    assertTrue(only(read("ip", "10.0.0/8")).message().contains("is not an address or a network"));
  }

  @Test
  void shouldWarnOfAnAddressWithThePrefixOfItsNetwork() {
    // when
    Diagnostic found = only(read("ip", "::1, 10.0.0.5/8"));

    // then
    assertEquals(Severity.WARNING, found.severity());
    assertEquals("write 10.0.0.0/8 for the network, or 10.0.0.5 for one address", found.hint());
    assertEquals(List.of(), read("ip", "10.0.0.5/32, 2001:db8::/32").diagnostics());
  }

  @Test
  void shouldSuggestANetworkForOtherNotationsOfAddresses() {
    for (String cell : List.of("10.0.*", "10.0.0.1..10.0.0.9", "> 10.0.0.1")) {
      assertEquals("write 10.0.0.1, 10.0.0.0/8 or 2001:db8::/32", only(read("ip", cell)).hint());
    }
  }

  @Test
  void shouldWarnInBlocksAndInYaml() {
    // when
    ReadResult block =
        source(
            "a.distric",
            "decision d { when { a: int } then { p: int } hit first\nrow [>= 1, < 5] => 1 }");
    ReadResult yaml =
        source(
            "a.yaml",
            """
            decisions:
              - {name: d, when: {a: string}, then: {p: int}, hit: first, rows: [
                  {a: not(DE), p: 1}]}
            """);

    // then
    assertFalse(block.hasErrors() || yaml.hasErrors());
    assertEquals(2, only(block).span().line());
    assertTrue(only(block).hint().startsWith("write 1..<5"), only(block)::hint);
    assertEquals(3, only(yaml).span().line());
    assertTrue(only(yaml).hint().startsWith("write != DE"), only(yaml)::hint);
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldNotWarnOfPrintedTexts(FileFormat format) {
    // given
    Model model =
        source(
                "a.distric",
                """
                decision d { when { a: string } then { p: int } hit first
                  row ["null", "5411-5499", "10.0.0.0/8"] => 1
                  row "else" => 2
                  row not "null" => 3 }
                """)
            .model();

    // when
    ReadResult read = source("b" + format.ending(), format.print(model));

    // then
    assertEquals(List.of(), read.diagnostics());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"DE,#REF!|B3", "DE,=B2&C2|B3", "Total,x|A3"})
  void shouldWarnOfFormulasAndTotalsInAFile(String row, String address) {
    // given
    String text = "decision d from \"d.csv\" { when { a: string } then { p: string } hit first }";
    Map<String, String> files = Map.of("d.csv", "a,p\nAT,x\n" + row);

    // when
    Diagnostic found = only(new SourceReader().read(new SourceText("a.distric", text, files)));

    // then
    assertEquals(Severity.WARNING, found.severity());
    assertTrue(found.message().startsWith("d.csv, cell " + address), found::message);
  }

  private static Diagnostic only(ReadResult read) {
    assertEquals(1, read.diagnostics().size(), read.diagnostics()::toString);
    return read.diagnostics().getFirst();
  }

  private static String firstCell(ReadResult read) {
    return CellText.inBlock(
        read.model().decisions().getFirst().rows().getFirst().when().getFirst());
  }

  private static ReadResult source(String name, String text) {
    return new SourceReader().read(new SourceText(name, text));
  }

  private static ReadResult read(String type, String cell) {
    String text =
        "decision d from \"d.csv\" { when { a: %s } then { p: int } hit first }".formatted(type);
    String csv = "a,p\n\"" + cell.replace("\"", "\"\"") + "\",1\n";
    return new SourceReader().read(new SourceText("a.distric", text, Map.of("d.csv", csv)));
  }
}
