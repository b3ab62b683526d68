package io.distric.storage.postgresql;

import static io.distric.storage.contract.HistoryContract.ids;
import static io.distric.storage.contract.HistoryContract.newestFirst;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.config.MessageRate;
import io.distric.config.Scope;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryBackend.Batch;
import io.distric.storage.HistoryProvider.NodeContext;
import io.distric.storage.contract.DatabaseContract;
import io.distric.storage.contract.TestHistory;
import io.distric.storage.contract.TestInstances;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract for PostgreSQL, with a real server. */
@Tag("all")
final class PostgresHistoryTest implements DatabaseContract {

  private static PostgresServer server;

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  @TempDir Path dir;

  /** May download the server. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void start() throws Exception {
    server = PostgresServer.start("fsync=off");
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @BeforeEach
  void clear() throws Exception {
    server.clear();
  }

  @Override
  public TestHistory open() throws IOException {
    return open(dir);
  }

  private static TestHistory open(Path dir) throws IOException {
    return open(dir, server.url(), PostgresServer.PASSWORD);
  }

  private static TestHistory open(Path dir, String url, String password) throws IOException {
    return TestHistory.open(
        dir, "history.store", "postgresql", "history.url", url, "history.password", password);
  }

  @Override
  public HistoryBackend backend() throws IOException {
    return new PostgresProvider().open(server.config(), new NodeContext(dir, "c1", 100));
  }

  @Test
  void shouldKeepNamespacesApartAndDropOnlyTheDeletedOne() throws Exception {
    // given: names that are equal in the first 20 characters
    NodeContext pay = context("pay-" + "x".repeat(35) + "1");
    NodeContext pay2 = context("pay-" + "x".repeat(35) + "2");
    InstanceRecord instance = TestInstances.completed(1, 1);
    PostgresProvider provider = new PostgresProvider();
    try (HistoryBackend plain = backend();
        HistoryBackend first = provider.open(server.config(), pay);
        HistoryBackend second = provider.open(server.config(), pay2)) {
      for (HistoryBackend each : List.of(plain, first, second)) {
        assertEquals(0, each.position(0));
      }
      first.store(new Batch(0, 0, 5, false, List.of(instance)));
      plain.store(new Batch(0, 0, 6, false, List.of()));
      second.store(new Batch(0, 0, 7, false, List.of()));
      assertTrue(first.find(instance.id()).isPresent());
      assertTrue(second.find(instance.id()).isEmpty());
      assertTrue(plain.find(instance.id()).isEmpty());

      // when
      provider.drop(server.config(), pay);

      // then
      assertEquals(List.of(6L, 7L), List.of(plain.position(0), second.position(0)));
    }
    try (HistoryBackend again = provider.open(server.config(), pay)) {
      assertEquals(0, again.position(0));
      assertTrue(again.find(instance.id()).isEmpty());
    }
  }

  private NodeContext context(String namespace) {
    String id = UUID.randomUUID().toString();
    return new NodeContext(dir, id, 100).in(new Scope(namespace, id, () -> 1, MessageRate.NONE));
  }

  @Test
  void shouldStoreMissingInstancesAfterTheDatabaseWasStopped() throws Exception {
    // given
    List<InstanceRecord> ended =
        IntStream.range(0, 6000)
            .mapToObj(number -> TestInstances.completed(number, number))
            .toList();
    try (TestHistory history = open()) {
      history.end(ended.subList(0, 2000));
      history.awaitStored();
      server.crash();

      // when
      history.end(ended.subList(2000, 6000));
      TestHistory.await(() -> !history.store().missing().isEmpty());
      List<InstanceRecord> meanwhile = history.list(InstanceFilter.ALL, 1000);
      server.resume();
      history.awaitStored();
      history.forgetJournals();

      // then
      assertEquals(newestFirst(ended), ids(meanwhile));
      assertEquals(newestFirst(ended), ids(history.list(InstanceFilter.ALL, 1000)));
      assertEquals("", history.store().missing());
    }
  }

  @Test
  void shouldEraseAfterAnOutageAndKeepALateCoordinatorFromCopyingAgain() throws Exception {
    // given: one erased instance is in the database, and one only in the journals
    List<InstanceRecord> ended =
        IntStream.range(0, 20)
            .mapToObj(it -> TestInstances.labelled(TestInstances.completed(it, it), "c:" + it))
            .map(it -> TestInstances.expiring(it, 1L << 40))
            .toList();
    try (TestHistory history = open(dir.resolve("1"))) {
      history.end(ended.subList(0, 10));
      history.awaitStored();
      server.crash();
      history.end(ended.subList(10, 20));

      // when
      BooleanSupplier deleted = history.erase(List.of(ended.get(3), ended.get(13)));
      TestHistory.await(() -> !history.store().missing().isEmpty());
      boolean deletedDuringOutage = deleted.getAsBoolean();
      server.resume();
      TestHistory.await(deleted);
      try (TestHistory late = open(dir.resolve("2"))) {
        late.end(ended);
        late.awaitStored();
      }

      // then
      assertFalse(deletedDuringOutage);
    }
    try (Database database = server.connect()) {
      for (String count :
          List.of(
              "count(*) from distric_instances",
              "count(*) from distric_labels",
              "count(*) from distric_expiries",
              "sum(instances)::bigint from distric_history")) {
        assertEquals(
            18, database.run("select " + count, Tuple.tuple()).iterator().next().getLong(0), count);
      }
    }
  }

  @Test
  void shouldStoreInstancesOnceForAllCoordinatorsOfACluster() throws Exception {
    // given
    List<InstanceRecord> ended =
        IntStream.range(0, 3000)
            .mapToObj(number -> TestInstances.completed(number, number))
            .toList();
    try (TestHistory one = open(dir.resolve("1"));
        TestHistory two = open(dir.resolve("2"))) {
      // when
      for (int from = 0; from < ended.size(); from += 100) {
        one.end(ended.subList(from, from + 100));
        two.end(ended.subList(from, from + 100));
      }
      one.awaitStored();
      two.awaitStored();
      one.forgetJournals();
      two.forgetJournals();

      // then
      assertEquals(newestFirst(ended), ids(one.list(InstanceFilter.ALL, 1000)));
      assertEquals(newestFirst(ended), ids(two.list(InstanceFilter.ALL, 1000)));
    }
  }

  @Test
  void shouldFillADatabaseThatWasReplacedByAnEmptyOne() throws Exception {
    // given
    List<InstanceRecord> ended =
        IntStream.range(0, 200)
            .mapToObj(number -> TestInstances.completed(number, number))
            .toList();
    try (TestHistory history = open()) {
      history.end(ended.subList(0, 100));
      history.awaitStored();

      // when
      server.clear();
      history.end(ended.subList(100, 200));
      history.awaitStored();

      // then
      assertEquals(newestFirst(ended), ids(history.list(InstanceFilter.ALL, 1000)));
      assertEquals(ended.getFirst().id(), history.store().find(ended.getFirst().id()).get().id());
      assertEquals("", history.store().missing());
    }
  }

  @Test
  void shouldContinueWhenTheUserMayCreateTables() throws Exception {
    // given
    server.execute("revoke create on schema public from public");
    server.execute("create role writer login password 'secret'");
    String url = server.url().replace("distric@", "writer@");
    try (TestHistory history = open(dir, url, "secret")) {
      TestHistory.await(() -> history.database().state().contains("permission denied"));

      // when
      server.execute("grant create on schema public to writer");
      history.end(List.of(TestInstances.completed(1, 1)));
      history.awaitStored();

      // then
      assertEquals("", history.store().missing());
    }
  }

  @Test
  void shouldReportWhyTheDatabaseRefusesTheConnection() throws Exception {
    // given
    try (TestHistory history = open(dir, server.url(), "wrong")) {
      // when
      TestHistory.await(() -> history.database().state().contains(": "));

      // then
      String state = history.database().state();
      assertTrue(state.contains("password authentication failed for user"), state);
    }
  }

  @Test
  void shouldLogInOnlyWithSettingsThatPgBouncerAccepts() throws Exception {
    try (Database database = server.connect()) {
      // when
      Row settings =
          database
              .run(
                  "select current_setting('statement_timeout'), string_agg(name, ',' order by"
                      + " lower(name)) from pg_settings where source = 'client'",
                  Tuple.tuple())
              .iterator()
              .next();

      // then
      assertEquals("20s", settings.getString(0));
      assertEquals("application_name,client_encoding,DateStyle", settings.getString(1));
    }
  }

  @Test
  void shouldWarnOfParametersWithoutAnEffect() throws Exception {
    // given
    String url =
        server.url() + "?sslrootcert=ca.pem&connect_timeout=3&work_mem=8MB&search_path=public";

    // when
    try (HistoryBackend backend = backend(url)) {
      assertEquals(0, backend.position(0));
    }

    // then
    assertEquals(3, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).endsWith("set history.authoritiesFile"), warnings::toString);
    assertTrue(warnings.get(1).contains("'connect_timeout' of history.url has no effect"));
    assertTrue(warnings.get(2).contains("'work_mem' of history.url is unknown"));
  }

  @Test
  void shouldAddTheTableOfLabelsToADatabaseOfAnEarlierRelease() throws Exception {
    // given
    InstanceRecord old = TestInstances.completed(1, 1);
    InstanceRecord labelled = TestInstances.labelled(TestInstances.completed(2, 2), "a:1");
    try (HistoryBackend earlier = backend()) {
      earlier.store(new Batch(0, earlier.position(0), 1, false, List.of(old)));
    }
    server.execute("drop table distric_labels");

    // when
    try (HistoryBackend backend = backend()) {
      backend.store(new Batch(0, backend.position(0), 2, false, List.of(labelled)));

      // then
      assertEquals(List.of("a:1"), DatabaseContract.matching(backend, "a:1", "a:2"));
      assertEquals(
          List.of(labelled.id(), old.id()),
          ids(backend.newest(InstanceFilter.ALL, LAST, 10).instances()));
    }
  }

  @Test
  void shouldStartWithoutWaitingForAVacuum() throws Exception {
    // given
    try (HistoryBackend first = backend()) {
      first.position(0);
    }
    try (Connection vacuum = server.jdbc();
        Statement statement = vacuum.createStatement();
        HistoryBackend second = backend()) {
      vacuum.setAutoCommit(false);
      statement.execute("lock table distric_instances in share update exclusive mode");

      // when, then
      assertEquals(0, second.position(0));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"LATIN1", "LATIN9", "WIN1252", "EUC_JP"})
  void shouldStoreAndFindAnyTextInADatabaseWithoutUtf8(String encoding) throws Exception {
    // given
    String name = encoding.toLowerCase(Locale.ROOT);
    server.execute("create database %s encoding '%s' template template0".formatted(name, encoding));
    List<String> keys = List.of("Łódź-1", "Łódż-1", "\0😀", "é".repeat(600), "Ł".repeat(600));
    List<InstanceRecord> ended =
        IntStream.range(0, keys.size())
            .mapToObj(i -> TestInstances.withKey(i, keys.get(i)))
            .toList();
    try (HistoryBackend backend = backend(server.url().replaceFirst("postgres$", name))) {
      // when
      backend.store(new Batch(0, backend.position(0), 1, false, ended));

      // then
      for (int i = 0; i < keys.size(); i++) {
        InstanceFilter filter =
            new InstanceFilter(
                Set.of(), null, null, null, null, 0, Long.MAX_VALUE, Set.of(), null, keys.get(i));
        assertEquals(
            List.of(ended.get(i).id()),
            ids(backend.newest(filter, new UUID(-1, -1), 9).instances()));
      }
      assertEquals(1, warnings.size(), warnings::toString);
      assertTrue(warnings.getFirst().contains(encoding), warnings::toString);
    }
  }

  @Test
  void shouldDeleteBySizeInAVeryLargeHistory() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given
      InstanceRecord oldest = TestInstances.completed(1, 1);
      backend.store(new Batch(0, backend.position(0), 1, false, List.of(oldest)));
      server.execute("update distric_history set instances = 100000000, bytes = " + (100L << 30));

      // when
      boolean more = backend.retain(0, 10L << 30);

      // then
      assertTrue(more);
      assertTrue(backend.find(oldest.id()).isEmpty());
    }
  }

  private HistoryBackend backend(String url) throws IOException {
    return new PostgresProvider()
        .open(
            server.config("history.url", url),
            new NodeContext(dir, "c1", 100, warnings::add, Scope.NODE));
  }
}
