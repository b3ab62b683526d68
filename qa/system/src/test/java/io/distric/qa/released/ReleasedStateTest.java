package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Continues with the windows, tables, keys, signals, workflows and namespaces of a release. */
@ParameterizedClass
@ValueSource(strings = {"d3f4183e", "a4f23fec"})
final class ReleasedStateTest {

  private final Set<String> requests = ConcurrentHashMap.newKeySet();

  @Parameter private String release;
  @TempDir private Path dir;
  private ReleasedSample sample;

  /** The server behind the connection of the sample. */
  private HttpServer bank;

  @BeforeEach
  void prepare() throws IOException {
    sample = ReleasedSample.read(release, "expected.json");
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext("/", this::answer);
    bank.start();
  }

  @AfterEach
  void stopBank() {
    bank.stop(0);
  }

  @Test
  void shouldContinueWithTheDataFolder() throws Exception {
    // given
    ReleasedDataIT.unpack(release + "/data.zip", dir);

    // when
    try (LocalNode node = start()) {

      // then
      assertContinues(node, "data.tgz");
    }
  }

  @Test
  @Tag("all")
  void shouldContinueWithTheBackup() throws Exception {
    // given
    sample.restore(dir);

    // when
    try (LocalNode node = start()) {

      // then
      assertContinues(node, "backup.bin");
    }
  }

  private LocalNode start() throws Exception {
    JsonObject settings = sample.expected().getJsonObject("settings");
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(
        secrets.resolve("sample_hook"), settings.getString("DISTRIC_SECRET_SAMPLE_HOOK"));
    Files.writeString(
        secrets.resolve("sample_token"), settings.getString("DISTRIC_SECRET_SAMPLE_TOKEN"));
    Files.writeString(
        secrets.resolve("sample_url"), "http://127.0.0.1:" + bank.getAddress().getPort());
    sample.copyRuleFolder(dir);
    String[] keys = {
      "http.insecure", "false",
      "http.key", sample.expected().getString("node_key"),
      "secrets.dir", secrets.toString(),
      "coordinate.partitions", settings.getString("DISTRIC_COORDINATE_PARTITIONS"),
      "coordinate.dedupWindow", settings.getString("DISTRIC_COORDINATE_DEDUP_WINDOW"),
      "journal.retention", settings.getString("DISTRIC_JOURNAL_RETENTION"),
      "console.loginDuration", settings.getString("DISTRIC_CONSOLE_LOGIN_DURATION")
    };
    return LocalNode.start(dir, "rules: []", keys);
  }

  private void assertContinues(LocalNode node, String file) throws Exception {
    sample.assertStored(node);
    int checked = 0;
    for (Object listed : sample.expected().getJsonArray("checks")) {
      Optional<SampleCheck> check =
          new SampleCheck(sample, (JsonObject) listed).at(file, Instant.now());
      if (check.isPresent()) {
        check.get().assertHolds(node);
        checked++;
      }
    }
    assertTrue(checked > sample.expected().getJsonArray("checks").size() / 3);
    sample.assertContinues(node);
    assertEquals(
        sample.expected().getJsonArray("requests").stream()
            .map(Object::toString)
            .collect(Collectors.toSet()),
        requests);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonObject headers = new JsonObject();
      for (String name : List.of("Authorization", "X-Version")) {
        if (exchange.getRequestHeaders().containsKey(name)) {
          headers.put(name, exchange.getRequestHeaders().getFirst(name));
        }
      }
      JsonObject body = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      String path = exchange.getRequestURI().getPath();
      requests.add(JsonObject.of("path", path, "body", body, "headers", headers).encode());
      exchange.sendResponseHeaders(200, -1);
    }
  }
}
