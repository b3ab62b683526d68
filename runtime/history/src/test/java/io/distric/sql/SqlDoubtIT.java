package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import io.distric.storage.postgresql.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the reports of a node with the rows in PostgreSQL and MariaDB. */
@Tag("all")
final class SqlDoubtIT {

  private static final String RULES =
      """
      message Job match type == "job" { job: string }

      rule to_book { on Job when job == "book"  run book }
      workflow book { steps {
        task add: sql.query { database: "pg", sql: "insert into bookings values (1)" }
          with { timeout: 4s }
          undo { task remove: sql.query { database: "pg", sql: "delete from bookings" } }
      } }

      rule to_slow { on Job when job == "slow"  run slow }
      workflow slow { steps {
        task first: core.noop undo { task back: core.noop }
        task add: sql.query { database: "pg", sql: "select pg_sleep(60)" } with { timeout: 10s }
      } }

      rule to_reset { on Job when job == "reset"  run reset }
      workflow reset { steps {
        task tables: sql.transaction { database: "maria", statements: [
          { sql: "create or replace table accounts (cents int) select 1000 as cents" },
          { sql: "create or replace table notes (n int) engine = MyISAM" },
          { sql: "create or replace table ids (n int primary key) select 1 as n" }
        ] }
      } }

      rule to_balance { on Job when job == "balance"  run balance }
      workflow balance {
        steps { task read: sql.query { database: "maria", sql: "select cents from accounts" } }
        output { cents: read.result.rows[0].cents }
      }
      """
          + debit("changed", "select 1")
          + debit("duplicate", "insert into ids values (1)")
          + debit("truncate", "truncate table ids")
          + debit("drop", "drop table missing")
          + debit("myisam", "insert into notes values (1)");

  @TempDir private static Path dir;
  private static PostgresServer postgres;
  private static MariaServer maria;
  private static ShippedNode node;

  /** May download the servers. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void start() throws Exception {
    postgres = PostgresServer.start("fsync=off");
    postgres.execute("create table refs (n int primary key); insert into refs values (1)");
    postgres.execute("create table bookings (n int references refs initially deferred)");
    maria = new MariaServer(dir.resolve("maria"));
    Path plugins = ShippedPackage.named("sql").copyTo(dir.resolve("plugins")).folder();
    Files.copy(maria.driver(), plugins.resolve("sql/driver.jar"));
    Files.writeString(
        plugins.resolve("databases.properties"),
        "pg.url = jdbc:%s\npg.user = distric\npg.password = %s\nmaria.url = %s\n"
            .formatted(
                postgres.url().replace("distric@", ""), PostgresServer.PASSWORD, maria.url()));
    node = new ShippedNode(dir, RULES, Map.of("execute.pluginsDir", plugins.toString()));
    run("reset");
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    maria.close();
    postgres.close();
  }

  @Test
  void shouldNotUndoWhileTheCommitWaits() throws Exception {
    // given: the commit needs this row for its deferred constraint
    try (Connection other = postgres.jdbc();
        Statement lock = other.createStatement()) {
      lock.execute("begin; select from refs for update");

      // when
      String answer = run("book");

      // then
      assertTrue(answer.contains("\"compensation_failed\""), answer);
      assertTrue(answer.contains("may still commit the changes of task 'add'"), answer);
    }
  }

  @Test
  void shouldCompensateAfterAStatementThatWasRolledBackAtItsTimeLimit() throws Exception {
    // when
    String answer = run("slow");

    // then
    assertTrue(answer.contains("\"compensated\"") && answer.contains("\"timeout\""), answer);
  }

  @ParameterizedTest
  @CsvSource({
    "changed, sql_changed, 1000",
    "duplicate, sql_23000, 1000",
    "truncate, effect_unknown, 500",
    "drop, effect_unknown, 500",
    "myisam, effect_unknown, 1000"
  })
  void shouldReportARollbackOnlyIfMariaDbHasKeptNothing(String job, String code, int cents)
      throws Exception {
    // given
    run("reset");

    // when
    String answer = run("debit_" + job);

    // then
    assertTrue(answer.contains("\"code\":\"" + code + "\""), answer);
    assertEquals(cents + "", run("balance").replaceAll("(?s).*\"cents\":(\\d+).*", "$1"));
  }

  /** Returns a transaction that runs a statement between a debit and a credit that finds no row. */
  private static String debit(String name, String sql) {
    return """
    rule to_%1$s { on Job when job == "debit_%1$s"  run debit_%1$s }
    workflow debit_%1$s { steps {
      task move: sql.transaction { database: "maria", statements: [
        { sql: "set transaction isolation level serializable" },
        { sql: "update accounts set cents = cents - 500" },
        { sql: "%2$s" },
        { sql: "update accounts set cents = cents + 500 where false", changed: 1 }
      ] }
    } }
    """
        .formatted(name, sql);
  }

  private static String run(String job) throws Exception {
    return node.send(JsonObject.of("type", "job", "job", job).encode());
  }
}
