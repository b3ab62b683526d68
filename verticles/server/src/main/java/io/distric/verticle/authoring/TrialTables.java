package io.distric.verticle.authoring;

import io.distric.command.Command;
import io.distric.dsl.ast.Table;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.testing.WorkflowTrials.Script;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.facts.FactsOutcome;
import io.distric.facts.LiveRow;
import io.distric.facts.LocalTables;
import io.distric.facts.TableCommand;
import io.distric.protocol.Assignment;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.rows.RowFormat;
import io.distric.verticle.rows.RowParameters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Runs the tasks for live tables in a test. */
final class TrialTables {

  /** A node runs tests in its own heap. */
  private static final long BYTES_MAX = 64 << 20;

  private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);

  private final Script script;
  private final Map<String, RowFormat> formats = new TreeMap<>();

  /** Null until the first task, because most tests only read their rows. */
  private @Nullable LocalTables tables;

  TrialTables(List<Table> live, Script script) {
    this.script = script;
    live.forEach(it -> formats.put(it.name(), new RowFormat(it)));
  }

  /** Reads or changes a row, and returns the report of the task. */
  Command run(Assignment task, long now) throws UntestableException {
    LocalTables all = tables(now);
    try {
      RowParameters given = new RowParameters(Json.trusted(task.input()));
      if (task.type().equals(TaskDescriptions.TABLE_GET)) {
        byte[] result = format(given.table()).lookUp(all.tables().at(now), given.key());
        return new Command.CompleteTask(task.task(), task.attempt(), result);
      }
      TableCommand.RowChange change = change(task, given, now);
      FactsOutcome outcome = all.change(change, now);
      if (outcome instanceof FactsOutcome.Overlap overlap) {
        throw RowFormat.refusal(change.table(), overlap);
      }
      if (outcome instanceof FactsOutcome.TablesFull) {
        throw new UntestableException(
            "the live tables of a test can use at most %d bytes; add mock %s => {}"
                .formatted(BYTES_MAX, task.type()));
      }
    } catch (RefusedException refused) {
      String why = refused.problem().detail();
      return new Command.FailTask(task.task(), task.attempt(), "bad_input", why, false);
    }
    script.setRows(all.tables()::at);
    return new Command.CompleteTask(task.task(), task.attempt(), NOTHING);
  }

  private RowFormat format(String table) {
    RowFormat format = formats.get(table);
    if (format == null) {
      String hint =
          formats.isEmpty()
              ? "declare one as in: table blocked key card live"
              : Suggestion.hint(table, formats.keySet());
      throw RefusedException.badParameter(
          "there is no live table '" + table + "'; " + hint, "table");
    }
    return format;
  }

  private TableCommand.RowChange change(Assignment task, RowParameters given, long now) {
    String table = given.table();
    RowFormat format = format(table);
    return task.type().equals(TaskDescriptions.TABLE_PUT)
        ? new TableCommand.Put(
            table, format.row(given.key(), given.cells(), RowFormat.expiry(given.ttl(), now)))
        : new TableCommand.Delete(table, format.key(given.key()));
  }

  private LocalTables tables(long now) throws UntestableException {
    if (tables != null) {
      return tables;
    }
    LocalTables filled = new LocalTables(BYTES_MAX);
    for (RowFormat format : formats.values()) {
      String what = "a row of the clause 'rows " + format.table() + "'";
      for (Value row : script.rows(format.table())) {
        try {
          LiveRow stored = format.row(row, LiveRow.NEVER, what);
          var _ = filled.change(new TableCommand.Put(format.table(), stored), now);
        } catch (RefusedException refused) {
          throw new UntestableException(refused.problem().detail());
        }
      }
    }
    tables = filled;
    return filled;
  }
}
