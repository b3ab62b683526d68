package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.source.TextFiles;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.Value;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the rows of a live table from a file, as a map from keys to rows. */
final class RowFile {

  private RowFile() {}

  static Value read(Model model, String name, Path file) throws IOException, CliException {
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
    return read(name, table.get().keys(), file, _ -> {});
  }

  /**
   * Reads a file for a table with key columns.
   *
   * @param warnings gets a line for each kind of cell that is probably misread
   */
  static Value.Fields read(String name, List<String> keys, Path file, Consumer<String> warnings)
      throws IOException {
    Table table =
        new Table(name, Optional.empty(), keys, true, List.of(), Comments.NONE, Span.NONE);
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".csv")
        ? csv(table, file, warnings)
        : jsonLines(table, file);
  }

  /** Reads the file as that of a table in the catalog, so that cells have the same meaning. */
  private static Value.Fields csv(Table live, Path file, Consumer<String> warnings)
      throws IOException {
    String name = String.valueOf(file.getFileName());
    Table table =
        new Table(
            live.name(),
            Optional.of(name),
            live.keys(),
            false,
            List.of(),
            live.comments(),
            live.span());
    String declaration = LanguagePrinter.print(Model.EMPTY.withTables(List.of(table)));
    String rows = TextFiles.decode(Files.readAllBytes(file), file.toString());
    ReadResult read =
        new SourceReader().read(new SourceText("rows.distric", declaration, Map.of(name, rows)));
    List<Table> filled = read.model().tables();
    boolean unchecked = read.hasErrors() || filled.getFirst().rows().isEmpty();
    for (Diagnostic found :
        unchecked ? read.diagnostics() : Checker.check(read.model(), Sources.of(name))) {
      if (found.severity() == Severity.ERROR) {
        throw new IOException(file + ": " + found.message() + "; " + found.hint());
      }
    }
    read.diagnostics()
        .forEach(it -> warnings.accept("warning: " + it.message() + "; " + it.hint()));
    return TableRows.of(filled.getFirst());
  }

  private static Value.Fields jsonLines(Table table, Path file) throws IOException {
    LinkedHashMap<String, Value> rows = new LinkedHashMap<>();
    try (InputStream in = Files.newInputStream(file)) {
      MessageLines lines = new MessageLines(in);
      while (lines.next()) {
        String place = file + ":" + lines.number() + ": ";
        Value row = parse(lines, place);
        String key = key(table, row, place);
        if (rows.put(key, row) != null) {
          throw new IOException(place + "an earlier row has the key '" + key + "' too");
        }
      }
    }
    return new Value.Fields(rows);
  }

  private static Value parse(MessageLines lines, String place) throws IOException {
    try {
      return Json.parse(lines.bytes(), 0, lines.length());
    } catch (MalformedJson e) {
      throw new IOException(
          place + e.getMessage() + "; the name of a CSV file must end with .csv", e);
    }
  }

  private static String key(Table table, Value row, String place) throws IOException {
    Value[] parts = table.keys().stream().map(it -> Paths.field(row, it)).toArray(Value[]::new);
    Value key = parts.length == 1 ? parts[0] : TextFunctions.rowKey(parts);
    if (key instanceof Value.Num(var number)) {
      return JsonWriter.spell(number);
    }
    if (key instanceof Value.Text(var text)) {
      return text;
    }
    throw new IOException(
        place + "the row needs a text or a number in " + String.join(" and ", table.keys()));
  }
}
