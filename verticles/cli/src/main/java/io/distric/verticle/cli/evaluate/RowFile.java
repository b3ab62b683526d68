package io.distric.verticle.cli.evaluate;

import io.distric.catalog.folder.TableFiles;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.table.Misfit;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.BadKeyException;
import io.distric.dsl.window.KeyIndex;
import io.distric.facts.LiveRow;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Reads the rows of a live table from a CSV file, an xlsx file or a file with JSON lines. */
final class RowFile {

  /** Small files keep their order, because errors of the node name a row by its position. */
  private static final int UNSORTED_ROWS_MAX = 10_000;

  private static final List<String> OTHER_SPREADSHEETS =
      List.of(".xls", ".xlsm", ".xlsb", ".ods", ".numbers");

  /** Receives the rows of a file. */
  private interface Sink {

    /** The line is 0 for a CSV or xlsx file, whose keys are already known to be different. */
    void add(String key, Value row, long line) throws IOException;
  }

  private RowFile() {}

  static Value.Fields read(Model model, String name, Path file) throws IOException, CliException {
    List<Table> live = model.tables().stream().filter(Table::live).toList();
    Optional<Table> table = live.stream().filter(it -> it.name().equals(name)).findFirst();
    if (table.isEmpty()) {
      throw CliException.usage(
          "--rows names '%s', which is not a live table; %s"
              .formatted(
                  name,
                  live.isEmpty()
                      ? "the rules declare none"
                      : Suggestion.hint(name, live.stream().map(Table::name).toList())));
    }
    LinkedHashMap<String, Value> rows = new LinkedHashMap<>();
    Map<String, Long> lines = new HashMap<>();
    read(
        table.get(),
        file,
        (key, row, line) -> {
          Value cells = withoutExpiry(row);
          Value earlier = rows.putIfAbsent(key, cells);
          if (earlier != null && !earlier.equals(cells)) {
            throw repeated(file, key, lines.getOrDefault(key, 0L), line);
          }
          if (line > 0) {
            lines.putIfAbsent(key, line);
          }
        });
    checkKeys(table.get().by(), rows.keySet(), file);
    return new Value.Fields(rows);
  }

  /** Refuses prefixes, networks and ranges that are invalid or overlap. */
  private static void checkKeys(KeyMatch by, Collection<String> keys, Path file)
      throws IOException {
    if (by == KeyMatch.EXACT) {
      return;
    }
    List<BadKeyException> faults = new ArrayList<>();
    var _ = KeyIndex.of(by, new LinkedHashSet<>(keys), (_, bad) -> faults.add(bad));
    if (!faults.isEmpty()) {
      String more = faults.size() == 1 ? "" : " (%d keys are refused)".formatted(faults.size());
      throw new IOException(file + ": " + faults.getFirst().sentence() + more);
    }
  }

  private static Value withoutExpiry(Value row) {
    if (!(row instanceof Value.Fields all) || !all.fields().containsKey(LiveRow.EXPIRY_FIELD)) {
      return row;
    }
    LinkedHashMap<String, Value> cells = new LinkedHashMap<>(all.fields());
    cells.remove(LiveRow.EXPIRY_FIELD);
    return new Value.Fields(cells);
  }

  /**
   * Returns the rows of a file as JSON objects. Many rows are sorted by their keys: a node adds
   * them fastest in this order, because it then changes only the last page of its table.
   *
   * @param warnings gets a line if rows have expired
   */
  static List<String> forLoad(Table table, Path file, Consumer<String> warnings)
      throws IOException {
    PackedTexts rowKeys = new PackedTexts();
    PackedTexts rows = new PackedTexts();
    LongStream.Builder lines = LongStream.builder();
    JsonWriter json = new JsonWriter();
    List<String> expired = new ArrayList<>();
    Instant now = Instant.now();
    read(
        table,
        file,
        (key, row, line) -> {
          if (Paths.field(row, LiveRow.EXPIRY_FIELD) instanceof Value.Text(var time)
              && Times.instant(time).filter(now::isAfter).isPresent()) {
            expired.add(key);
          } else {
            json.reset();
            json.value(row);
            rows.add(json.array(), json.size());
            rowKeys.add(key);
            lines.add(line);
          }
        });
    if (!expired.isEmpty()) {
      warnings.accept("warning: %d rows have expired, and are left out".formatted(expired.size()));
    }
    checkKeys(table.by(), rowKeys, file);
    int[] sorted = rowKeys.sorted();
    BitSet repeated = repetitions(sorted, rowKeys, rows, lines.build().toArray(), file);
    IntStream order =
        rows.size() > UNSORTED_ROWS_MAX ? IntStream.of(sorted) : IntStream.range(0, rows.size());
    return rows.select(order.filter(row -> !repeated.get(row)).toArray());
  }

  /** Returns the rows that are equal to an earlier one. Refuses different rows with one key. */
  private static BitSet repetitions(
      int[] sorted, PackedTexts keys, PackedTexts rows, long[] lines, Path file)
      throws IOException {
    BitSet repeated = new BitSet();
    // The sort is stable, so the later of two rows with the same key is reported.
    int first = -1;
    for (int row : sorted) {
      if (first < 0 || !keys.areEqual(first, row)) {
        first = row;
      } else if (cells(rows.get(row)).equals(cells(rows.get(first)))) {
        repeated.set(row);
      } else {
        throw repeated(file, keys.get(row), lines[first], lines[row]);
      }
    }
    return repeated;
  }

  private static Value cells(String row) {
    return Json.trusted(row.getBytes(StandardCharsets.UTF_8));
  }

  private static IOException repeated(Path file, String key, long earlier, long line) {
    return new IOException(
        place(file, line)
            + "line %d has the key '%s' too, but different cells".formatted(earlier, key));
  }

  private static String place(Path file, long line) {
    return file + ":" + line + ": ";
  }

  private static void read(Table table, Path file, Sink sink) throws IOException {
    String path = file.toString().toLowerCase(Locale.ROOT);
    if (OTHER_SPREADSHEETS.stream().anyMatch(path::endsWith)) {
      throw new IOException(file + ": this format cannot be read; save it as xlsx or CSV");
    }
    if (!path.endsWith(".csv") && !CsvTables.isWorkbook(path)) {
      jsonLines(table, file, sink);
      return;
    }
    for (Map.Entry<String, Value> row : sheet(table, file).fields().entrySet()) {
      sink.add(row.getKey(), row.getValue(), 0);
    }
  }

  /** Reads the file as that of a table in the catalog, so that cells have the same meaning. */
  private static Value.Fields sheet(Table live, Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    Table table =
        new Table(
            live.name(),
            Optional.of(name),
            live.keys(),
            live.by(),
            false,
            live.columns(),
            List.of(),
            Comments.NONE,
            live.span());
    String declaration = LanguagePrinter.print(Model.EMPTY.withTables(List.of(table)));
    String rows = TableFiles.content(file, name);
    ReadResult read =
        new SourceReader().read(new SourceText("rows.distric", declaration, Map.of(name, rows)));
    for (Diagnostic found : read.diagnostics()) {
      if (Mistakes.asError(found).severity() == Severity.ERROR) {
        // A node keeps no comments, and JSON lines are not examined.
        String hint = FixHint.replaceIntended(found.hint(), "load a file with JSON lines");
        throw new IOException(file + ": " + found.message() + "; " + hint);
      }
    }
    return TableRows.byKey(read.model().tables().getFirst());
  }

  private static void jsonLines(Table table, Path file, Sink sink) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      MessageLines lines = new MessageLines(in);
      while (lines.next()) {
        Value row = parse(lines, file);
        Optional<Misfit> misfit = Misfit.in(table.columns(), row);
        if (misfit.isPresent()) {
          throw new IOException(place(file, lines.number()) + misfit.get().sentence());
        }
        sink.add(key(table, row, file, lines.number()), row, lines.number());
      }
    }
  }

  private static Value parse(MessageLines lines, Path file) throws IOException {
    try {
      return Json.parse(lines.bytes(), 0, lines.length());
    } catch (MalformedJson e) {
      throw new IOException(
          place(file, lines.number())
              + e.getMessage()
              + "; the name of a CSV file must end with .csv",
          e);
    }
  }

  private static String key(Table table, Value row, Path file, long line) throws IOException {
    Value[] parts = new Value[table.keys().size()];
    Arrays.setAll(parts, i -> Paths.field(row, table.keys().get(i)));
    Value key = parts.length == 1 ? parts[0] : TextFunctions.rowKey(parts);
    if (key instanceof Value.Num(var number)) {
      return JsonWriter.spell(number);
    }
    if (key instanceof Value.Text(var text)) {
      return text;
    }
    throw new IOException(
        place(file, line)
            + "the row needs a text or a number in "
            + String.join(" and ", table.keys()));
  }
}
