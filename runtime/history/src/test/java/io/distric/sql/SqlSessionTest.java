package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.storage.postgresql.PostgresServer;
import io.distric.task.api.TaskOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs one task after the other on a single connection to a real PostgreSQL server. */
@Tag("all")
final class SqlSessionTest {

  @TempDir private static Path dir;
  private static PostgresServer server;
  private static SqlTask task;

  /** May download the server. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void start() throws Exception {
    server = PostgresServer.start("fsync=off");
    String database =
        """
        NAME.url=jdbc:%s
        NAME.user=distric
        NAME.password=%s
        NAME.connections=1
        NAME.currentSchema=shop,public
        NAME.ApplicationName=workflows
        """
            .formatted(server.url().replace("distric@", ""), PostgresServer.PASSWORD);
    String text =
        database.replace("NAME", "shop")
            + (database.replace("NAME", "kept") + "kept.reset=\n")
            + (database.replace("NAME", "tokyo") + "tokyo.timeZone=Asia/Tokyo\n")
            + database.replace("NAME", "utc")
            + (database.replace("NAME", "line") + "line.readOnly=true\n")
            + database
                .replace("NAME", "url")
                .replaceFirst("\n", "?readOnly=true&readOnlyMode=always\n");
    Path file = Files.writeString(dir.resolve("databases.properties"), text);
    task = new SqlTask(new Databases(file, Duration.ofMinutes(1)));
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select set_config('app.tenant', 'a', false)  | select coalesce(current_setting('app.tenant', true), '')
          select set_config('search_path', 'b', false) | select current_setting('search_path')
          select set_config('timezone', 'Asia/Tokyo', false) | select current_setting('timezone')
          select set_config('role', 'pg_monitor', false) | select current_user::text
          select pg_advisory_lock(8)::text; select 1 / 0 | select count(*) from pg_locks where locktype = 'advisory'
          select 1 as a into temporary t               | select to_regclass('t') is null
          """)
  void shouldLeaveNothingInTheSession(String change, String question) {
    // given
    Object before = rows("shop", question);
    Object session = rows("shop", "select pg_backend_pid()");

    // when
    var _ = run("shop", change);

    // then
    assertEquals(before, rows("shop", question));
    assertEquals(session, rows("shop", "select pg_backend_pid()"));
  }

  @Test
  void shouldKeepTheSettingsOfTheOperatorAndRepeatAStatement() {
    // given
    String sql =
        "select current_setting('search_path') || current_setting('application_name') as a";

    // then: the driver prepares a statement on the server after its fifth run
    for (int run = 0; run < 10; run++) {
      assertEquals(List.of(Map.of("a", "shop,publicworkflows")), rows("shop", sql));
    }
  }

  @ParameterizedTest
  @CsvSource({"utc, 2026-01-16 02:00:00+00", "tokyo, 2026-01-16 11:00:00+09"})
  void shouldIgnoreTheTimeZoneOfTheWorker(String database, String time) {
    // given
    String sql = "select '2026-01-16T02:00:00Z'::timestamptz::text a";
    TimeZone zone = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("America/Los_Angeles"));
    try {
      // then: in a new session, and after its reset
      assertEquals(List.of(Map.of("a", time)), rows(database, sql));
      assertEquals(List.of(Map.of("a", time)), rows(database, sql));
    } finally {
      TimeZone.setDefault(zone);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "23505, sql_23505",
    "40001, sql_40001",
    "40003, effect_unknown",
    "58030, effect_unknown",
    "08006, connection_lost"
  })
  void shouldReportDoubtUnlessTheDatabaseRefusesTheCommit(String state, String code) {
    // given
    rows(
        "shop",
        """
        create table late_%1$s (n int);
        create function fail_%1$s() returns trigger language plpgsql
          as $$ begin raise sqlstate '%1$s'; end $$;
        create constraint trigger at_commit after insert on late_%1$s initially deferred
          for each row execute function fail_%1$s()
        """
            .formatted(state));

    // when
    TaskOutcome outcome = run("shop", "insert into late_%s values (1)".formatted(state));

    // then
    assertEquals(code, assertInstanceOf(TaskOutcome.Failed.class, outcome).code());
  }

  @Test
  void shouldReportNoDoubtIfTheConnectionBreaksBeforeTheCommit() {
    // when
    TaskOutcome outcome = run("shop", "do $$ begin raise sqlstate '08006'; end $$");

    // then
    assertEquals("sql_connection_lost", assertInstanceOf(TaskOutcome.Failed.class, outcome).code());
  }

  @Test
  void shouldKeepTheSessionIfTheResetIsEmpty() {
    // when
    var _ = run("kept", "select set_config('app.tenant', 'a', false)");

    // then
    assertEquals(List.of(Map.of("a", "a")), rows("kept", "select current_setting('app.tenant') a"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          insert into fixed values (1)                | sql_25006
          begin; insert into fixed values (1); commit | sql_25006
          commit; insert into fixed values (1)        | bad_input
          rollback; insert into fixed values (1)      | bad_input
          call commit_and_insert()                    | sql_2D000
          """)
  void shouldChangeNothingInADatabaseThatIsReadOnly(String sql, String code) {
    // given
    rows("shop", "create table if not exists fixed (n int)");
    rows(
        "shop",
        "create or replace procedure commit_and_insert() language plpgsql as"
            + " $$ begin commit; insert into fixed values (1); end $$");

    for (String database : List.of("line", "url")) {
      // when
      TaskOutcome outcome = run(database, sql);

      // then
      assertEquals(code, assertInstanceOf(TaskOutcome.Failed.class, outcome).code());
      assertEquals(List.of(), rows(database, "select n from fixed"));
    }
  }

  private static Object rows(String database, String sql) {
    TaskOutcome outcome = run(database, sql);
    return List.copyOf(
        (List<?>)
            assertInstanceOf(TaskOutcome.Completed.class, outcome, outcome::toString)
                .output()
                .get("rows"));
  }

  private static TaskOutcome run(String database, String sql) {
    Map<String, Object> input = Map.of("database", database, "sql", sql);
    return task.execute(new SqlTaskTest.Attempt(input, Instant.now().plusSeconds(60)));
  }
}
