package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.OtherDefaults;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Data of engine level 7 keeps its task types, message ids, retention and audit records. The script
 * {@code record-customers} beside the data shows its content.
 */
final class Level7CustomersTest {

  private static final String EMPTY = "rules: []";
  private static final String IBAN = "IBAN-ANN";
  private static final String NO_UPPER_LIMIT = "setting/journal.retention";

  @TempDir private Path dir;

  @BeforeEach
  void unpack() throws IOException {
    ReleasedDataIT.unpack("a4f23fec/customers.zip", dir);
  }

  @ParameterizedTest
  @CsvSource({"fleet, workers.list", "mail, smtp.send"})
  void shouldLeaveTheNameOfANewBuiltInTaskToTheOwnWorker(String workflow, String type)
      throws Exception {
    try (LocalNode node = LocalNode.start(dir, EMPTY);
        ScriptedWorker own = new ScriptedWorker("own", type, 1)) {
      // when: a workflow that starts later ends first
      JsonObject receipt = LocalNode.object(post(node, "workflows/" + workflow + "/run", "{}"));
      assertEquals("completed", node.result("{\"iban\": \"other\"}").getString("status"));

      // then
      JsonObject instance = node.instance(receipt.getJsonArray("instances").getString(0));
      JsonObject task = instance.getJsonArray("tasks").getJsonObject(0);
      assertEquals("pending", task.getString("status"), task::encode);
      own.connect(List.of(node));
      own.awaitAttempts(1);
    }
  }

  @Test
  void shouldRecognizeAMessageWhoseStoredHashCoversARemovedField() throws Exception {
    try (LocalNode node = LocalNode.start(dir, EMPTY, "coordinate.dedupWindow", "3650d")) {
      // given
      String message = "{\"message_id\": \"m1\", \"iban\": \"%s\", \"cvv\": \"123\"}";

      // when
      HttpResponse<String> repeated = post(node, "messages", message.formatted(IBAN));
      HttpResponse<String> other = post(node, "messages", message.formatted("other"));

      // then
      assertEquals(true, LocalNode.object(repeated).getBoolean("duplicate"), repeated::body);
      assertEquals(409, other.statusCode(), other::body);
    }
  }

  @Test
  void shouldNameTheAuditRecordsThatAnErasureCannotChange() throws Exception {
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {
      // when
      String printed = run(node, "erase --label customer:c-7");

      // then
      assertTrue(printed.matches("(?s).*audit records from before the upgrade.*: 2\n.*"), printed);
      assertTrue(run(node, "audit export").contains("older-answer"));
      assertTrue(run(node, "audit verify").contains("intact"));
    }
  }

  @Test
  @Tag("all")
  void shouldGetAnUpperLimitWhenTheOperatorSetsIt() throws Exception {
    // when
    try (LocalNode node = LocalNode.start(dir, EMPTY, "coordinate.purgeWithin", "1s")) {
      // then
      Path swept = dir.resolve("data/raft/swept");
      LocalCluster.await(
          "the log is swept", () -> Files.readString(swept).matches("(?s).*tasks-0 \\d.*"));
      assertFalse(FileSearch.filesWith(IBAN, dir.resolve("data/journal")).isEmpty());
      assertTrue(upgrade(node, 0, "--dry-run").contains(NO_UPPER_LIMIT));
    }

    // when
    String[] limit = {"journal.retention", "4s", "coordinate.purgeWithin", "2s"};
    try (LocalNode node = LocalNode.start(dir, EMPTY, limit)) {
      // then
      LocalCluster.await(
          "no file has the value", () -> FileSearch.filesWith(IBAN, dir.resolve("data")).isEmpty());
      assertFalse(upgrade(node, 0, "--dry-run").contains(NO_UPPER_LIMIT));
    }
  }

  @Test
  void shouldGetTheRetentionOfNewClustersOnceItIsAcceptedAndKeepTheKeys() throws Exception {
    String[] defaults = OtherDefaults.keys(Map.of("journal.retention", 4_000L));
    try (LocalNode node = LocalNode.start(dir, EMPTY, defaults)) {
      // when, then
      assertTrue(upgrade(node, 1, "").contains("older than 4s will be deleted"));
      assertTrue(node.count("completed") > 0);

      // when
      upgrade(node, 0, "--accept-all");

      // then
      LocalCluster.await("the instances expire", () -> node.count("completed") == 0);
      assertEquals("instance", node.json("/api/v1/cluster/status").getString("default_keys"));
    }
  }

  private static String upgrade(LocalNode node, int code, String options) {
    Console console = new Console();
    String command = "cluster finish-upgrade --url " + node.node().url() + " " + options;
    assertEquals(code, console.run(command.strip()), console::err);
    return console.out();
  }

  private static HttpResponse<String> post(LocalNode node, String path, String json)
      throws Exception {
    return node.post("/api/v1/" + path, "application/json", json.getBytes(UTF_8));
  }

  private static String run(LocalNode node, String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + node.node().url()), console::err);
    return console.out();
  }
}
