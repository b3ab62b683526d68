package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ClientCommandsTest {

  private final Console console = new Console();
  private final StubNode node = new StubNode();
  @TempDir Path data;

  @BeforeEach
  void announce() throws IOException {
    String http = node.url().substring("http://".length());
    Files.writeString(data.resolve("node.json"), "{\"listen\":{\"http\":\"" + http + "\"}}");
    Files.writeString(data.resolve("key"), "dk_1\n");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"redrive", "discard"})
  void shouldSayThatNoDeadLetterMatches(String verb) {
    // given
    node.answers(
        "GET /api/v1/dead-letters/instances?limit=1000&error_code=http_404&oldest_first=true",
        "{\"instances\": []}");
    node.answers("GET /api/v1/dead-letters?error_code=http_404", "{\"causes\": []}");

    // when
    int exit = console.run("dead-letter " + verb + " --error-code http_404 --url " + node.url());

    // then
    assertEquals(0, exit, node.seen + console.err());
    assertEquals("", console.out());
    assertTrue(console.err().contains("no dead letter matches"), console.err());
  }

  @ParameterizedTest
  @CsvSource({"/, ''", "/api/v1/messages, ''", "/distric/, /distric", "/distric/api/v1, /distric"})
  void shouldKeepThePathOfAProxyInTheUrl(String path, String prefix) {
    // given
    node.answers("GET " + prefix + "/api/v1/cluster/status", "{\"groups\":[]}");

    // when
    console.run("cluster status -o json --url " + node.url() + path);

    // then
    assertTrue(node.seen.getFirst().startsWith("GET " + prefix + "/api/v1/"), node.seen::toString);
  }

  @Test
  void shouldFindTheNodeAndItsKeyInTheDataFolder() {
    // given
    node.answers("GET /api/v1/tasks?limit=5&status=failed", tasks());

    // when
    int exit = run("task list --limit 5 --status failed");

    // then
    assertEquals(0, exit, console.err());
    assertEquals(List.of("GET /api/v1/tasks?limit=5&status=failed dk_1 "), node.seen);
    assertTrue(console.out().contains("TASK_INSTANCE_ID"), console.out());
    assertTrue(console.out().contains("t-1"), console.out());
    assertTrue(console.err().contains("--cursor n1"), console.err());
  }

  @Test
  void shouldPrintNamesOrJson() {
    node.answers("GET /api/v1/tasks?limit=100", tasks());
    assertEquals(0, run("task list -o name"));
    assertEquals("t-1\n", console.out());
    assertEquals(0, run("task list -o json"));
    assertTrue(console.out().startsWith("{\"task_instance_id\":\"t-1\""), console.out());
  }

  @Test
  void shouldShowAnInstanceWithItsTasks() {
    node.answers(
        "GET /api/v1/instances/i1",
        "{\"status\":\"running\",\"tasks\":[{\"task_definition_id\":\"score\"}]}");
    assertEquals(0, run("instance show i1"));
    assertTrue(console.out().contains("running"), console.out());
    assertTrue(console.out().contains("score"), console.out());
    assertEquals(0, run("instance show i1 -o json"));
    assertEquals(2, run("instance show"));
  }

  @Test
  void shouldExplainAcceptedMessages() {
    // given
    node.answers(
        "GET /api/v1/messages/m%2F1/explain?all=false",
        """
        {"message_id":"m/1","received_at":"2026-01-15T12:00:00Z","catalog_version":3,
         "matched":["a"],"notes":["/pan is gone"],"explain":{"rules":[
           {"rule_id":"a","matched":true,"reason":"all conditions hold"},
           {"rule_id":"b","matched":false,"reason":"n is 1, needs > 2","condition":"n > 2"}],
         "near_misses":["b"]}}\
        """);

    // when
    int exit = run("explain --message-id m/1");

    // then
    assertEquals(0, exit, console.err());
    for (String expected :
        List.of("catalog version 3", "note: /pan is gone", "[n > 2]", "matching:\n  b")) {
      assertTrue(console.out().contains(expected), console.out());
    }
    node.refuses("GET /api/v1/messages/x/explain?rule=r%2F1", ProblemCode.MESSAGE_NOT_KEPT);
    assertEquals(4, run("explain --message-id x --rule r/1"));
    assertTrue(console.err().contains("DC-1017"), console.err());
    assertEquals(2, run("explain --message-id x -f rules.yaml"));
    assertEquals(2, run("explain --message-id x --type Payment"));
    assertEquals(2, run("explain"));
  }

  @Test
  void shouldConvertErrorsToExitCodes() {
    node.refuses("GET /api/v1/instances/x", ProblemCode.INSTANCE_NOT_FOUND);
    node.refuses("GET /api/v1/rules?limit=1000", ProblemCode.UNAUTHORIZED);
    node.refuses("GET /api/v1/cluster/nodes", ProblemCode.NOT_READY);
    node.refuses("POST /api/v1/catalog/rollback", ProblemCode.ITEM_EXISTS);
    assertEquals(4, run("instance show x"));
    assertEquals("distric: DC-3001: because\n", console.err());
    assertEquals(6, run("get rules"));
    assertEquals(7, run("cluster nodes"));
    assertEquals(5, run("catalog rollback 3"));
    assertEquals(2, run("catalog rollback"));
    assertEquals(7, run("get workflows"), "the response is not JSON");
  }

  @Test
  void shouldFailIfAMessageOfABatchIsRefused() {
    // given
    node.answers(
        "POST /api/v1/messages", "{\"index\":0}\n{\"index\":1,\"error\":{\"code\":\"DC-1001\"}}\n");

    // when
    console.input("{}\n{");
    int exit = run("message batch");

    // then
    assertEquals(1, exit);
  }

  @Test
  void shouldSendMessages() throws IOException {
    // given
    Path file = Files.writeString(data.resolve("m.ndjson"), "{\"a\":1}\n{\"a\":2}\n");
    node.answers("POST /api/v1/messages?wait=result", "{\"ok\":1}");
    node.answers("POST /api/v1/messages", "{\"ok\":2}\n");

    // when
    int one = run("message send --wait {\"a\":1}");
    int many = run("message batch -f " + file);
    console.input("{\"a\":3}");
    int piped = run("message batch");

    // then
    assertEquals(0, one + many + piped);
    assertEquals("{\"ok\":2}\n", console.out());
    assertEquals(
        List.of(
            "POST /api/v1/messages?wait=result dk_1 {\"a\":1}",
            "POST /api/v1/messages dk_1 {\"a\":1}\n{\"a\":2}\n",
            "POST /api/v1/messages dk_1 {\"a\":3}"),
        node.seen);
  }

  @Test
  void shouldSendAFileInUtf16AsUtf8() throws IOException {
    // given
    Path file =
        Files.writeString(data.resolve("m.json"), "\uFEFF{\"a\":1}", StandardCharsets.UTF_16LE);
    node.answers("POST /api/v1/messages", "{}");

    // when
    int exit = run("message send -f " + file);

    // then
    assertEquals(0, exit, console.err());
    assertEquals(List.of("POST /api/v1/messages dk_1 {\"a\":1}"), node.seen);
  }

  @Test
  void shouldReadUtf16FromStandardInput() {
    // given
    node.answers("POST /api/v1/workflows/w/run", "{\"instances\":[\"i1\"]}");
    console.input("\uFEFF{\"name\":\"Zoë\"}".getBytes(StandardCharsets.UTF_16LE));

    // when
    int exit = run("workflow run w --file -");

    // then
    assertEquals(0, exit, console.err());
    assertEquals(List.of("POST /api/v1/workflows/w/run dk_1 {\"name\":\"Zoë\"}"), node.seen);
  }

  @Test
  void shouldPrintAGivenNumberOfEventsAndFailAfterAGap() {
    // when
    int exit = run("message tail --count 2 --message m1 --from start");

    // then
    assertEquals(1, exit, console.err());
    assertEquals(2, console.out().lines().count(), console.out());
    assertTrue(console.err().contains("events are missing here"), console.err());
    assertEquals(
        "WS {\"op\":\"subscribe\",\"id\":\"tail\",\"filter\":{\"message_id\":\"m1\"},"
            + "\"from\":\"start\"}",
        node.seen.getFirst());
  }

  @Test
  void shouldReportWhyTheStreamEnded() {
    assertEquals(7, run("message tail"));
    assertTrue(console.err().contains("the last cursor is 'c9'"), console.err());
  }

  @Test
  void shouldShowTheCluster() {
    node.answers(
        "GET /api/v1/cluster/status",
        "{\"cluster_id\":\"c1\",\"catalog_version\":3,\"groups\":"
            + "[{\"id\":\"tasks-0\",\"leader\":\"n1\",\"members\":[\"n1\",\"n2\"]}],"
            + "\"nodes\":{\"active\":1,\"suspected\":0,\"failed\":0}}");
    node.answers("GET /api/v1/cluster/nodes", "{\"nodes\":[{\"node_id\":\"n1\"}]}");
    assertEquals(0, run("cluster status"));
    assertTrue(console.out().contains("cluster c1, catalog version 3, nodes active 1"));
    assertTrue(console.out().matches("(?s).*MEMBERS\\ntasks-0 .* n1,n2\\n"), console.out());
    assertEquals(0, run("cluster nodes"));
    assertEquals(0, run("cluster nodes -o json"));
  }

  @Test
  void shouldSayHowToFinishAnUpgrade() {
    // given
    String level = "{\"engine_level\":{\"used\":3,\"newest\":4,\"older\":[%s],\"unreachable\":[]}}";
    node.answers("GET /api/v1/cluster/status", level.formatted("\"n1\",\"n2\""));
    node.answers("POST /api/v1/cluster/finish-upgrade", level.formatted(""));
    node.answers("GET /api/v1/identity", "{\"namespace\":\"default\"}");
    String upgrade = "POST /api/v1/catalog/upgrade?accept_all=false";
    node.answers(upgrade + "&dry_run=true", "{\"open\":0,\"changes\":[]}");
    node.answers("POST /api/v1/cluster/finish-upgrade?keep_catalogs=true", level.formatted(""));
    node.answers(upgrade, "{\"open\":0,\"changes\":[]}");

    // when, then
    assertEquals(0, run("cluster status"), console.err());
    assertTrue(console.out().contains("Older release: n1, n2. Not reachable: none."));
    assertEquals(0, run("cluster finish-upgrade"), console.err());
    assertTrue(console.out().contains("'distric cluster finish-upgrade --dry-run'"), console.out());
    node.answers("POST /api/v1/cluster/finish-upgrade", level.formatted("").replace('3', '4'));
    assertEquals(0, run("cluster finish-upgrade"), console.err());
    assertTrue(console.out().contains("is finished: the engine level is 4."), console.out());
  }

  @Test
  void shouldReportAStoppedLog() {
    node.answers(
        "GET /api/v1/cluster/status",
        "{\"cluster_id\":\"c1\",\"catalog_version\":3,\"groups\":[{\"id\":\"tasks-0\","
            + "\"leader\":null,\"running\":false,\"detail\":\"No space left on device\"}]}");
    assertEquals(7, run("cluster status"));
    assertTrue(
        console.err().contains("replicated log tasks-0 is stopped: No space left on device"),
        console.err());
    assertEquals(7, run("cluster status -o json"));
  }

  @Test
  void shouldReadAndChangeTheCatalog() throws IOException {
    // given
    Path file = Files.writeString(data.resolve("r.yaml"), "rules: []\n");
    node.answers("GET /api/v1/rules?limit=1000", "{\"rules\":[{\"id\":\"r/1\"}],\"next\":null}");
    node.answers("GET /api/v1/rules/r%2F1", "{\"id\":\"r/1\"}");
    node.answers("GET /api/v1/catalog/versions", "{\"versions\":[{\"version\":2}]}");
    node.answers("POST /api/v1/catalog/rollback", "{\"catalog_version\":3}");
    node.answers("POST /api/v1/catalog?dry_run=true", "{\"changed\":0}");

    // then
    assertEquals(0, run("get rules -o name"), console.err());
    assertEquals("r/1\n", console.out());
    assertEquals(0, run("get rules r/1"), console.err());
    assertEquals(0, run("catalog history"), console.err());
    assertEquals(0, run("catalog rollback 2"), console.err());
    assertEquals(0, run("apply --dry-run -f " + file), console.err());
    assertTrue(node.seen.getLast().contains("rules: []"), node.seen.toString());
  }

  @Test
  void shouldReadEveryPageOfTheCatalog() {
    node.answers("GET /api/v1/rules?limit=1000", "{\"rules\":[{\"id\":\"a\"}],\"next\":\"n1\"}");
    node.answers("GET /api/v1/rules?limit=1000&cursor=n1", "{\"rules\":[{\"id\":\"b\"}]}");
    assertEquals(0, run("get rules -o name"), console.err());
    assertEquals("a\nb\n", console.out());
  }

  @Test
  void shouldShowDifferencesBetweenCatalogVersions() throws IOException {
    // given
    String rule = "{\"rules\":[{\"id\":\"%s\",\"actions\":[{\"stop\":true}]}]}";
    Path file = Files.writeString(data.resolve("r.json"), rule.formatted("c"));
    node.answers("GET /api/v1/catalog/versions?limit=1", "{\"catalog_version\":3}");
    node.answers("GET /api/v1/catalog/versions/2", "{\"content\":" + rule.formatted("a") + "}");
    node.answers("GET /api/v1/catalog/versions/3", "{\"content\":" + rule.formatted("b") + "}");

    // then
    assertEquals(1, run("catalog diff -o name"), console.err());
    assertEquals("rule/a\nrule/b\n", console.out());
    assertEquals(0, run("catalog diff 2 2"), console.err());
    assertEquals(1, run("catalog diff -o name -f " + file), console.err());
    assertEquals("rule/b\nrule/c\n", console.out());
    Path second = Files.writeString(data.resolve("s.json"), rule.formatted("b"));
    assertEquals(1, run("catalog diff -o name -f " + file + " -f " + second), console.err());
    assertEquals("rule/c\n", console.out());
  }

  @Test
  void shouldNotStoreTheExpiryOfAnExportedRowAsACell() {
    // when
    int exit = run("table put blocked 1 --row {\"$expires_at\":\"2030-01-15T12:00:00Z\"}");

    // then
    assertEquals(2, exit, console.err());
    assertTrue(console.err().contains("give --ttl"), console.err());
    assertEquals(List.of(), node.seen);
  }

  @Test
  void shouldDeleteUndeclaredItems() throws IOException {
    // given
    Path file = Files.writeString(data.resolve("r.yaml"), "rules: []\n");
    node.answers("POST /api/v1/catalog?prune=true&dry_run=true", "{}");

    // then
    assertEquals(0, run("apply --dry-run --prune -f " + file), console.err());
  }

  @Test
  void shouldReportPositionsInTheOriginalFiles() throws IOException {
    // given
    Path folder = Files.createDirectory(data.resolve("rules"));
    Files.writeString(folder.resolve("a.yaml"), "rules:\n  - id: a");
    Files.writeString(folder.resolve("b.yaml"), "rules:\n  - id: b\n");
    node.answers(
        "POST /api/v1/catalog",
        "422 {\"code\":\"DC-2001\",\"detail\":\"body.yaml:6:3: R106: wrong\","
            + "\"diagnostics\":[{\"file\":\"body.yaml\","
            + "\"line\":6,\"column\":3,\"severity\":\"error\",\"code\":\"R106\","
            + "\"message\":\"a key is missing\",\"hint\":\"\"}]}");

    // when
    int exit = run("apply -f " + folder);

    // then
    assertEquals(1, exit);
    assertTrue(node.seen.getLast().endsWith(" ---\nrules:\n  - id: a\n---\nrules:\n  - id: b\n"));
    assertTrue(console.err().contains("b.yaml:2:3: error R106: a key is missing"), console.err());
    assertTrue(console.err().contains("R106: wrong"), console.err());
    assertFalse(console.err().contains("body.yaml"), console.err());
  }

  private int run(String line) {
    return console.run(line + " --data " + data);
  }

  private static String tasks() {
    return "{\"tasks\":[{\"task_instance_id\":\"t-1\",\"status\":\"failed\"}],\"next\":\"n1\"}";
  }
}
