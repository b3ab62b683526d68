package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.config.ConfigLoader;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.storage.postgresql.PostgresServer;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs statements on a real PostgreSQL server. */
@Tag("all")
final class SqlTaskTest {

  @TempDir private static Path dir;
  private static PostgresServer server;
  private static SqlTask task;

  /** May download the server. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void start() throws Exception {
    server = PostgresServer.start("fsync=off");
    server.execute(
        "create table orders (id int primary key, name text, price numeric, due timestamptz)");
    server.execute("create table notes (id int primary key)");
    Path password = Files.writeString(dir.resolve("password"), PostgresServer.PASSWORD + "\n");
    String url = "jdbc:" + server.url().replace("distric@", "");
    task =
        new SqlTask(
            new Databases(
                write(
                    "shop.url=" + url,
                    "shop.user=distric",
                    "shop.passwordFile=" + password,
                    // All tasks share one connection. The test watches them through the second
                    // database.
                    "shop.connections=1",
                    "watch.url=" + url,
                    "watch.user=distric",
                    "watch.passwordFile=" + password),
                Duration.ofMinutes(1)));
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @Test
  void shouldInsertAndReadRows() {
    // when
    Map<String, ?> inserted =
        result(
            "insert into orders values (?, ?, ?, ?)",
            new BigDecimal("7"),
            "Müller'; drop table orders; --",
            new BigDecimal("12.50"),
            "2026-01-15T12:00:00Z");
    Map<String, ?> found = result("select * from orders where id = ?", new BigDecimal("7"));
    Map<String, ?> none = result("update orders set name = ? where id = 8", (Object) null);

    // then
    assertEquals(Map.of("rows", List.of(), "changed", 1L), inserted);
    assertEquals(
        List.of(
            Map.of(
                "id",
                7,
                "name",
                "Müller'; drop table orders; --",
                "price",
                new BigDecimal("12.50"),
                "due",
                "2026-01-15T12:00:00Z")),
        found.get("rows"));
    assertEquals(0L, none.get("changed"));
  }

  @Test
  void shouldNotPassATransactionOrASettingToTheNextTask() {
    // when
    result("begin");
    result("insert into notes values (1)");
    assertFailure(
        "sql_22012",
        false,
        failure("shop", "begin; insert into notes values (2); select 1 / 0; commit"));
    result("set search_path = other");
    result("begin; insert into notes values (3)");
    Map<String, ?> block =
        result("begin isolation level serializable; insert into notes values (4); commit");

    // then
    assertEquals(List.of(1, 3, 4), stored("notes where id < 10"));
    assertEquals(1L, block.get("changed"));
  }

  @Test
  void shouldCountChangedRowsThatAreReturned() {
    // then
    assertEquals(
        Map.of("rows", List.of(Map.of("id", 10), Map.of("id", 11)), "changed", 2L),
        result("insert into notes values (10), (11) returning id"));
    assertEquals(
        1L,
        result("with a as (select 1) delete from notes where id = 10 returning id").get("changed"));
    assertEquals(0L, result("select id from notes where id = 11 for update").get("changed"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "insert into notes values (100) returning id, id | bad_input | 0",
        "insert into notes select generate_series(100, 20000) returning id | bad_input | 0",
        "insert into notes values (100) returning repeat('x', 1500000) | result_too_large | 0",
        "insert into notes values (100) returning repeat('x', 9000000) | result_too_large | 0",
        "begin; insert into notes values (100) returning id, id; commit | effect_unknown | 1",
        "begin; insert into notes values (100); commit; select 1 / 0 | effect_unknown | 1",
        "do $$ begin insert into notes values (100); commit; raise 'no'; end $$ | effect_unknown |"
            + " 1",
        "do $$ begin insert into notes values (100); raise 'no'; end $$ | sql_P0001 | 0",
        "do $$ begin raise sqlstate '40003'; end $$ | effect_unknown | 0",
        "insert into notes values (100) returning repeat('x', 1500000); end | effect_unknown | 1",
      })
  void shouldRollBackOrReportTheEffectOfAFailure(String sql, String code, int rows) {
    // given
    result("delete from notes where id >= 100");

    // then
    assertFailure(code, false, failure("shop", sql));
    assertEquals(rows, stored("notes where id >= 100").size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vacuum notes",
        "create index concurrently on notes (id)",
        "do $$ begin commit; end $$"
      })
  void shouldRunStatementsThatNeedNoTransaction(String sql) {
    // then
    assertEquals(Map.of("rows", List.of(), "changed", 0L), result(sql));
  }

  @Test
  void shouldStopToReadRowsThatAreTooLarge() {
    // when: the rows would have 100 GB
    TaskOutcome.Failed failed =
        failure("shop", "select repeat('x', 10000000) from generate_series(1, 10000)");

    // then
    assertFailure("result_too_large", false, failed);
    for (int i = 0; i < 8; i++) {
      assertEquals(1, ((List<?>) result("select repeat('x', 900000)").get("rows")).size());
    }
  }

  @Test
  void shouldStopAStatementWhenTheTaskIsCancelled() throws Exception {
    // given
    String running = "(select pid as id from pg_stat_activity where wait_event = 'PgSleep') a";
    FutureTask<TaskOutcome> outcome =
        new FutureTask<>(() -> run("shop", "insert into notes select 20 from pg_sleep(50)"));
    Thread thread = Thread.ofPlatform().start(outcome);
    while (stored(running).isEmpty() && !outcome.isDone()) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }

    // when
    thread.interrupt();

    // then
    assertFailure("sql_timeout", true, (TaskOutcome.Failed) outcome.get(30, TimeUnit.SECONDS));
    assertEquals(List.of(), stored(running));
    assertEquals(List.of(), stored("notes where id = 20"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "timestamp   | 2026-03-29 02:30    | 2026-03-29T02:30",
        "timestamp   | infinity            | infinity",
        "timestamptz | 0001-01-01 00:00+00 | 0001-01-01T00:00:00Z",
        "timestamptz | -infinity           | -infinity",
        "date        | -infinity           | -infinity",
        "date        | 1582-10-10          | 1582-10-10",
        "timetz      | 12:00+05            | 12:00:00+05",
        "time        | 12:34:56.789        | 12:34:56.789",
        "time        | 24:00               | 24:00:00",
        "money       | 1234.56             | $1,234.56",
        "int[]       | {1,2}               | {1,2}",
      })
  void shouldReturnTheStoredValueInEveryRun(String type, String given, String expected) {
    // given
    TimeZone zone = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try {
      // then
      for (int i = 0; i < 7; i++) {
        assertEquals(
            List.of(Map.of("v", expected)),
            result("select '%s'::%s v".formatted(given, type)).get("rows"));
      }
    } finally {
      TimeZone.setDefault(zone);
    }
  }

  @Test
  void shouldDistinguishFailures() {
    // then
    assertFailure("sql_42P01", false, failure("shop", "select * from missing"));
    assertFailure("sql_22012", false, failure("shop", "select 1 / 0"));
    assertFailure(
        "sql_57P01",
        true,
        failure("shop", "select pg_terminate_backend(pg_backend_pid()), pg_sleep(60)"));
  }

  @Test
  void shouldStopAStatementAtTheTimeLimit() {
    // given
    Map<String, Object> input = Map.of("database", "shop", "sql", "select pg_sleep(60)");

    // when
    TaskOutcome outcome = task.execute(new Attempt(input, Instant.now()));

    // then
    assertFailure("sql_timeout", true, assertInstanceOf(TaskOutcome.Failed.class, outcome));
  }

  @Test
  void shouldReportADatabaseThatCannotBeReached() throws IOException {
    // given
    Path file = write("gone.url=jdbc:postgresql://127.0.0.1:1/gone");
    SqlTask gone = new SqlTask(new Databases(file, Duration.ofSeconds(3)));

    // when
    Map<String, Object> input = Map.of("database", "gone", "sql", "select 1");
    TaskOutcome outcome = gone.execute(new Attempt(input, Instant.now()));

    // then
    TaskOutcome.Failed failed = assertInstanceOf(TaskOutcome.Failed.class, outcome);
    assertFailure("connect_failed", true, failed);
    assertTrue(failed.message().contains("refused"), failed::message);
  }

  @Test
  void shouldRejectWrongInput() {
    // then
    assertFailure("bad_input", false, failure("other", "select 1"));
    assertFailure("bad_input", false, failure("shop", "select 1 as a, 2 as a"));
    assertFailure("bad_input", false, failure("shop", "select * from generate_series(1, 10001)"));
    Map<String, Object> noList = Map.of("database", "shop", "sql", "select ?", "values", "a");
    TaskOutcome outcome = task.execute(new Attempt(noList, Instant.now()));
    assertFailure("bad_input", false, assertInstanceOf(TaskOutcome.Failed.class, outcome));
    assertEquals(1, task.validate(Map.of("database", "other")).size());
    assertEquals(List.of(), task.validate(Map.of("database", "shop")));
  }

  @Test
  void shouldPassListsAsArraysOrJsonAndMapsAsJson() {
    // given
    String odd = "a\"\\,{b}'\nNULL";
    List<Object> texts = Arrays.asList(odd, null, "NULL");
    Map<String, Object> map = Map.of(odd, List.of(new BigDecimal("1E+3"), true));
    result("create table carts (id int, tags text[], items jsonb, extra jsonb, parts jsonb[])");

    // when
    result("insert into carts values (1000, ?, ?, ?, ?)", texts, texts, map, List.of(map, "t"));
    Map<String, ?> found =
        result(
            "select tags[1] a, tags[2] is null b, tags[3] c, items->>0 d, extra->?->>0 e,"
                + " parts[1] = extra f, parts[2] g from carts where id = any(?) and id <> all(?)",
            odd,
            List.of(BigDecimal.ONE, new BigDecimal("1E+3")),
            List.of());

    // then
    assertEquals(
        List.of(
            Map.of(
                "a", odd, "b", true, "c", "NULL", "d", odd, "e", "1000", "f", true, "g", "\"t\"")),
        found.get("rows"));
  }

  @Test
  void shouldRunAllStatementsOfATransactionOrNone() {
    // given
    result("create table stock (id int primary key); create table sold (id int primary key)");
    result("insert into stock values (1), (2)");
    Map<String, Object> sell = Map.of("sql", "insert into sold values (?)", "values", List.of("1"));
    Map<String, Object> take =
        Map.of("sql", "delete from stock where id = 1 returning id", "changed", BigDecimal.ONE);
    Map<String, Object> other = Map.of("sql", "insert into sold values (2)");
    Map<String, Object> large = Map.of("sql", "select repeat('x', 600000)");

    // when
    TaskOutcome sold = transaction(sell, take);

    // then
    assertEquals(
        List.of(
            Map.of("rows", List.of(), "changed", 1L),
            Map.of("rows", List.of(Map.of("id", 1)), "changed", 1L)),
        assertInstanceOf(TaskOutcome.Completed.class, sold).output().get("results"));
    Map.of(
            "sql_changed", transaction(other, take),
            "sql_23505", transaction(other, sell),
            "sql_25001", transaction(other, Map.of("sql", "vacuum")),
            "bad_input", transaction(other, Map.of("sql", "commit")),
            "result_too_large", transaction(large, large, other))
        .forEach(
            (code, outcome) -> {
              TaskOutcome.Failed failed = assertInstanceOf(TaskOutcome.Failed.class, outcome);
              assertFailure(code, false, failed);
              assertTrue(failed.message().startsWith("statements[1]: "), failed::message);
            });
    assertEquals(List.of(1), stored("sold"));
    assertEquals(List.of(2), stored("stock"));
  }

  private static TaskOutcome transaction(Map<?, ?>... statements) {
    Map<String, Object> input = Map.of("database", "shop", "statements", List.of(statements));
    return new SqlTransactionTask(task)
        .execute(new Attempt(input, Instant.now().plus(Duration.ofMinutes(1))));
  }

  @Test
  void shouldExplainAWrongFile() throws IOException {
    // given
    Path noUrl = write("shop.user=me");
    Path noName = write("url=jdbc:postgresql://db/shop");

    // then
    assertMessage("shop.url must be a JDBC URL", noUrl);
    assertMessage(
        "shop.connections must be a number from 1 to 9999, but is 'many'",
        write("shop.url=jdbc:postgresql://db/shop", "shop.connections=many"));
    assertMessage(
        "shop.timeZone must be the name of a zone",
        write("shop.url=jdbc:postgresql://db/shop", "shop.timeZone=+9"));
    assertMessage("no driver accepts shop.url", write("shop.url=jdbc:other:shop"));
    assertMessage("'url' must begin with the name of a database", noName);
    assertMessage("does not exist", dir.resolve("nothing"));
  }

  @Test
  void shouldHideASecretInRowsAndErrors() throws IOException {
    // given
    Files.writeString(dir.resolve("marker"), "Wm7'Kq2\"Zr9");
    var config = ConfigLoader.with(Map.of("secrets.dir", dir.toString()));
    TaskRunner runner =
        new TaskRunner(TaskRegistry.load(config, List.of(task), false), 1000, Tracing.OFF);

    // when
    Command rows = runner.run(withSecret("select v, length(v) as n from (select ?::text as v) t"));
    Command error = runner.run(withSecret("select ?::text::int"));

    // then
    String result = new String(((Command.CompleteTask) rows).result(), StandardCharsets.UTF_8);
    assertTrue(result.contains("{\"v\":\"***\",\"n\":11}"), result);
    assertTrue(((Command.FailTask) error).message().contains("\"***\""), error::toString);
  }

  private static Assignment withSecret(String sql) {
    UUID id = UUID.randomUUID();
    byte[] input =
        PlainJson.write(Map.of("database", "shop", "sql", sql, "values", List.of("***")));
    SecretText text = new SecretText("/values/0", List.of(new SecretText.Part("marker", true)));
    long deadline = System.currentTimeMillis() + 60_000;
    return new Assignment(
        0,
        id,
        id,
        "s",
        "sql.query",
        1,
        "w",
        "w/1",
        deadline,
        id.toString(),
        input,
        false,
        false,
        null,
        new TaskReferences(List.of(text), null),
        null,
        false);
  }

  private static void assertMessage(String part, Path file) {
    String message =
        assertThrows(IOException.class, () -> new Databases(file, Duration.ofSeconds(1)))
            .getMessage();
    assertTrue(message.contains(part), message);
  }

  private static void assertFailure(String code, boolean retryable, TaskOutcome.Failed failed) {
    assertEquals(code + " " + retryable, failed.code() + " " + failed.retryable(), failed::message);
  }

  private static Path write(String... lines) throws IOException {
    return Files.write(Files.createTempFile(dir, "databases", ".properties"), List.of(lines));
  }

  /** Returns the ids in a table, as another session sees them. */
  private static List<?> stored(String from) {
    TaskOutcome outcome = run("watch", "select id from " + from + " order by id");
    List<?> rows =
        (List<?>) assertInstanceOf(TaskOutcome.Completed.class, outcome).output().get("rows");
    return rows.stream().map(row -> ((Map<?, ?>) row).get("id")).toList();
  }

  private static Map<String, ?> result(String sql, Object... values) {
    TaskOutcome outcome = run("shop", sql, values);
    return assertInstanceOf(TaskOutcome.Completed.class, outcome, outcome::toString).output();
  }

  private static TaskOutcome.Failed failure(String database, String sql, Object... values) {
    return assertInstanceOf(TaskOutcome.Failed.class, run(database, sql, values));
  }

  private static TaskOutcome run(String database, String sql, Object... values) {
    Map<String, Object> input =
        Map.of("database", database, "sql", sql, "values", Arrays.asList(values));
    return task.execute(new Attempt(input, Instant.now().plus(Duration.ofMinutes(1))));
  }

  record Attempt(Map<String, Object> input, Instant deadline) implements TaskContext {
    @Override
    public String taskId() {
      return "t";
    }

    @Override
    public String instanceId() {
      return "i";
    }

    @Override
    public String stepId() {
      return "s";
    }

    @Override
    public int attempt() {
      return 1;
    }

    @Override
    public String idempotencyKey() {
      return "k";
    }
  }
}
