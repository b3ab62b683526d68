package io.distric.sql;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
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

  /** SQLSTATE of a statement about which the database does not know whether it has completed. */
  private static final String COMPLETION_UNKNOWN = "40003";

  /** SQLSTATEs of a failing server or driver. They do not say how a commit has ended. */
  private static final Pattern NO_ANSWER = Pattern.compile("|(53|57|58|70|HY|XX)...");

  private static final String EFFECT_UNKNOWN = "effect_unknown";
  private static final String SAVEPOINT = "savepoint distric_task";

  private final String database;

  /** Whether it is PostgreSQL, in which no statement commits unasked, and all can be undone. */
  private final boolean isAtomic;

  private final Connection connection;
  private final List<SqlStatement> statements;
  private final TaskContext context;
  private final Instant stopTime;

  /** Whether changes can be stored although a statement fails. */
  private boolean commitsInParts;

  /** Whether a commit can have begun. */
  private boolean commits;

  /** Begins error messages: names the statement of a list that is running. */
  private String place = "";

  /** Size of the rows of all statements. */
  private long rowBytes;

  Transaction(
      String database,
      boolean isAtomic,
      Connection connection,
      List<SqlStatement> statements,
      TaskContext context) {
    this.database = database;
    this.isAtomic = isAtomic;
    this.connection = connection;
    this.statements = List.copyOf(statements);
    this.context = context;
    this.stopTime = Execution.stopTime(context.deadline());
    this.commitsInParts = statements.stream().anyMatch(it -> it.text().continuesAfterCommit());
    this.commits =
        statements.stream().anyMatch(it -> it.text().commits() || it.text().leavesTransaction());
  }

  /** Runs the only text, which can also be one that needs no transaction. Call {@link #end}. */
  TaskOutcome runText() {
    markStart();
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
    markStart();
    List<Map<String, Object>> results = new ArrayList<>();
    try {
      for (SqlStatement statement : statements) {
        place = "statements[" + results.size() + "]: ";
        Map<String, Object> result = executeOnce(statement);
        BigDecimal expected = statement.changed();
        if (expected != null
            && result.get("changed") instanceof Long changed
            && expected.compareTo(BigDecimal.valueOf(changed)) != 0) {
          String message = "%sit changed %d rows instead of %s".formatted(place, changed, expected);
          return rollsBack()
              ? TaskOutcome.rejected(
                  "sql_changed", message + ", so the transaction was rolled back")
              : inDoubt(message);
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

  /** A commit removes the savepoint, which {@link #rollsBack} notices. */
  private void markStart() {
    commitsInParts |= !isAtomic && !runs(SAVEPOINT);
  }

  /**
   * Returns whether the statements leave no changes, unless the last of them is a commit. MariaDB
   * commits before statements such as {@code truncate}, and warns of tables without transactions.
   */
  private boolean rollsBack() {
    return !commitsInParts && (isAtomic || runs("rollback to " + SAVEPOINT));
  }

  /** Returns whether a statement has run without an error or a warning. */
  private boolean runs(String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getWarnings() == null;
    } catch (SQLException refused) {
      return false;
    }
  }

  private TaskOutcome commit(Map<String, Object> result) throws SQLException {
    if (Thread.currentThread().isInterrupted()) {
      throw Execution.interrupted();
    }
    commits = true;
    // Nothing cancels a commit: PostgreSQL would store it without waiting for its standby.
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
      if (commits || !isAtomic || !(procedure || NOT_IN_TRANSACTION.equals(e.getSQLState()))) {
        throw e;
      }
      // Only a transaction keeps a statement from writing.
      if (connection.isReadOnly()) {
        throw e;
      }
      // Nothing is stored yet, so the text can run again without a transaction around it.
      connection.rollback();
      commitsInParts = procedure;
      commits = true;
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
      return result(statement, next.text(), Execution.run(statement, next.values(), stopTime));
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
    return !commits && rollsBack()
        ? TaskOutcome.rejected(cause.isTooLarge() ? "result_too_large" : "bad_input", message)
        : inDoubt(message);
  }

  private TaskOutcome failure(SQLException cause) {
    if (Databases.exceedsBuffer(cause)) {
      return failure(UnusableResultException.tooLarge(context.resultBytesMax()));
    }
    String state = cause.getSQLState() == null ? "" : cause.getSQLState();
    String message = "%sdatabase '%s': %s".formatted(place, database, cause.getMessage());
    boolean isWhole = rollsBack();
    boolean stopped = cause instanceof SQLTimeoutException || state.equals(CANCELLED);
    if (stopped || state.startsWith("08")) {
      String code = stopped ? "timeout" : "connection_lost";
      // The worker shows the code without this prefix, which tells the engine of the rollback.
      return TaskOutcome.failed(isWhole && !commits ? "sql_" + code : code, message);
    }
    if (!isWhole
        || state.equals(COMPLETION_UNKNOWN)
        || (commits && NO_ANSWER.matcher(state).matches())) {
      return inDoubt("%s (sql_%s)".formatted(message, state));
    }
    // Conflicts between transactions, too little memory or connections, and a server that stops.
    boolean temporary = state.startsWith("40") || state.startsWith("53") || state.startsWith("57");
    return new TaskOutcome.Failed("sql_" + state, message, temporary);
  }

  private static TaskOutcome inDoubt(String message) {
    return TaskOutcome.rejected(
        EFFECT_UNKNOWN, message + "; the database may have stored changes, so check its rows");
  }
}
