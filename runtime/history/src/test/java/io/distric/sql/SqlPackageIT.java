package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import io.distric.storage.postgresql.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads the package as users do: into the jar, from the folder that the build has filled. */
@Tag("all")
final class SqlPackageIT {

  private static final String RULES =
      """
      rule all { when n > 0  run twice { n: n } }
      workflow twice {
        input { n: int }
        task read: sql.query { database: "shop", sql: "select 2 * ? as n", values: [input.n] }
        output { doubled: read.result.rows[0].n }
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRunAQuery(boolean isolated) throws Exception {
    // given
    ShippedPackage plugins = ShippedPackage.named("sql").copyTo(dir.resolve("plugins"));
    try (ShippedNode node = start(plugins, isolated)) {

      // when
      String answer = node.send("{\"n\": 21}");

      // then
      assertTrue(answer.contains("\"doubled\":42"), answer);
      node.assertNothingBroken();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportAMissingClassAndStayReady(boolean isolated) throws Exception {
    // given
    ShippedPackage broken = ShippedPackage.named("sql").without("HikariCP", dir.resolve("plugins"));

    // when
    try (ShippedNode node = start(broken, isolated)) {

      // then
      node.assertBroken("sql", broken, "com/zaxxer/hikari");
    }
  }

  private ShippedNode start(ShippedPackage plugins, boolean isolated) throws IOException {
    Files.writeString(
        plugins.folder().resolve("databases.properties"),
        "shop.url = jdbc:%s\nshop.user = distric\nshop.password = %s\n"
            .formatted(server.url().replace("distric@", ""), PostgresServer.PASSWORD));
    return new ShippedNode(
        dir,
        RULES,
        Map.of(
            "execute.pluginsDir",
            plugins.folder().toString(),
            "execute.isolatedJars",
            Boolean.toString(isolated)));
  }
}
