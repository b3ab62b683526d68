package io.distric.sql;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@code sql.query { database, sql, values }}: runs SQL in one transaction. The result is {@code {
 * rows, changed }}.
 */
public final class SqlTask implements TaskPlugin {

  private static final String FILE = "databases.properties";
  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);

  private static @Nullable Databases shared;

  private final Databases databases;

  /**
   * Reads the file {@code databases.properties} next to the jar of this class.
   *
   * @throws IOException if the file is missing or wrong
   */
  public SqlTask() throws IOException {
    this(sharedDatabases());
  }

  SqlTask(Databases databases) {
    this.databases = databases;
  }

  /** Returns the databases of both task types, so that they share their connections. */
  private static synchronized Databases sharedDatabases() throws IOException {
    Databases known = shared;
    if (known == null) {
      known = new Databases(folder().resolve(FILE), CONNECT_MAX);
      shared = known;
    }
    return known;
  }

  private static Path folder() throws IOException {
    try {
      URI jar = SqlTask.class.getProtectionDomain().getCodeSource().getLocation().toURI();
      return Path.of(jar).toAbsolutePath().resolveSibling("");
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  @Override
  public String name() {
    return "sql.query";
  }

  @Override
  public List<String> validate(Map<String, Object> constants) {
    return constants.get("database") instanceof String name && !databases.names().contains(name)
        ? List.of(databases.unknownMessage(name))
        : List.of();
  }

  @Override
  public TaskOutcome execute(TaskContext context) {
    if (!(context.input().get("database") instanceof String name)
        || !(context.input().get("sql") instanceof String sql)) {
      return TaskOutcome.rejected(
          "bad_input", "sql.query needs the parameters 'database' and 'sql', both as texts");
    }
    SqlStatement statement;
    try {
      statement = SqlStatement.of(sql, context.input().get("values"));
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
    return run(name, List.of(statement), context, Transaction::runText);
  }

  /** Runs statements on a connection to a database. */
  TaskOutcome run(
      String name,
      List<SqlStatement> statements,
      TaskContext context,
      Function<Transaction, TaskOutcome> work) {
    if (!databases.names().contains(name)) {
      return TaskOutcome.rejected("bad_input", databases.unknownMessage(name));
    }
    boolean readOnly = databases.isReadOnly(name);
    if (readOnly && statements.stream().anyMatch(it -> it.text().leavesTransaction())) {
      return TaskOutcome.rejected(
          "bad_input",
          "database '%s' has readOnly, so no statement may follow a commit or rollback; remove it"
              .formatted(name));
    }
    Connection connection;
    try {
      connection = databases.connect(name, context.resultBytesMax());
    } catch (SQLException e) {
      return TaskOutcome.failed("connect_failed", "database '%s': %s".formatted(name, reason(e)));
    }
    boolean reusable = false;
    try {
      if (readOnly && !reportsReadOnly(connection)) {
        return TaskOutcome.rejected(
            "bad_input",
            ("the driver of database '%s' ignores readOnly; remove this setting, and use an"
                    + " account that may only read")
                .formatted(name));
      }
      Transaction transaction =
          new Transaction(name, databases.isPostgres(name), connection, statements, context);
      TaskOutcome outcome = work.apply(transaction);
      // Closing takes a moment, so a session that is not reused also needs the reset for its locks.
      reusable =
          transaction.end()
              && databases.reset(name, connection)
              && statements.stream().noneMatch(it -> it.text().mayChangeSession());
      return outcome;
    } finally {
      databases.release(name, connection, reusable);
    }
  }

  private static boolean reportsReadOnly(Connection connection) {
    try {
      return connection.isReadOnly();
    } catch (SQLException unsupported) {
      return false;
    }
  }

  /** Returns why no connection was possible. The pool adds this as the cause of its time-out. */
  private static String reason(SQLException noConnection) {
    Throwable cause = noConnection.getCause();
    return String.valueOf((cause == null ? noConnection : cause).getMessage());
  }
}
