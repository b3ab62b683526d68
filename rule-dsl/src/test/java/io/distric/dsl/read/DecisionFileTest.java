package io.distric.dsl.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Model;
import io.distric.dsl.diff.Change;
import io.distric.dsl.diff.ModelDiff;
import io.distric.dsl.print.CellText;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class DecisionFileTest {
  private static final String BLOCK =
      """
      // Fees
      decision d "Fees" {
        when { country: string, age?: int = user.age, at: timestamp }
        then { points: decimal, note?: string, wait?: duration }
        hit sum
        // special texts
        row ["a, \\"b\\"", "any", "", "007"], not [1, 5..<9], any => 1.125, "\\${x}", 90m
        row not "not", [> -3 and <= 4, missing], < @2026-01-01 => -2, "", missing
        row any, not missing, missing => 5%, missing, missing
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          decimal   | 1,5              | error: the comma in '1,5'
          decimal   | 1, 5             | [1, 5]
          decimal   | 1.000            | error: the point in '1.000'
          decimal   | 1.125            | error: the point in '1.125'
          decimal   | 1.1250           | 1.125
          decimal   | 0.125            | 0.125
          int       | 007              | error: '007' begins with a zero
          int       | 1.5              | error: '1.5' is not a whole number
          int       | 1 000            | error: '1 000' is not a number
          int       | 10-20            | error: '10-20' is not a number
          int       | 20..10           | error: '20..10' contains no value
          int       | > 1 and > 2      | error: '> 1 and > 2' needs a lower and an upper bound
          int       | [10..20)         | 10..<20
          int       | (10..20]         | > 10 and <= 20
          int       | <> 3             | not 3
          int       | ≥3               | >= 3
          int       | -                | any
          decimal   | 2.5 %            | 0.025
          boolean   | TRUE             | true
          boolean   | WAHR             | error: 'WAHR' is not a boolean
          timestamp | 01/02/2026       | error: '01/02/2026' is not a time
          timestamp | >= 2026-02-01    | >= @2026-02-01T00:00:00Z
          string    | 007              | "007"
          string    | DE,AT            | ["DE", "AT"]
          string    | != DE            | not "DE"
          string    | not found        | error: 'not found' can be a text or a condition
          string    | DE*              | error: 'DE*' looks like a condition
          string    | 4.11111E+15      | error: '4.11111E+15' is probably not
          """)
  void shouldReadACellInEveryLocaleOrNameIt(String type, String cell, String expected) {
    Locale before = Locale.getDefault();
    try {
      for (Locale locale : List.of(Locale.GERMANY, Locale.US)) {
        Locale.setDefault(locale);
        String csv = "Title\r\n\r\nP;note;A\r\n1;\"two\nlines\";\r\n2;;" + cell + "\r\n";
        String found = lastCell(read("d.csv", type, csv));
        assertStart(expected.replace("error:", "d.csv, cell C5 (column 'a'):"), found);
      }
    } finally {
      Locale.setDefault(before);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          decimal   | <c><v>1.125</v></c>                       |       | 1.125
          decimal   | <c><f>A1</f><v>0.30000000000000004</v></c> |      | 0.3
          decimal   | <c s='2'><v>0.05</v></c>                  |       | 0.05
          decimal   | <c><f>A1</f></c>                          |       | error: the file does not contain the result
          decimal   | <c t='e'><v>#DIV/0!</v></c>               |       | error: the cell has the error #DIV/0!
          decimal   | <c s='1'><v>46027</v></c>                 |       | error: the spreadsheet has stored the date
          timestamp | <c s='1'><v>46027.5</v></c>               |       | @2026-01-05T12:00:00Z
          string    | <c><v>5411</v></c>                        |       | "5411"
          string    | <c s='3'><v>7</v></c>                     |       | error: the spreadsheet has stored the number 7
          string    | <c><v>4111111111111110</v></c>            |       | error: the spreadsheet has stored the number
          string    | <c t='s'><v>0</v></c>                     |       | "DE"
          boolean   | <c t='b'><v>0</v></c>                     |       | false
          int       | <c/>                                      |       | any
          int       | <c/>                                      | B2:B3 | 9
          int       | <c/>                                      | A3:B3 | error: the cell is merged with another column
          """)
  void shouldReadACellOfAWorkbookOrNameIt(String type, String cell, String merged, String expected)
      throws IOException {
    String above = merged == null ? "" : "<c r='B2'><v>9</v></c>";
    String sheet =
        "<sheetData><row><c t='inlineStr'><is><t>p</t></is></c><c t='str'><v>a</v></c></row>"
            + "<row><c><v>1</v></c>%s</row><row r='3'><c><v>2</v></c>%s</row></sheetData>"
                .formatted(above, cell)
            + (merged == null ? "" : "<mergeCells><mergeCell ref='" + merged + "'/></mergeCells>");

    String found = lastCell(read("d.xlsx", type, workbook(sheet)));

    assertStart(expected.replace("error:", "d.xlsx, sheet 'Fees', cell B3 (column 'a'):"), found);
  }

  @Test
  void shouldRefuseFilesThatCannotBeUsed() throws IOException {
    Map<String, ReadResult> cases =
        Map.of(
            "has no column 'a'", read("d.csv", "int", "b,p\n1,2"),
            "more than one column 'a'", read("d.csv", "int", "a,a,p\n1,2,3"),
            "row 2 has 3 cells", read("d.csv", "decimal", "a,p\n1,5,2"),
            "cell B2 (column 'p'): the result is missing", read("d.csv", "int", "a,p\n1,"),
            "no row follows", read("d.csv", "int", "a,p"),
            "it is not an xlsx file", read("d.xlsx", "int", "AAAA"),
            "it is damaged", read("d.xlsx", "int", workbook("<row>")),
            "more than 64 MiB", read("d.xlsx", "int", workbook(" ".repeat(XlsxParts.BYTES_MAX))),
            "more than 4000000 cells",
                read("d.xlsx", "int", workbook("<mergeCell ref='A1:XFD1048576'/>")));

    cases.forEach((part, result) -> assertTrue(lastCell(result).contains(part), lastCell(result)));
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldKeepEverythingInEachFormat(FileFormat format) {
    Model model = read("a.distric", BLOCK);

    String printed = format.print(model);

    assertEquals(model, read("b" + format.ending(), printed), printed);
    assertTrue(printed.contains("special texts"), printed);
  }

  @Test
  void shouldCompareRowsWhereverTheyAreWritten() {
    Model file = read("d.csv", "int", "a,p\n<5,1\n\n,2").model();
    String block =
        "decision d { when { a: int } then { p: int } hit first row < 5 => 1 row any => 2 }";
    Model stored = read("a.json", FileFormat.JSON.print(file));

    assertEquals(List.of(), ModelDiff.of(file, read("a.distric", block)));
    assertEquals("row 4 of d.csv", stored.decisions().getFirst().rowName(1));
    assertEquals(
        List.of(
            new Change.Clause("hit", "first", "all"),
            new Change.Clause("row 4 of d.csv", "any => 2", "any => 3")),
        ModelDiff.of(file, read("a.distric", block.replace("2", "3").replace("first", "all")))
            .getFirst()
            .clauses());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          row 1 => 2                 | the decision has no 'hit'
          hit last                   | 'last' is not a hit policy
          hit all  rows 1 => 2       | 'rows' is not a clause of a decision
          hit all  row 1, 2 => 3     | row 1 of decision 'd' needs 1 cells before =>
          hit all  row LIMIT => 3    | row 1 of decision 'd', column 'a': 'LIMIT' is a name
          hit all  row "1" => 3      | row 1 of decision 'd', column 'a': "1" does not have the type
          hit all  row 1 => 2..3     | row 1 of decision 'd', column 'p': a result is a single value
          """)
  void shouldNameTheErrorInABlock(String clauses, String message) {
    String text =
        "decision d {\n when { a: int }\n then { p: int }\n "
            + clauses.replace("  ", "\n ")
            + "\n}";

    assertStart(message, lastCell(new SourceReader().read(new SourceText("a.distric", text))));
  }

  private static void assertStart(String expected, String found) {
    assertEquals(expected, expected.contains("'") && found.startsWith(expected) ? expected : found);
  }

  /** Returns the errors, or else the condition of the last row. */
  private static String lastCell(ReadResult result) {
    if (result.hasErrors()) {
      return result.diagnostics().stream()
          .map(Diagnostic::message)
          .collect(Collectors.joining("\n"));
    }
    Decision decision = result.model().decisions().getFirst();
    return CellText.inBlock(decision.rows().getLast().when().getFirst());
  }

  private static Model read(String name, String text) {
    ReadResult result = new SourceReader().read(new SourceText(name, text));
    assertEquals(List.of(), result.diagnostics(), text);
    return result.model();
  }

  private static ReadResult read(String file, String type, String content) {
    String text =
        "decision d from \"%s\" { when { a: %s } then { p: int } hit first }".formatted(file, type);
    assertEquals(List.of(file), CsvTables.mentioned(text));
    return new SourceReader().read(new SourceText("a.distric", text, Map.of(file, content)));
  }

  private static String workbook(String sheet) throws IOException {
    Map<String, String> parts =
        Map.of(
            "xl/workbook.xml",
            "<sheet name='Notes' r:id='n'/><sheet name='Fees' r:id='f'/>",
            "xl/_rels/workbook.xml.rels",
            "<r Id='f' Target='/xl/f.xml'/><r Type='a/styles' Target='s.xml'/><r"
                + " Type='a/sharedStrings' Target='t.xml'/>",
            "xl/s.xml",
            "<numFmt numFmtId='164' formatCode='000'/><cellXfs><xf/><xf numFmtId='14'/><xf"
                + " numFmtId='9'/><xf numFmtId='164'/></cellXfs>",
            "xl/t.xml",
            "<si><r><t>D</t></r><r><t>_x0045_</t></r><rPh><t>x</t></rPh></si>",
            "xl/f.xml",
            sheet);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(("<root xmlns:r='urn:r'>" + part.getValue() + "</root>").getBytes(UTF_8));
      }
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
