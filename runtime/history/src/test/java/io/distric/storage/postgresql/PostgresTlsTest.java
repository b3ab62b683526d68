package io.distric.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.HistoryConfig;
import io.distric.qa.fixtures.TestCertificate;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryProvider.NodeContext;
import io.distric.storage.contract.TestHistory;
import io.vertx.pgclient.SslMode;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests TLS connections to PostgreSQL. */
@Tag("all")
final class PostgresTlsTest {

  @TempDir Path dir;

  /** May download the server. */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void shouldCheckTheCertificateOfTheServer() throws Exception {
    // given
    TestCertificate trusted = TestCertificate.create(dir.resolve("trusted"));
    TestCertificate other = TestCertificate.create(dir.resolve("other"));
    try (PostgresServer server = PostgresServer.start("fsync=off")) {
      server.clear();
      server.enableTls(trusted);
      String url = server.url() + "?sslmode=verify-full";

      // when, then
      String file = trusted.certificate().toString();
      try (HistoryBackend backend =
          open(server.config("history.url", url, "history.authoritiesFile", file))) {
        TestHistory.await(() -> position(backend) == 0);
      }
      String wrong = other.certificate().toString();
      try (HistoryBackend backend =
          open(server.config("history.url", url, "history.authoritiesFile", wrong))) {
        assertThrows(IOException.class, () -> backend.position(0));
      }
      try (HistoryBackend backend =
          open(server.config("history.url", server.url() + "?sslmode=require"))) {
        assertEquals(0, backend.position(0));
      }
      for (String mode : List.of("", "?sslmode=prefer", "?sslmode=require")) {
        String weak = server.url() + mode;
        try (HistoryBackend right =
                open(server.config("history.url", weak, "history.authoritiesFile", file));
            HistoryBackend forged =
                open(server.config("history.url", weak, "history.authoritiesFile", wrong))) {
          assertEquals(0, right.position(0), mode);
          assertThrows(IOException.class, () -> forged.position(0), mode);
        }
      }
      try (Database byDefault = server.connect()) {
        String encrypted = "select 1 from pg_stat_ssl where pid = pg_backend_pid() and ssl";
        assertEquals(1, byDefault.run(encrypted, Tuple.tuple()).size());
      }
      IOException missing =
          assertThrows(IOException.class, () -> open(server.config("history.url", url)));
      assertTrue(missing.getMessage().contains("history.authoritiesFile"), missing.getMessage());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "db.example.com/d, true",
    "a:localhost@10.0.0.7:5432/d?user=a, true",
    "localhost/d?host=db.example.com, true",
    "db.example.com/d?sslmode=prefer, false",
    "a:b@127.0.0.1:5432/d, false",
    "[::1]/d, false"
  })
  void shouldVerifyAServerBeyondLoopbackByDefault(String server, boolean verifies)
      throws Exception {
    // given
    Map<String, String> settings =
        Map.of("history.store", "postgresql", "history.url", "postgresql://" + server);
    HistoryConfig config = ConfigLoader.with(settings).history();

    // when, then
    assertEquals(SslMode.PREFER, DatabaseAddress.of(config.beforeUpgrade(), _ -> {}).getSslMode());
    if (verifies) {
      IOException refused =
          assertThrows(IOException.class, () -> DatabaseAddress.of(config, _ -> {}));
      assertTrue(refused.getMessage().contains("sslmode=prefer"), refused.getMessage());
    } else {
      assertEquals(SslMode.PREFER, DatabaseAddress.of(config, _ -> {}).getSslMode());
    }
  }

  @Test
  void shouldNotRepeatAPasswordInAnError() {
    // when
    IOException refused =
        assertThrows(
            IOException.class,
            () ->
                open(
                    ConfigLoader.with(Map.of("history.url", "mysql://distric:secret@db/distric"))
                        .history()));

    // then
    assertTrue(refused.getMessage().startsWith("history.url must be"), refused.getMessage());
    assertFalse(refused.getMessage().contains("secret"), refused.getMessage());
  }

  private HistoryBackend open(HistoryConfig config) throws IOException {
    return new PostgresProvider().open(config, new NodeContext(dir, "c1", 100));
  }

  private static long position(HistoryBackend backend) {
    try {
      return backend.position(0);
    } catch (IOException starting) {
      return -1;
    }
  }
}
