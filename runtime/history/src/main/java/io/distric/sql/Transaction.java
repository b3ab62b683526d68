package io.distric.sql;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the text of one attempt, and commits only when its result is accepted. Confined to the
 * thread of the attempt.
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
  private final String sql;
  private final SqlText text;
  private final TaskContext context;

  /** Whether changes can be stored although a statement fails. */
  private boolean commitsInParts;

  /** Whether the changes are stored before the rows are read. */
  private boolean commitsItself;

  Transaction(String database, Connection connection, String sql, TaskContext context) {
    this.database = database;
    this.connection = connection;
    this.sql = sql;
    this.text = SqlText.of(sql);
    this.context = context;
    this.commitsInParts = text.continuesAfterCommit();
    this.commitsItself = text.commits();
  }

  /** Runs the text. Call {@link #end} afterwards. */
  TaskOutcome run() {
    try {
      Map<String, Object> result = execute();
      if (Thread.currentThread().isInterrupted()) {
        throw Execution.interrupted();
      }
      connection.commit();
      return TaskOutcome.completed(result);
    } catch (SQLException e) {
      return failure(e);
    } catch (UnusableResultException e) {
      return failure(e);
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
  }

  /** Rolls back uncommitted changes. Returns whether other tasks can use the connection. */
  boolean end() {
    try {
      connection.rollback();
      return !text.mayChangeSession();
    } catch (SQLException broken) {
      return false;
    }
  }

  private Map<String, Object> execute() throws SQLException, UnusableResultException {
    try {
      return executeOnce();
    } catch (SQLException e) {
      boolean procedure = COMMIT_IN_PROCEDURE.equals(e.getSQLState());
      if (commitsItself || !(procedure || NOT_IN_TRANSACTION.equals(e.getSQLState()))) {
        throw e;
      }
      // Nothing is stored yet, so the text can run again without a transaction around it.
      connection.rollback();
      commitsInParts = procedure;
      commitsItself = true;
    }
    connection.setAutoCommit(true);
    try {
      return executeOnce();
    } finally {
      if (!connection.isClosed()) {
        connection.setAutoCommit(false);
      }
    }
  }

  private Map<String, Object> executeOnce() throws SQLException, UnusableResultException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      // With one row more, Rows notices that there are too many.
      statement.setMaxRows(Rows.MAX + 1);
      Object values = context.input().get("values");
      if (values instanceof List<?> list) {
        for (int i = 0; i < list.size(); i++) {
          set(statement, i + 1, list.get(i));
        }
      } else if (values != null) {
        throw new IllegalArgumentException(
            "'values' must be a list, with a value for each ? in 'sql'");
      }
      return result(statement, Execution.run(statement, context.deadline()));
    }
  }

  /** Returns the rows of the first statement that has some, and the count of the first change. */
  private Map<String, Object> result(PreparedStatement statement, boolean firstHasRows)
      throws SQLException, UnusableResultException {
    List<?> rows = null;
    Long changed = null;
    boolean hasRows = firstHasRows;
    for (int i = 0; hasRows || statement.getLargeUpdateCount() >= 0; i++) {
      long count;
      if (hasRows) {
        // Also for rows that are not returned: a query over the limit has not run to its end.
        List<?> read = read(statement);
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
    return Map.of(
        "rows", Objects.requireNonNullElse(rows, List.of()),
        "changed", Objects.requireNonNullElse(changed, 0L));
  }

  private List<?> read(PreparedStatement statement) throws UnusableResultException {
    try (ResultSet rows = statement.getResultSet()) {
      return Rows.read(rows, context.resultBytesMax());
    } catch (SQLException e) {
      throw UnusableResultException.of(
          "the rows cannot be read: " + e.getMessage() + "; cast the column to text");
    }
  }

  private static void set(PreparedStatement statement, int index, @Nullable Object value)
      throws SQLException {
    switch (value) {
      case null -> statement.setNull(index, Types.NULL);
      case String text -> statement.setString(index, text);
      case Boolean truth -> statement.setBoolean(index, truth);
      case BigDecimal number when isLong(number) ->
          statement.setLong(index, number.longValueExact());
      case BigDecimal number -> statement.setBigDecimal(index, number);
      default ->
          throw new IllegalArgumentException(
              "'values' can contain texts, numbers, booleans and null, but value %d is %s"
                  .formatted(index, value));
    }
  }

  /** Whether a number can be sent as an integer, so that the database uses indexes of integers. */
  private static boolean isLong(BigDecimal number) {
    return number.scale() <= 0 && number.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0;
  }

  private TaskOutcome failure(UnusableResultException cause) {
    String message = String.valueOf(cause.getMessage());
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
    String message = "database '%s': %s".formatted(database, cause.getMessage());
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
