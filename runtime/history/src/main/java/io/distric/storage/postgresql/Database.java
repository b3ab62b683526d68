package io.distric.storage.postgresql;

import io.distric.config.Scope;
import io.distric.packages.PackageFaults;
import io.distric.storage.HistoryTables;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs SQL statements with a time limit. The methods block and are thread-safe. */
final class Database implements AutoCloseable {

  private static final int CONNECTIONS_MAX = 5;

  /** Fewer, because a node can have many namespaces, and a server has few connections. */
  private static final int NAMESPACE_CONNECTIONS_MAX = 2;

  private static final int CONNECT_SECONDS = 5;

  /** The server ends a statement after this time. */
  private static final int STATEMENT_SECONDS = 20;

  /** A connection without an answer for this time is closed, because the server may be gone. */
  private static final int SILENCE_SECONDS = 25;

  /** Callers wait no longer, including the time until a connection is free. */
  private static final int ANSWER_SECONDS = 30;

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1))
          .exceptionHandler(PackageFaults::uncaught);
  private final Pool pool;
  private final String server;
  private final String prefix;

  Database(PgConnectOptions address, Scope scope) {
    prefix = HistoryTables.prefix(scope);
    server = "%s:%d".formatted(address.getHost(), address.getPort());
    PoolOptions limits =
        new PoolOptions()
            .setMaxSize(scope.isDefault() ? CONNECTIONS_MAX : NAMESPACE_CONNECTIONS_MAX)
            .setConnectionTimeout(CONNECT_SECONDS)
            .setConnectionTimeoutUnit(TimeUnit.SECONDS);
    NetClientOptions network =
        new NetClientOptions()
            .setConnectTimeout((int) TimeUnit.SECONDS.toMillis(CONNECT_SECONDS))
            .setIdleTimeout(SILENCE_SECONDS)
            .setIdleTimeoutUnit(TimeUnit.SECONDS);
    pool =
        PgBuilder.pool()
            .with(limits)
            .with(network)
            .connectingTo(address)
            .withConnectHandler(Database::configure)
            .using(vertx)
            .build();
  }

  /** Replaces the names of tables and indexes in a text by those of the namespace. */
  String named(String text) {
    return text.replace(HistoryTables.PREFIX, prefix);
  }

  /** Connection pools such as PgBouncer refuse these settings as part of the login. */
  private static void configure(SqlConnection connection) {
    String settings =
        "set statement_timeout = '%ds'; set client_min_messages = warning"
            .formatted(STATEMENT_SECONDS);
    // Closing the connection hands it to the pool.
    var _ = connection.query(settings).execute().eventually(connection::close);
  }

  /** Runs a statement that is prepared once for each connection. */
  RowSet<Row> run(String statement, Tuple parameters) throws IOException {
    return await(pool.preparedQuery(named(statement)).execute(parameters));
  }

  /** Runs a query, and converts each row when it arrives, so that only the results take memory. */
  <T> List<T> list(String statement, Tuple parameters, Function<Row, T> convert)
      throws IOException {
    return await(pool.preparedQuery(named(statement)).mapping(convert).execute(parameters)).stream()
        .toList();
  }

  /** Runs several statements without parameters in one transaction. */
  void runAll(String statements) throws IOException {
    await(pool.withConnection(connection -> connection.query(named(statements)).execute()));
  }

  private <T> T await(Future<T> answer) throws IOException {
    try {
      return answer.await(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException silent) {
      throw new IOException(
          "%s does not answer within %d s".formatted(server, ANSWER_SECONDS), silent);
    } catch (Exception failed) {
      // await() also throws the checked exceptions of the client.
      throw new IOException("%s: %s".formatted(server, failed.getMessage()), failed);
    }
  }

  @Override
  public void close() {
    var _ = pool.close();
    vertx.close().await();
  }
}
