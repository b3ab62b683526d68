package io.distric.verticle.facts;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.facts.RowCondition;
import io.distric.task.HideableTask;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.rows.RowParameters;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The tasks {@code table.get}, {@code table.put} and {@code table.delete}. They run on
 * coordinators. Thread-safe.
 */
final class TableTask implements HideableTask {

  private static final long RETRY_MILLIS = 250;

  private final String name;
  private final Tables tables;

  private TableTask(String name, Tables tables) {
    this.name = name;
    this.tables = tables;
  }

  static List<HideableTask> all(Tables tables) {
    return List.of(
        new TableTask(TaskDescriptions.TABLE_GET, tables),
        new TableTask(TaskDescriptions.TABLE_PUT, tables),
        new TableTask(TaskDescriptions.TABLE_DELETE, tables));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException, IOException {
    Value input = Json.trusted(PlainJson.write(context.input()));
    // The time limit of the task ends this loop with an interrupt.
    while (true) {
      try {
        if (!name.equals(TaskDescriptions.TABLE_GET) || tables.hasCurrentCatalog()) {
          return TaskOutcome.completed(run(new RowParameters(input)));
        }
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

  private Map<String, Object> run(RowParameters given) throws InterruptedException, IOException {
    if (name.equals(TaskDescriptions.TABLE_GET)) {
      return PlainJson.readObject(tables.lookUp(given.table(), given.key()));
    }
    if (name.equals(TaskDescriptions.TABLE_PUT)) {
      var _ = tables.put(given.table(), given.key(), given.cells(), given.ttl(), RowCondition.NONE);
    } else {
      var _ = tables.delete(given.table(), given.key(), RowCondition.NONE);
    }
    return Map.of();
  }
}
