package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvTablesTest {

  private static final String CLEAN = "country,limit,open\nDE,100,true\nFR,200.5,false\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFFcountry,limit,open\r\nDE,100,TRUE\r\nFR,200.5,False\r\n\r\n",
        "country;limit;open\nDE;100;true\nFR;200.5;false\n;;\n",
        "country\tlimit\topen\nDE\t100\ttrue\nFR\t200.5\tfalse",
        "country , limit, open,,\n DE, 100 ,true,,\n\nFR ,200.5, false,,\n",
        "Limits of 2026\n\ncountry,limit,open\nDE,100,true\n,,\nFR,200.5,false\n",
        "COUNTRY;Limit;OPEN\nDE;100;true\nFR;200.5;false\n",
        "country,limit,open\nDE\u00A0,100,true\n\u202FFR,200.5,false\n",
        "country,limit,open\nDE,100,true\nFR,200.5,false\nDE,100,true\n",
        "sep=;\n\"country\";\"limit\";\"open\"\n\"DE\";\"100\";true\nFR;200.5;false\n",
      })
  void shouldReadFilesOfSpreadsheets(String csv) {
    assertEquals(read(CLEAN).model(), read(csv).model());
    assertEquals(List.of(), read(csv).diagnostics());
  }

  @Test
  void shouldWarnIfAllRowsAreAboveTheHeader() {
    // when
    ReadResult read = read("AT\nBE\ncountry\n");

    // then
    assertFalse(read.hasErrors());
    assertEquals(
        "line 3 of the file 't.csv' has the header, and no row follows, so the table is empty",
        read.diagnostics().getFirst().message());
  }

  @Test
  void shouldReportWhyAFileCannotBeUsed() {
    assertEquals("it is empty", fault(""));
    assertEquals("columns 1 and 3 have no name", fault(",country,,limit\n1,DE,1,2\n"));
    assertEquals("line 3 has 3 cells, but the header has 2", fault("country,limit\n\nDE,1,2\n"));
    assertEquals("it is empty", fault("\n\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {",country,limit\n0,DE,100\n", "country,limit,\nDE,100,0\n"})
  void shouldAllowOneColumnWithoutAName(String csv) {
    // when
    ReadResult read = read(csv);

    // then
    assertEquals(List.of(), read.diagnostics());
    assertEquals(3, read.model().tables().getFirst().rows().getFirst().entries().size());
  }

  @Test
  void shouldWarnOfNumbersWithADecimalComma() {
    // when
    List<Diagnostic> found = read("country;limit\nDE;1.100,5\n").diagnostics();

    // then
    assertEquals(1, found.size());
    assertEquals(
        "line 2 of the file 't.csv' has the cell '1.100,5' in column 'limit', which is read as"
            + " text",
        found.getFirst().message());
    assertEquals(
        "declare `limit: decimal(\"1.234,56\")` if it means 1100.5; for texts, declare `limit:"
            + " string` (in braces after the key of the table, or under 'columns' in YAML and"
            + " JSON)",
        found.getFirst().hint());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.500",
        "-20.000",
        "1 500",
        "1\u00A0500",
        "1\u202F500,25",
        "1'500",
        "1.234.567",
        "1,234,567",
        "12,5",
        "25.11.2026",
        "5.1.2026 08:00",
        "25.11.26",
        "11/25/2026",
        "2026/11/25",
        "2026-1-5",
        "25-Nov-2026",
        "Nov 25, 2026",
        "40 pts",
        "EUR 40",
        "1000 €",
        "$1,000.50",
        "5%",
        "5 %",
        "(12)",
        "12-",
        "5,-",
        "5.-",
        "1.500,--",
        "5,\u2013 €",
        "Fr. 5.-",
        "WAHR",
        "Falsch",
        "VRAI",
        "FALSO",
        "ONWAAR",
        "ЛОЖЬ",
        "\u221212",
        ".5",
        "open\u00A0"
      })
  void shouldNameACellInTheNotationOfASpreadsheet(String cell) {
    // when
    ReadResult read = read("country;limit\nDE;\nFR;" + cell + "\n");

    // then
    assertWarnsOf(cell, read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"40 pts", "1O0", "n/a", "-", "#N/A", "+5", "007", "1 000", "1.000"})
  void shouldNameAnOddCellAmongNumbers(String cell) {
    // when
    ReadResult read = read("country\tlimit\nDE\t300\nFR\t" + cell + "\nAT\t5\n");

    // then
    assertWarnsOf(cell, read);
  }

  @Test
  void shouldNameATextAmongBooleansAndUnlikelyKeys() {
    assertWarnsOf("```", read("country,open\nDE,true\n```\n"));
    assertWarnsOf("yes", read("country,open\nDE,true\nFR,yes\n"));
    assertWarnsOf("4.11111E+15", read("country,open\nDE,true\n4.11111E+15,true\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"4111.0", "=\"0042\"", "'0042", "#N/A", "10.0.0.0/8", "Total", "D\u001BE"})
  void shouldNameAKeyThatMessagesProbablyNeverHave(String key) {
    assertWarnsOf(key, read("country,open\nDE,true\n\"" + key.replace("\"", "\"\"") + "\",true"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"#REF!", "=B2*2"})
  void shouldNameAFormulaOrItsError(String cell) {
    assertWarnsOf(cell, read("country,name\nDE,Germany\nFR," + cell));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12_000})
  void shouldNameTheLinesOfARepeatedOrMissingKey(int others) {
    // given
    StringBuilder csv = new StringBuilder("country,limit\n\nDE,1\n");
    for (int i = 0; i < others; i++) {
      csv.append("c").append(i).append(",1\n");
    }

    // then
    assertEquals(others + 1, read(csv + "DE,1").model().tables().getFirst().rows().size());
    assertEquals(
        "line 3 and line %d have the key 'DE', but different cells".formatted(others + 4),
        fault(csv + "DE,2"));
    assertEquals("line %d has no value for country".formatted(others + 4), fault(csv + ",2"));
  }

  @Test
  void shouldKeepASpaceThatDistinguishesTwoKeys() {
    assertWarnsOf("DE\u00A0", read("country,limit\nDE,1\nDE\u00A0,2\n"));
  }

  @Test
  void shouldNameANumberWhosePointMaySeparateThousands() {
    assertWarnsOf("1.500", read("country,limit\nDE,900\nFR,1.500\n"));
    assertWarnsOf("1.500", read("country,limit\nDE,900\nFR,\"1.500\"\n"));
    assertWarnsOf("1.500", read("\uFEFFlimit,country\r\n900,DE\r\n \"1.500\",FR"));
    String large = "country,limit\n" + "DE,900\n".repeat(9_000) + "FR,\"1.500\"\n";
    assertEquals(1, read(large).diagnostics().size());
  }

  private static void assertWarnsOf(String cell, ReadResult read) {
    assertFalse(read.hasErrors());
    assertEquals(1, read.diagnostics().size(), read.diagnostics()::toString);
    String message = read.diagnostics().getFirst().message();
    assertTrue(
        message.startsWith("line 3 of the file 't.csv' has the cell '" + cell + "' in column"),
        message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "country,v\nDE,1.500\nFR,1.085\n",
        "country,v\n\"DE\",1.085\n",
        "country,v\nDE,\"1.085\"\nFR,0.92\n",
        "country,v\nDE,Sand\n",
        "country,v\nDE,SAND\nFR,CLAY\n",
        "country,v\nDE,yes\nFR,no\n",
        "country;v\nDE;1.085\nFR;0.92\n",
        "country;v\nDE;1.5000\n",
        "country;v\n1.500;2026-11-25\n0742;2026-11-25 12:00\n",
        "country;v\nDE;30s\nFR;5m\n",
        "country;v\nDE;1.2.10\nFR;192.168.100.200\n",
        "country;v\nDE;12 Main\nFR;7 Oak\n",
        "country;v\nDE;+4930123456\n"
      })
  void shouldNotWarnOfCellsWithOneMeaning(String csv) {
    assertEquals(List.of(), read(csv).diagnostics());
  }

  @Test
  void shouldSuggestTheKeyColumnOfAFileWithSemicolons() {
    assertEquals(
        "did you mean countri?", read("countri;limit\nDE;1\n").diagnostics().getFirst().hint());
  }

  private static String fault(String csv) {
    String message = read(csv).diagnostics().getFirst().message();
    return message.substring(message.indexOf("used: ") + 6);
  }

  private static ReadResult read(String csv) {
    String source = "table t from \"t.csv\" key country\n";
    return new SourceReader().read(new SourceText("a.distric", source, Map.of("t.csv", csv)));
  }

  @Test
  void shouldFindTheFileNamesInASource() {
    // given
    String source =
        """
        tables:
          - {name: a, from: rates.csv}
          - {name: b, from: "two words.csv"}, {name: c, from: 'other.csv'}
        rules: 'no end
          - {name: d, from: rates.csv}
        last.csv\
        """;

    // when
    List<String> names = CsvTables.mentioned(source);

    // then
    assertEquals(List.of("rates.csv", "two words.csv", "other.csv", "last.csv"), names);
    assertEquals(List.of("A.CSV"), CsvTables.mentioned("table a from \"A.CSV\" key k"));
    assertEquals(List.of(), CsvTables.mentioned("rules:\n  - id: csv\n"));
  }
}
