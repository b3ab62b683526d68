package io.distric.sql;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code sql.transaction { database, statements }}: runs all statements, or none. The result is
 * {@code { results: [{ rows, changed }] }}.
 */
public final class SqlTransactionTask implements TaskPlugin {

  private final SqlTask query;

  /**
   * Uses the databases of {@link SqlTask}.
   *
   * @throws IOException if their file is missing or wrong
   */
  public SqlTransactionTask() throws IOException {
    this(new SqlTask());
  }

  SqlTransactionTask(SqlTask query) {
    this.query = query;
  }

  @Override
  public String name() {
    return "sql.transaction";
  }

  @Override
  public List<String> validate(Map<String, Object> constants) {
    List<String> faults = new ArrayList<>(query.validate(constants));
    try {
      var _ = SqlStatement.all(constants.getOrDefault("statements", List.of()));
    } catch (IllegalArgumentException e) {
      faults.add(String.valueOf(e.getMessage()));
    }
    return faults;
  }

  @Override
  public TaskOutcome execute(TaskContext context) {
    if (!(context.input().get("database") instanceof String name)) {
      return TaskOutcome.rejected(
          "bad_input", "sql.transaction needs the parameter 'database' as a text");
    }
    List<SqlStatement> statements;
    try {
      statements = SqlStatement.all(context.input().get("statements"));
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
    return query.run(name, statements, context, Transaction::runAll);
  }
}
