package io.distric.sql;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one attempt, and commits only when their result is accepted. Confined to
 * the thread of the attempt.
 */
final class Transaction {

  /** SQLSTATE of a statement that is not allowed in a transaction, such as {@code vacuum}. */
  private static final String NOT_IN_TRANSACTION = "25001";

  /** SQLSTATE of a procedure that commits while its caller has a transaction. */
  private static final String COMMIT_IN_PROCEDURE = "2D000";

  /** SQLSTATE with which PostgreSQL reports a cancelled statement. */
  private static final String CANCELLED = "57014";

  private static final String EFFECT_UNKNOWN = "effect_unknown";

  private final String database;
  private final Connection connection;
  private final List<SqlStatement> statements;
  private final TaskContext context;

  /** Whether changes can be stored although a statement fails. */
  private boolean commitsInParts;

  /** Whether the changes are stored before the rows are read. */
  private boolean commitsItself;

  /** Begins error messages: names the statement of a list that is running. */
  private String place = "";

  /** Size of the rows of all statements. */
  private long rowBytes;

  Transaction(
      String database, Connection connection, List<SqlStatement> statements, TaskContext context) {
    this.database = database;
    this.connection = connection;
    this.statements = List.copyOf(statements);
    this.context = context;
    this.commitsInParts = statements.stream().anyMatch(it -> it.text().continuesAfterCommit());
    this.commitsItself = statements.stream().anyMatch(it -> it.text().commits());
  }

  /** Runs the only text, which can also be one that needs no transaction. Call {@link #end}. */
  TaskOutcome runText() {
    try {
      return commit(execute(statements.getFirst()));
    } catch (SQLException e) {
      return failure(e);
    } catch (UnusableResultException e) {
      return failure(e);
    }
  }

  /** Runs all statements, or none. Call {@link #end} afterwards. */
  TaskOutcome runAll() {
    List<Map<String, Object>> results = new ArrayList<>();
    try {
      for (SqlStatement statement : statements) {
        place = "statements[" + results.size() + "]: ";
        Map<String, Object> result = executeOnce(statement);
        BigDecimal expected = statement.changed();
        if (expected != null
            && result.get("changed") instanceof Long changed
            && expected.compareTo(BigDecimal.valueOf(changed)) != 0) {
          return TaskOutcome.rejected(
              "sql_changed",
              "%sit changed %d rows instead of %s, so the transaction was rolled back"
                  .formatted(place, changed, expected));
        }
        results.add(result);
      }
      place = "";
      return commit(Map.of("results", results));
    } catch (SQLException e) {
      return failure(e);
    } catch (UnusableResultException e) {
      return failure(e);
    }
  }

  private TaskOutcome commit(Map<String, Object> result) throws SQLException {
    if (Thread.currentThread().isInterrupted()) {
      throw Execution.interrupted();
    }
    connection.commit();
    return TaskOutcome.completed(result);
  }

  /** Rolls back uncommitted changes. Returns false if the connection is broken. */
  boolean end() {
    try {
      connection.rollback();
      return true;
    } catch (SQLException broken) {
      return false;
    }
  }

  private Map<String, Object> execute(SqlStatement only)
      throws SQLException, UnusableResultException {
    try {
      return executeOnce(only);
    } catch (SQLException e) {
      boolean procedure = COMMIT_IN_PROCEDURE.equals(e.getSQLState());
      if (commitsItself || !(procedure || NOT_IN_TRANSACTION.equals(e.getSQLState()))) {
        throw e;
      }
      // Only a transaction keeps a statement from writing.
      if (connection.isReadOnly()) {
        throw e;
      }
      // Nothing is stored yet, so the text can run again without a transaction around it.
      connection.rollback();
      commitsInParts = procedure;
      commitsItself = true;
    }
    connection.setAutoCommit(true);
    try {
      return executeOnce(only);
    } finally {
      if (!connection.isClosed()) {
        connection.setAutoCommit(false);
      }
    }
  }

  private Map<String, Object> executeOnce(SqlStatement next)
      throws SQLException, UnusableResultException {
    try (PreparedStatement statement = connection.prepareStatement(next.sql())) {
      // With one row more, Rows notices that there are too many.
      statement.setMaxRows(Rows.MAX + 1);
      return result(
          statement, next.text(), Execution.run(statement, next.values(), context.deadline()));
    }
  }

  /** Returns the rows of the first statement that has some, and the count of the first change. */
  private Map<String, Object> result(
      PreparedStatement statement, SqlText text, boolean firstHasRows)
      throws SQLException, UnusableResultException {
    List<Map<String, @Nullable Object>> rows = null;
    Long changed = null;
    boolean hasRows = firstHasRows;
    for (int i = 0; hasRows || statement.getLargeUpdateCount() >= 0; i++) {
      long count;
      if (hasRows) {
        // Also for rows that are not returned: a query over the limit has not run to its end.
        List<Map<String, @Nullable Object>> read = read(statement);
        rows = rows == null ? read : rows;
        count = text.changesRows(i) ? read.size() : 0;
      } else {
        count = statement.getLargeUpdateCount();
      }
      if (changed == null && (count > 0 || text.changesRows(i))) {
        changed = count;
      }
      hasRows = statement.getMoreResults();
    }
    rowBytes += rows == null ? 0 : Rows.bytesMin(rows);
    if (rowBytes > context.resultBytesMax()) {
      throw UnusableResultException.tooLarge(context.resultBytesMax());
    }
    return Map.of(
        "rows", Objects.requireNonNullElse(rows, List.of()),
        "changed", Objects.requireNonNullElse(changed, 0L));
  }

  private List<Map<String, @Nullable Object>> read(PreparedStatement statement)
      throws UnusableResultException {
    try (ResultSet rows = statement.getResultSet()) {
      return Rows.read(rows, context.resultBytesMax());
    } catch (SQLException e) {
      throw UnusableResultException.of(
          "the rows cannot be read: " + e.getMessage() + "; cast the column to text");
    }
  }

  private TaskOutcome failure(UnusableResultException cause) {
    String message = place + cause.getMessage();
    if (cause.isTooLarge()) {
      return TaskOutcome.rejected("result_too_large", message);
    }
    return commitsItself
        ? TaskOutcome.rejected(EFFECT_UNKNOWN, "the changes are committed, but " + message)
        : TaskOutcome.rejected("bad_input", message);
  }

  private TaskOutcome failure(SQLException cause) {
    if (Databases.exceedsBuffer(cause)) {
      return failure(UnusableResultException.tooLarge(context.resultBytesMax()));
    }
    String state = cause.getSQLState() == null ? "" : cause.getSQLState();
    String message = "%sdatabase '%s': %s".formatted(place, database, cause.getMessage());
    if (cause instanceof SQLTimeoutException || state.equals(CANCELLED)) {
      return TaskOutcome.failed("timeout", message);
    }
    if (state.startsWith("08")) {
      return TaskOutcome.failed("connection_lost", message);
    }
    if (commitsInParts) {
      return TaskOutcome.rejected(
          EFFECT_UNKNOWN,
          "%s (sql_%s); the changes before an earlier commit may be stored"
              .formatted(message, state));
    }
    // Conflicts between transactions, too little memory or connections, and a server that stops.
    boolean temporary = state.startsWith("40") || state.startsWith("53") || state.startsWith("57");
    return new TaskOutcome.Failed("sql_" + state, message, temporary);
  }
}
