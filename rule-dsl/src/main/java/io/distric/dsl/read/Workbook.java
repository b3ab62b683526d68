package io.distric.dsl.read;

import static io.distric.dsl.read.XlsxParts.attribute;

import io.distric.dsl.read.Sheet.Entry;
import io.distric.dsl.read.Sheet.Kind;
import io.distric.dsl.read.mapping.BadCell;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the sheets of an xlsx file. Used once. */
final class Workbook {
  /** Maximum number of cells in all sheets, including empty ones to the left of others. */
  private static final int CELLS_MAX = 4_000_000;

  private static final Pattern ADDRESS = Pattern.compile("([A-Z]{1,3})([0-9]{1,7})");

  private static final Pattern COLUMN = Pattern.compile("[1-9][0-9]{0,4}");

  private final XlsxParts parts;
  private final XlsxCells cells = new XlsxCells();
  private int cellsLeft = CELLS_MAX;
  private BitSet hiddenColumns = new BitSet();

  /** The position of the last cell, because cells need not have an address. */
  private Address last = new Address(-1, 0);

  /** Columns count from 0, and rows from 1. */
  private record Address(int column, int row) {
    static Address of(String text) {
      Matcher address = ADDRESS.matcher(text);
      if (!address.matches()) {
        throw new IllegalArgumentException("'" + text + "' is not the address of a cell");
      }
      int column = address.group(1).chars().reduce(0, (sum, c) -> sum * 26 + c - 'A' + 1);
      return new Address(column - 1, Integer.parseInt(address.group(2)));
    }
  }

  private Workbook(XlsxParts parts) {
    this.parts = parts;
  }

  /** Reads a file from its bytes in Base64. */
  static List<Sheet> read(String base64) throws BadCell {
    String hint = "save it again as xlsx, without a password and without other large sheets";
    try {
      return new Workbook(new XlsxParts(Base64.getDecoder().decode(base64))).sheets();
    } catch (IOException e) {
      throw new BadCell(String.valueOf(e.getMessage()), hint);
    } catch (XMLStreamException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | DateTimeException
        | ArithmeticException e) {
      throw new BadCell(
          "it is damaged: " + String.valueOf(e.getMessage()).replace('\n', ' '), hint);
    }
  }

  private List<Sheet> sheets() throws XMLStreamException, IOException {
    Map<String, String> partsById = new HashMap<>();
    parts.read(
        "xl/_rels/workbook.xml.rels",
        (_, xml) -> {
          String part = target("xl/", xml);
          String type = attribute(xml, "Type");
          partsById.put(attribute(xml, "Id"), part);
          partsById.put(type.substring(type.lastIndexOf('/') + 1), part);
        });
    parts.read(partsById.getOrDefault("sharedStrings", ""), cells::learn);
    parts.read(partsById.getOrDefault("styles", ""), cells::learn);
    Map<String, String> namesByPart = new LinkedHashMap<>();
    Set<String> hidden = new HashSet<>();
    parts.read(
        "xl/workbook.xml",
        (element, xml) -> {
          if (element.equals("sheet")) {
            namesByPart.put(
                partsById.getOrDefault(attribute(xml, "id"), ""), attribute(xml, "name"));
            if (Set.of("hidden", "veryHidden").contains(attribute(xml, "state"))) {
              hidden.add(attribute(xml, "name"));
            }
          }
          cells.learn(element, xml);
        });
    if (namesByPart.isEmpty()) {
      throw new IOException("it is not an xlsx file, is incomplete, or has a password");
    }
    List<Sheet> sheets = new ArrayList<>();
    for (Map.Entry<String, String> sheet : namesByPart.entrySet()) {
      hiddenColumns = new BitSet();
      List<Sheet.Line> lines = lines(sheet.getKey());
      sheets.add(
          new Sheet(sheet.getValue(), hidden.contains(sheet.getValue()), lines, hiddenColumns));
    }
    return sheets;
  }

  /** Returns the part to which a relationship of a part in a folder leads. */
  private static String target(String folder, XMLStreamReader relationship) {
    String target = attribute(relationship, "Target");
    String path = target.startsWith("/") ? target.substring(1) : folder + target;
    List<String> names = new ArrayList<>();
    for (String name : path.split("/", -1)) {
      if (name.equals("..") && !names.isEmpty()) {
        names.removeLast();
      } else if (!name.equals(".")) {
        names.add(name);
      }
    }
    return String.join("/", names);
  }

  private List<Sheet.Line> lines(String part) throws XMLStreamException, IOException {
    NavigableMap<Integer, List<Entry>> rows = new TreeMap<>();
    last = new Address(-1, 0);
    parts.read(part, (element, xml) -> take(element, xml, rows));
    for (String table : tables(part)) {
      parts.read(table, (_, xml) -> removeTotals(xml, rows));
    }
    return rows.entrySet().stream()
        .map(row -> new Sheet.Line(row.getKey(), row.getValue()))
        .toList();
  }

  /** Returns the parts that describe the formatted tables of a sheet. */
  private Set<String> tables(String sheet) throws XMLStreamException, IOException {
    String folder = sheet.substring(0, sheet.lastIndexOf('/') + 1);
    Set<String> tables = new HashSet<>();
    parts.read(
        folder + "_rels/" + sheet.substring(folder.length()) + ".rels",
        (_, xml) -> {
          if (attribute(xml, "Type").endsWith("/table")) {
            tables.add(target(folder, xml));
          }
        });
    return tables;
  }

  /** Empties the last row of a formatted table, if the table marks it as its total. */
  private static void removeTotals(XMLStreamReader table, Map<Integer, List<Entry>> rows) {
    if (!attribute(table, "totalsRowCount").equals("1")) {
      return;
    }
    String[] corners = attribute(table, "ref").split(":", -1);
    Address end = Address.of(corners[corners.length - 1]);
    List<Entry> row = rows.getOrDefault(end.row(), List.of());
    for (int at = Address.of(corners[0]).column(); at <= end.column() && at < row.size(); at++) {
      row.set(at, Entry.EMPTY);
    }
  }

  private void take(String element, XMLStreamReader xml, NavigableMap<Integer, List<Entry>> rows)
      throws XMLStreamException, IOException {
    String place = attribute(xml, "r");
    switch (element) {
      case "row" ->
          last = new Address(-1, place.isEmpty() ? last.row() + 1 : Integer.parseInt(place));
      case "c" -> {
        last = place.isEmpty() ? new Address(last.column() + 1, last.row()) : Address.of(place);
        Entry entry = cells.cell(xml);
        if (!entry.text().isEmpty()) {
          put(rows, last, entry);
        }
      }
      case "col" -> noteHidden(xml);
      case "mergeCell" -> {
        String[] corners = attribute(xml, "ref").split(":", -1);
        merge(rows, Address.of(corners[0]), Address.of(corners[corners.length - 1]));
      }
      default -> {}
    }
  }

  /** A column without width is as invisible as a hidden one. Ranges count from 1. */
  private void noteHidden(XMLStreamReader columns) {
    String first = attribute(columns, "min");
    String end = attribute(columns, "max");
    boolean isHidden =
        Set.of("1", "true").contains(attribute(columns, "hidden"))
            || Set.of("0", "0.0").contains(attribute(columns, "width"));
    if (isHidden && COLUMN.matcher(first).matches() && COLUMN.matcher(end).matches()) {
      int from = Integer.parseInt(first);
      hiddenColumns.set(from - 1, Math.max(from, Integer.parseInt(end)));
    }
  }

  /** The file has the value of merged cells only in the first of them. */
  private void merge(NavigableMap<Integer, List<Entry>> rows, Address first, Address end)
      throws IOException {
    Entry entry = new Sheet.Line(0, rows.getOrDefault(first.row(), List.of())).cell(first.column());
    Entry beside = entry.text().isEmpty() ? entry : new Entry(Kind.MERGED, entry.text());
    for (int row = first.row(); row <= end.row(); row++) {
      for (int column = first.column();
          column <= Math.max(first.column(), end.column());
          column++) {
        put(rows, new Address(column, row), column == first.column() ? entry : beside);
      }
    }
  }

  private void put(NavigableMap<Integer, List<Entry>> rows, Address at, Entry entry)
      throws IOException {
    List<Entry> row = rows.getOrDefault(at.row(), List.of());
    cellsLeft -= Math.max(1, at.column() + 1 - row.size());
    if (cellsLeft < 0) {
      throw new IOException("it has more than " + CELLS_MAX + " cells");
    }
    if (entry.text().isEmpty() && at.column() >= row.size()) {
      return;
    }
    row = rows.computeIfAbsent(at.row(), _ -> new ArrayList<>());
    while (row.size() <= at.column()) {
      row.add(Entry.EMPTY);
    }
    row.set(at.column(), entry);
  }
}
