package io.distric.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Executes a statement so that an interrupt or a deadline stops it. Drivers ignore interrupts, so
 * the statement runs on another thread while that of the task waits.
 */
final class Execution {

  /** A driver drops a request to cancel if it has not sent the statement yet. */
  private static final int CANCELS_MAX = 20;

  private static final long CANCEL_INTERVAL_MILLIS = 100;

  private static final Duration REPORT_TIME_MAX = Duration.ofSeconds(2);

  private Execution() {}

  /** Returns a time shortly before the deadline, so that the report of a rollback is in time. */
  static Instant stopTime(Instant deadline) {
    Duration tenth = Duration.between(Instant.now(), deadline).dividedBy(10);
    return deadline.minus(tenth.compareTo(REPORT_TIME_MAX) < 0 ? tenth : REPORT_TIME_MAX);
  }

  /**
   * Executes a statement with values.
   *
   * @return whether its first result consists of rows
   * @throws SQLTimeoutException after an interrupt, or at the deadline
   */
  static boolean run(PreparedStatement statement, List<?> values, Instant deadline)
      throws SQLException {
    Connection connection = statement.getConnection();
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    Thread.ofVirtual().name("sql statement").start(() -> execute(statement, values, done));
    try {
      return done.get(Duration.between(Instant.now(), deadline).toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw new IllegalStateException("the driver of the database failed", e.getCause());
    } catch (TimeoutException e) {
      cancel(statement, connection, done);
      throw new SQLTimeoutException("the statement was stopped at the time limit of the task", e);
    } catch (InterruptedException e) {
      cancel(statement, connection, done);
      Thread.currentThread().interrupt();
      throw interrupted();
    }
  }

  static SQLTimeoutException interrupted() {
    return new SQLTimeoutException(
        "the statement was stopped, because the task was cancelled or reached its time limit");
  }

  private static void execute(
      PreparedStatement statement, List<?> values, CompletableFuture<Boolean> done) {
    try {
      SqlValues.set(statement, values);
      done.complete(statement.execute());
    } catch (SQLException | RuntimeException | Error e) {
      done.completeExceptionally(e);
    }
  }

  /** Asks the database to stop the statement. Closes the connection if that has no effect. */
  private static void cancel(
      PreparedStatement statement, Connection connection, CompletableFuture<Boolean> done)
      throws SQLException {
    try {
      for (int i = 0; i < CANCELS_MAX && !done.isDone(); i++) {
        statement.cancel();
        // The method join ignores interrupts, which the worker repeats.
        done.exceptionally(_ -> false)
            .completeOnTimeout(false, CANCEL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
            .join();
      }
    } finally {
      if (!done.isDone()) {
        connection.abort(Runnable::run);
      }
    }
  }
}
