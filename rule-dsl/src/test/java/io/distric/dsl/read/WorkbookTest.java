package io.distric.dsl.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.expand.TableRows;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which rows of an xlsx file decisions and tables get. */
final class WorkbookTest {

  private static final String DECISION =
      "decision d from \"f.xlsx\" { when { c: string } then { r: decimal } hit sum }";
  private static final String TABLE = "table t from \"f.xlsx\" key c";

  /** Programs that write to a stream put the size of a part behind it. */
  enum Packing {
    DEFLATED,
    STORED,
    ZIP64
  }

  private final Map<String, String> parts = new TreeMap<>();

  @ParameterizedTest
  @CsvSource({"hidden", "veryHidden"})
  void shouldReadAHiddenSheetOnlyByItsName(String state) {
    // given
    sheets(state, "c,r (EUR)~DE,1", "c,r~DE,9");

    // when
    ReadResult unnamed = read(DECISION);
    ReadResult named = read(DECISION.replace("hit", "sheet \"Old\" hit"));

    // then
    assertReports("the header in row 1 has no column 'r'", unnamed);
    assertTrue(unnamed.diagnostics().getFirst().hint().contains("sheet \"Old\""));
    assertEquals(List.of("9"), results(named));
    assertEquals("{\"DE\":{\"c\":\"DE\",\"r (EUR)\":1}}", rows(read(TABLE)));
  }

  @ParameterizedTest
  @CsvSource({"hidden='1'", "hidden='true'", "width='0'"})
  void shouldWarnOfAHiddenColumnThatIsRead(String attribute) {
    // given
    sheets("hidden", "c,r,r (new)~DE,9,1", "x");
    String cells = parts.get("xl/w/new.xml");
    parts.put("xl/w/new.xml", "<col min='2' max='2' %s/>".formatted(attribute) + cells);

    // then
    assertReports("the column 'r' (cell B1 of sheet 'New') is hidden", read(DECISION));
    assertReports("the column 'r' (cell B1 of sheet 'New') is hidden", read(TABLE));
    assertEquals(List.of("9"), results(read("// intended: R366\n" + DECISION)));
    assertEquals(List.of(), read("// intended: R324\n" + TABLE).diagnostics());
    parts.put("xl/w/new.xml", "<col min='3' max='16384' %s/>".formatted(attribute) + cells);
    assertEquals(List.of("9"), results(read(DECISION)));
  }

  @Test
  void shouldNotChooseBetweenVisibleSheets() {
    sheets("visible", "c,r~DE,1", "c,r~DE,9");
    assertReports("the sheets 'New' and 'Old' both have its columns", read(DECISION));
    assertReports("the sheets 'New' and 'Old' both have its columns", read(TABLE));
  }

  @Test
  void shouldLeaveOutTheTotalRowOfATable() {
    // given
    sheets("hidden", "c,r~DE,1~AT,2~,3", "x");
    parts.put("xl/w/_rels/new.xml.rels", "<r Id='t' Type='a/table' Target='../tables/t.xml'/>");
    parts.put("xl/tables/t.xml", "<table ref='A1:B4' totalsRowCount='1'/>");

    // then
    assertEquals(List.of("1", "2"), results(read(DECISION)));
    assertEquals(2, read(TABLE).model().tables().getFirst().rows().size());
  }

  @Test
  void shouldKeepARowBesideTheTotalOfAnotherTable() {
    // given
    sheets("hidden", "c,r,,x~DE,1,,5~AT,2,,5", "x");
    parts.put("xl/w/_rels/new.xml.rels", "<r Id='t' Type='a/table' Target='/xl/t.xml'/>");
    parts.put("xl/t.xml", "<table ref='D1:D3' totalsRowCount='1'/>");

    // then
    assertEquals(List.of("1", "2"), results(read(DECISION)));
  }

  @ParameterizedTest
  @EnumSource(Packing.class)
  void shouldReadAFileThatWasWrittenAsAStream(Packing packing) {
    sheets("hidden", "c,r~DE,1", "x");
    assertEquals(List.of("1"), results(read(DECISION, zip(packing))));
  }

  @Test
  void shouldRefuseAFileWithAChangedOrMissingByte() {
    // given
    sheets("hidden", "c,r~DE,1", "x");
    byte[] whole = zip(Packing.STORED);
    byte[] changed = whole.clone();
    changed[70]++;

    // then
    assertReports("it is damaged", read(DECISION, changed));
    for (int length = 0; length < whole.length; length += 7) {
      assertTrue(read(DECISION, Arrays.copyOf(whole, length)).hasErrors());
    }
  }

  @Test
  void shouldWarnOfANumberWithMoreDigitsThanASpreadsheetKeeps() {
    // given
    sheets("hidden", "c,r~4111110000000000,1~4111119999999999,2", "x");

    // when
    ReadResult read = read(DECISION.replace("string", "int"));

    // then
    assertFalse(read.hasErrors());
    assertReports("cell A3 (column 'c'): the number is read as 4111120000000000", read);
  }

  @Test
  void shouldReadATableAsFromCsv() {
    sheets("hidden", "Limits~C,Day limit,,on~4111,1.125,note,@46027~007x,TRUE~,,note", "x");
    assertEquals(
        "{\"4111\":{\"c\":\"4111\",\"day_limit\":1.125,\"on\":\"2026-01-05\"},"
            + "\"007x\":{\"c\":\"007x\",\"day_limit\":true}}",
        rows(read(TABLE)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "c,r~4111111111111111,1|sheet 'New', cell A2: the spreadsheet has stored the number",
        "c,r~DE,#N/A|sheet 'New', cell B2: the cell has the error #N/A",
        "c,r~DE,1~AT,n/a|row 3 of sheet 'New' of the file 'f.xlsx' has the cell 'n/a'",
        "k,r~DE,1|it has no column 'c'"
      })
  void shouldNameACellOfATableThatCannotBeRead(String rows, String message) {
    sheets("hidden", rows, "x");
    assertReports(message, read(TABLE));
  }

  @Test
  void shouldReadStoredValuesAndTextsByTheirDeclaredTypes() {
    // given
    sheets("hidden", "c,zip,n,m,at,day,on~DE,10115,1.125,1 500,@46037.5,20260115,1", "x");
    String columns =
        """
         { zip: string, n: decimal("1.234,56"), m: int("1 234"), day: timestamp("yyyyMMdd"),
           at: timestamp("dd.MM.yyyy", "Europe/Berlin"), on: boolean("1", "0") }
        """;

    // then
    assertEquals(
        "{\"DE\":{\"c\":\"DE\",\"zip\":\"10115\",\"n\":1.125,\"m\":1500,"
            + "\"at\":\"2026-01-15T11:00:00Z\",\"day\":\"2026-01-15\",\"on\":true}}",
        rows(read(TABLE + columns)));
    assertReports("stored the number 1.125, not a text", read(TABLE + " { n: string }"));
    assertReports("stored the date", read(TABLE + " { at: string }"));
  }

  private static void assertReports(String part, ReadResult read) {
    assertEquals(1, read.diagnostics().size(), read.diagnostics()::toString);
    assertTrue(
        read.diagnostics().getFirst().message().contains(part), read.diagnostics()::toString);
  }

  private static List<String> results(ReadResult read) {
    assertEquals(List.of(), read.diagnostics());
    return read.model().decisions().getFirst().rows().stream()
        .map(row -> Json.text(row.then().getFirst()))
        .toList();
  }

  private static String rows(ReadResult read) {
    assertEquals(List.of(), read.diagnostics());
    return Json.text(TableRows.of(read.model().tables().getFirst()));
  }

  private ReadResult read(String source) {
    return read(source, zip(Packing.DEFLATED));
  }

  private static ReadResult read(String source, byte[] file) {
    assertEquals(List.of("f.xlsx"), CsvTables.mentioned(source));
    Map<String, String> files = Map.of("f.xlsx", Base64.getEncoder().encodeToString(file));
    return new SourceReader().read(new SourceText("a.distric", source, files));
  }

  private void sheets(String stateOfOld, String fresh, String old) {
    parts.put(
        "xl/workbook.xml",
        "<sheet name='New' id='n'/><sheet name='Old' id='o' state='%s'/>".formatted(stateOfOld));
    parts.put(
        "xl/_rels/workbook.xml.rels",
        "<r Id='n' Target='w/new.xml'/><r Id='o' Target='w/old.xml'/>"
            + "<r Type='a/styles' Target='s.xml'/>");
    parts.put("xl/s.xml", "<cellXfs><xf/><xf numFmtId='14'/></cellXfs>");
    parts.put("xl/w/new.xml", sheet(fresh));
    parts.put("xl/w/old.xml", sheet(old));
  }

  private static String sheet(String rows) {
    StringBuilder xml = new StringBuilder();
    for (String row : rows.split("~", -1)) {
      xml.append("<row>");
      for (String cell : row.split(",", -1)) {
        xml.append("<c %s><v>%s</v></c>".formatted(attribute(cell), cell.replace("@", "")));
      }
      xml.append("</row>");
    }
    return xml.toString();
  }

  private static String attribute(String cell) {
    if (cell.startsWith("@") || cell.startsWith("#")) {
      return cell.startsWith("@") ? "s='1'" : "t='e'";
    }
    return cell.matches("[0-9.]+") ? "" : "t='str'";
  }

  private byte[] zip(Packing packing) {
    ByteBuffer file = ByteBuffer.allocate(1 << 14).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer directory = ByteBuffer.allocate(1 << 12).order(ByteOrder.LITTLE_ENDIAN);
    parts.forEach((name, xml) -> add(name, "<root>" + xml + "</root>", packing, file, directory));
    int start = file.position();
    int size = directory.position();
    short count = (short) parts.size();
    file.put(directory.flip()).putInt(0x06054b50).putInt(0).putShort(count).putShort(count);
    file.putInt(size).putInt(start).putShort((short) 0);
    return Arrays.copyOf(file.array(), file.position());
  }

  private static void add(
      String name, String xml, Packing packing, ByteBuffer file, ByteBuffer directory) {
    byte[] content = xml.getBytes(UTF_8);
    byte[] packed = packing == Packing.STORED ? content : deflated(content);
    short method = (short) (packing == Packing.STORED ? 0 : 8);
    CRC32 crc = new CRC32();
    crc.update(content);
    int start = file.position();
    file.putInt(0x04034b50).putShort((short) 45).putShort((short) 8).putShort(method);
    file.put(new byte[16]).putInt(name.length()).put(name.getBytes(UTF_8)).put(packed);
    file.putInt(0x08074b50).putInt((int) crc.getValue());
    directory.putInt(0x02014b50).putInt(0).putShort((short) 8).putShort(method).putInt(0);
    directory.putInt((int) crc.getValue());
    if (packing == Packing.ZIP64) {
      file.putLong(packed.length).putLong(content.length);
      directory.putLong(-1).putShort((short) name.length()).putShort((short) 28);
      directory.put(new byte[10]).putInt(-1).put(name.getBytes(UTF_8));
      directory.putShort((short) 1).putShort((short) 24);
      directory.putLong(content.length).putLong(packed.length).putLong(start);
    } else {
      file.putInt(packed.length).putInt(content.length);
      directory.putInt(packed.length).putInt(content.length).putInt(name.length());
      directory.put(new byte[10]).putInt(start).put(name.getBytes(UTF_8));
    }
  }

  private static byte[] deflated(byte[] content) {
    try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
      deflater.setInput(content);
      deflater.finish();
      byte[] packed = new byte[content.length + 64];
      return Arrays.copyOf(packed, deflater.deflate(packed));
    }
  }
}
