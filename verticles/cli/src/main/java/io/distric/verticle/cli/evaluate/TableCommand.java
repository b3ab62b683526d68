package io.distric.verticle.cli.evaluate;

import io.distric.client.Tables;
import io.distric.client.json.Json;
import io.distric.client.model.LiveTable;
import io.distric.client.model.Row;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Suggestion;
import io.distric.facts.LiveRow;
import io.distric.task.run.TaskDuration;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code distric table}. */
public final class TableCommand implements CliCommand {

  private static final int PROGRESS_ROWS = 200_000;
  private static final int PAGE_ROWS = 1000;

  enum Verb {
    @VerbSpec(description = "Lists the live tables with their sizes.", options = "node output")
    list,

    @VerbSpec(
        description = "Prints all rows of a table, as a file for 'load'.",
        arguments = "NAME",
        options = "node",
        example = "blocked > blocked.jsonl")
    rows,

    @VerbSpec(
        description = {"Prints a row.", "Give one KEY for each key column."},
        arguments = "NAME KEY...",
        options = "node output",
        example = "blocked 4111")
    get,

    @VerbSpec(
        description = {"Adds or replaces a row.", "Give one KEY for each key column."},
        arguments = "NAME KEY...",
        options = "node output --row --ttl",
        optionTexts = "--ttl The row expires after this time.",
        example = "blocked 4111 --row '{\"reason\":\"stolen\"}' --ttl 30d")
    put,

    @VerbSpec(
        description = {"Deletes a row.", "Give one KEY for each key column."},
        arguments = "NAME KEY...",
        options = "node",
        example = "blocked 4111")
    delete,

    @VerbSpec(
        description = "Replaces all rows of a table at once with those in --file.",
        arguments = "NAME",
        options = "node output --file --ttl",
        example = "blocked -f blocked.csv")
    load,

    @VerbSpec(
        description = "Deletes all rows of a table.",
        arguments = "NAME",
        options = "node",
        example = "blocked")
    clear
  }

  /** Reads a duration of the rule language, such as {@code 30d}, or of ISO 8601. */
  static final class TtlConverter implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
      try {
        return TaskDuration.parse(text).orElseGet(() -> Duration.parse(text));
      } catch (DateTimeParseException _) {
        throw new TypeConversionException("'" + text + "' is no duration; write 30d or 12h");
      }
    }
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String name;

  @Parameters(index = "1..*", paramLabel = "KEY", hidden = true)
  private List<String> key = List.of();

  @Option(names = "--row", paramLabel = "JSON", description = "The other cells.")
  private @Nullable String row;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "A CSV or xlsx file, or a file with one JSON object per line.")
  private @Nullable Path file;

  @Option(
      names = "--ttl",
      converter = TtlConverter.class,
      description =
          "The rows expire after this time. The field $expires_at of a row takes precedence.")
  private @Nullable Duration ttl;

  private final Verb verb;

  private TableCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(Verb.values(), TableCommand::new, "Reads and changes the rows of live tables.")
        .ignoring("output");
  }

  @Override
  public int run(Session session) throws CliException, IOException {
    checkArguments();
    Terminal terminal = session.terminal();
    Tables tables = node.client().tables();
    String table = String.valueOf(name);
    Object wanted = key.size() == 1 ? key.getFirst() : key;
    switch (verb) {
      case list -> list(tables.list(), terminal);
      case rows -> tables.rows(table).pageSize(PAGE_ROWS).forEach(it -> terminal.print(line(it)));
      case get -> {
        Row found = tables.find(table, wanted).orElse(null);
        if (found == null) {
          terminal.printError("table '" + table + "' has no row with this key");
          return ExitCode.FAILED;
        }
        print(found, terminal);
      }
      case put -> print(tables.put(table, wanted, cells(), ttl), terminal);
      case delete -> tables.delete(table, wanted);
      case load -> load(tables, table, terminal);
      case clear -> tables.clear(table);
    }
    return ExitCode.OK;
  }

  /** Returns a row in the form that {@code load} reads. */
  private static String line(Row row) {
    Map<String, @Nullable Object> cells = new LinkedHashMap<>(row.cells());
    row.expiresAt().ifPresent(time -> cells.put(LiveRow.EXPIRY_FIELD, time.toString()));
    return Json.write(cells);
  }

  private void checkArguments() throws CliException {
    boolean oneRow = verb == Verb.get || verb == Verb.put || verb == Verb.delete;
    require("the name of a table", name != null, verb != Verb.list);
    require("a key", !key.isEmpty(), oneRow);
    require("--file", file != null, verb == Verb.load);
  }

  private void require(String what, boolean given, boolean needed) throws CliException {
    if (needed && !given) {
      throw CliException.usage("'table %s' needs %s".formatted(verb, what));
    }
  }

  private Object cells() throws CliException {
    try {
      Map<String, ?> cells = row == null ? Map.of() : Json.parseObject(row);
      if (cells.containsKey(LiveRow.EXPIRY_FIELD)) {
        throw CliException.usage(
            "only 'table load' reads %s as an expiry; remove it from --row, and give --ttl"
                .formatted(LiveRow.EXPIRY_FIELD));
      }
      return cells;
    } catch (IllegalArgumentException invalid) {
      throw CliException.usage("--row must be a JSON object: " + invalid.getMessage());
    }
  }

  private void print(Row found, Terminal terminal) {
    String until = found.expiresAt().map(Instant::toString).map(" until "::concat).orElse("");
    terminal.print(output.json() ? Json.write(found.json()) : Json.write(found.cells()) + until);
  }

  private void list(List<LiveTable> all, Terminal terminal) {
    if (output.json()) {
      all.forEach(it -> terminal.print(Json.write(it.json())));
      return;
    }
    Table table = new Table("TABLE", "KEY", "ROWS", "BYTES");
    for (LiveTable it : all) {
      String columns = it.isDeclared() ? String.join(", ", it.key()) : "(not declared)";
      String by = it.by().map(" by "::concat).orElse("");
      table.row(it.name(), columns + by, Long.toString(it.rows()), Long.toString(it.bytes()));
    }
    table.print(terminal);
  }

  private void load(Tables tables, String table, Terminal terminal)
      throws CliException, IOException {
    List<String> rows =
        RowFile.forLoad(
            declaration(declared(tables, table)),
            Path.of(String.valueOf(file)),
            terminal::printError);
    if (rows.isEmpty()) {
      throw CliException.usage(
          "%s has no rows; to delete all rows, use 'distric table clear %s'"
              .formatted(file, table));
    }
    Tables.Load load = tables.load(table, ttl);
    int sent = 0;
    for (String each : rows) {
      load.addJson(each);
      if (++sent % PROGRESS_ROWS == 0) {
        terminal.printError("sent %d of %d rows".formatted(sent, rows.size()));
      }
    }
    long count = load.finish();
    terminal.print(
        output.json()
            ? Json.write(Map.of("rows", count))
            : "table '%s' has %d row%s".formatted(table, count, count == 1 ? "" : "s"));
  }

  /** A node lists a table with the members of its declaration in JSON. */
  private static io.distric.dsl.ast.Table declaration(LiveTable listed) throws IOException {
    Map<String, @Nullable Object> members = new LinkedHashMap<>(listed.json());
    members.keySet().retainAll(Set.of("name", "key", "by", "columns"));
    members.put("live", true);
    String text = Json.write(Map.of("tables", List.of(members)));
    ReadResult read = new SourceReader().read(new SourceText("table.json", text, Map.of()));
    if (read.hasErrors()) {
      throw new IOException(
          "this release cannot read the declaration of table '%s'; use the release of the node"
              .formatted(listed.name()));
    }
    return read.model().tables().getFirst();
  }

  private static LiveTable declared(Tables tables, String table) throws CliException {
    List<LiveTable> declared = tables.list().stream().filter(LiveTable::isDeclared).toList();
    List<String> names = declared.stream().map(LiveTable::name).toList();
    if (!names.contains(table)) {
      throw CliException.usage(
          "the catalog has no live table '%s'; %s"
              .formatted(
                  table,
                  names.isEmpty()
                      ? "declare one as in: table blocked key card live"
                      : Suggestion.hint(table, names)));
    }
    return declared.get(names.indexOf(table));
  }
}
