package io.distric.storage;

import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import io.distric.storage.postgresql.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads the packages as users do: into the jar, from the folders that the build has filled. */
@Tag("all")
final class HistoryPackagesIT {

  private static final String RULES =
      """
      rule all { when n > 0  run shipped_work { n: n } }
      workflow shipped_work {
        input { n: int }
        task echo: core.echo { n: input.n }
      }
      """;

  private static PostgresServer server;

  @TempDir Path dir;

  @BeforeAll
  static void startServer() throws Exception {
    server = PostgresServer.start("fsync=off");
    server.execute("select 1");
  }

  @AfterAll
  static void stopServer() throws IOException {
    server.close();
  }

  @Test
  void shouldWriteInstancesToPostgres() throws Exception {
    // given
    try (ShippedNode node = withPostgres(ShippedPackage.named("postgresql"))) {

      // when
      node.send("{\"n\": 1}");

      // then
      node.await("the row of the instance", () -> rows() == 1);
      node.awaitCompleted("shipped_work", 1);
      node.assertNothingBroken();
    }
  }

  @Test
  void shouldWriteInstancesToRocksDb() throws Exception {
    // given
    String folder = ShippedPackage.named("rocksdb").folder().toString();
    try (ShippedNode node =
        new ShippedNode(
            dir, RULES, Map.of("history.store", "rocksdb", "history.packageDir", folder))) {

      // when
      node.send("{\"n\": 1}");

      // then
      node.await("the instance in the files of the database", this::isInRocksDb);
      node.awaitCompleted("shipped_work", 1);
      node.assertNothingBroken();
    }
  }

  /** The first class is missed in a job, and the second one on the event loop of the client. */
  @ParameterizedTest
  @CsvSource({"vertx-sql-client-codec, io/vertx/sqlclient/codec", "saslprep, com/ongres/saslprep"})
  void shouldReportAMissingClassAndStayReady(String jar, String missing) throws Exception {
    // given
    ShippedPackage broken = ShippedPackage.named("postgresql").without(jar, dir.resolve("broken"));
    try (ShippedNode node = withPostgres(broken)) {

      // when
      node.send("{\"n\": 1}");

      // then
      node.assertBroken("postgresql", broken, missing);
      node.awaitCompleted("shipped_work", 1);
    }
  }

  private ShippedNode withPostgres(ShippedPackage shipped) throws IOException {
    return new ShippedNode(
        dir,
        RULES,
        Map.of(
            "history.store",
            "postgresql",
            "history.url",
            server.url(),
            "history.password",
            PostgresServer.PASSWORD,
            "history.packageDir",
            shipped.folder().toString()));
  }

  private static int rows() throws SQLException {
    try (Connection connection = server.jdbc();
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery("select count(*) from distric_instances")) {
      return count.next() ? count.getInt(1) : 0;
    }
  }

  private boolean isInRocksDb() throws IOException {
    try (Stream<Path> files = Files.list(dir.resolve("data/history/db"))) {
      for (Path file : files.toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("shipped_work")) {
          return true;
        }
      }
    }
    return false;
  }
}
