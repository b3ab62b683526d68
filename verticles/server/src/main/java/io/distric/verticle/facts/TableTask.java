package io.distric.verticle.facts;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.facts.RowCondition;
import io.distric.task.HideableTask;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.verticle.refusal.RefusedException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The tasks {@code table.put} and {@code table.delete}. They run on coordinators. Thread-safe. */
final class TableTask implements HideableTask {

  private static final String PUT = "table.put";
  private static final long RETRY_MILLIS = 250;

  private final String name;
  private final Tables tables;

  private TableTask(String name, Tables tables) {
    this.name = name;
    this.tables = tables;
  }

  static List<HideableTask> all(Tables tables) {
    return List.of(new TableTask(PUT, tables), new TableTask("table.delete", tables));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    Value input = Json.trusted(PlainJson.write(context.input()));
    // The time limit of the task ends this loop with an interrupt.
    while (true) {
      try {
        change(input);
        return TaskOutcome.completed(Map.of());
      } catch (RefusedException refused) {
        Problem problem = refused.problem();
        if (problem.retryAfterSeconds() == 0 && !problem.outcomeUnknown()) {
          boolean full = problem.code().equals(ProblemCode.TABLES_FULL.code());
          return TaskOutcome.rejected(full ? "tables_full" : "bad_input", problem.detail());
        }
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  private void change(Value input) throws InterruptedException {
    if (!(Paths.field(input, "table") instanceof Value.Text(String table))) {
      throw RefusedException.badParameter("table must be the name of a live table", "table");
    }
    Value key = Paths.field(input, "key");
    if (name.equals(PUT)) {
      var _ = tables.put(table, key, cells(input), ttl(input), RowCondition.NONE);
    } else {
      var _ = tables.delete(table, key, RowCondition.NONE);
    }
  }

  private static Value.Fields cells(Value input) {
    return switch (Paths.field(input, "row")) {
      case Value.Fields cells -> cells;
      case Value.Missing _ -> new Value.Fields(new LinkedHashMap<>());
      default -> throw RefusedException.badParameter("row must be a map", "row");
    };
  }

  private static Optional<Duration> ttl(Value input) {
    return switch (Functions.durationOrSame(Paths.field(input, "ttl"))) {
      case Value.Length(Duration ttl) -> Optional.of(ttl);
      case Value.Missing _ -> Optional.empty();
      default -> throw RefusedException.badParameter("ttl must be a duration, such as 24h", "ttl");
    };
  }
}
