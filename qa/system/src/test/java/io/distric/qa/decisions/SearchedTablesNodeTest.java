package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.ProblemException;
import io.distric.client.Tables;
import io.distric.client.model.Row;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes and reads live tables by prefix, network and range on a node. */
final class SearchedTablesNodeTest {

  private static final String RULES =
      """
      tables:
        - {name: issuers, key: prefix, by: prefix, live: true}
        - {name: hosting, key: network, by: network, live: true}
        - {name: fees, key: [low, high], by: range, live: true}
        - name: rates
          key: [low, high]
          by: range
          live: true
          columns:
            low: int("1.234")
            high: int("1.234")
            rate: decimal("1.234,56")
      rules:
        - id: found
          when: {expr: "(issuers[card] ?? hosting[ip] ?? fees[amount]) is present"}
          actions: [{reply: {n: {expr: "issuers[card].n ?? hosting[ip].n ?? fees[amount].n"}}}]
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Tables tables;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, RULES);
    tables = Client.builder().url(node.node().url()).build().tables();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldExplainAPastMessageWithThePrefixThatItFound() throws Exception {
    tables.put("issuers", "4", Map.of("n", 1));
    tables.put("issuers", 4111, Map.of("n", 2));
    assertEquals(2, found("{\"message_id\":\"past\",\"card\":\"41112222\"}"));

    tables.delete("issuers", "4111");

    assertEquals(1, found("{\"card\":\"41112222\"}"));
    String explained = node.get("/api/v1/messages/past/explain").body();
    assertTrue(explained.contains("\"prefix\":\"4111\""), explained);
  }

  @Test
  void shouldLoadListAndDeleteNetworksInAnySpelling() throws Exception {
    String rows = "network,n\n10.0.0.0/8,1\n10.1.2.3,2\n2001:0DB8:0::/48,3\n::/0,4\n";
    Path file = Files.writeString(dir.resolve("hosting.csv"), rows);

    assertEquals("table 'hosting' has 4 rows", run("table load hosting -f " + file).strip());

    assertEquals(2, found("{\"ip\":\"10.1.2.3\"}"));
    assertEquals(3, found("{\"ip\":\"2001:db8::9\"}"));
    assertEquals(
        List.of("::/0", "10.0.0.0/8", "10.1.2.3/32", "2001:db8::/48"),
        tables.rows("hosting").pageSize(1).stream().map(Row::key).toList());
    assertTrue(run("table list").contains("network by network"));
    tables.delete("hosting", "10.1.2.3/32");
    assertEquals(1, found("{\"ip\":\"10.1.2.3\"}"));
    assertEquals(400, refusal(() -> tables.put("hosting", "10.0.0.1/8", Map.of())).status());
  }

  @Test
  void shouldTakeOnlyRowsThatFitTheDeclaredColumns() throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("rates.csv"), "low;high;rate\n0;1.500;0,92\n");
    run("table load rates -f " + file);
    Files.writeString(file, "low;high;rate\n0;1.500;0,5\n1.501;2.000;0.5\n");
    Console console = new Console();

    // when
    int exit = console.run("table load rates -f " + file + " --url " + node.node().url());
    int status = refusal(() -> tables.put("rates", List.of(0, 1500), Map.of("rate", "1"))).status();

    // then
    assertEquals(1, exit);
    assertTrue(console.err().contains("line 3 of the file 'rates.csv'"), console::err);
    assertEquals(400, status);
    assertEquals("{\"low\":0,\"high\":1500,\"rate\":0.92}", run("table rows rates").strip());
  }

  @Test
  void shouldRefuseRangesThatOverlap() throws Exception {
    tables.put("fees", List.of(0, 99.99), Map.of("n", 1));
    run("table put fees 100 500 --row {\"n\":5}");
    tables.put("fees", List.of("100.0", 500), Map.of("n", 2));

    ProblemException overlap = refusal(() -> tables.put("fees", List.of(500, 600), Map.of()));

    assertEquals("DC-5320", overlap.code().orElseThrow());
    assertTrue(overlap.toString().contains("[\"100\",\"500\"] and [\"500\",\"600\"] overlap"));
    assertFalse(tables.find("fees", List.of(500, 600)).isPresent());
    assertEquals(2, found("{\"amount\":500}"));
  }

  private static int found(String message) throws Exception {
    JsonObject receipt = LocalNode.object(node.send(message));
    return receipt.getJsonObject("reply").getInteger("n");
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + node.node().url()), console::err);
    return console.out() + console.err();
  }

  private static ProblemException refusal(Runnable change) {
    return assertThrows(ProblemException.class, change::run);
  }
}
