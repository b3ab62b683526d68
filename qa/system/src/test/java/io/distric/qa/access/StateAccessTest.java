package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients read the state of instances, and get it as the answer to their signals. */
final class StateAccessTest {

  private static final String CATALOG =
      """
      rule paid { when type == "paid"  signal loan.paid { amount: amount } with { key: loan } }
      rule early { when type == "early"  signal loan.paid { amount: 1 } with { key: loan, keep: 1h } } // intended: R492
      rule all { when type == "all"  signal tagged.closed with { labels: { group: loan } } }
      workflow tagged { labels { group: input.id }  wait end: signal("closed") }
      workflow loan {
        key input.id // intended: R490
        allow { read: ["support"] }
        repeat rounds: until book.result.balance <= 0 with { max: 100, every: 1ms } {
          wait payment: signal("paid")
          task book: core.echo { balance: (rounds.result.book.balance ?? 100) - payment.result.amount } after payment
        }
        state { balance: book.result.balance ?? 100 }
      }
      workflow plain { key input.id  wait end: signal("closed") } // intended: R490
      """;

  @TempDir private static Path dir;
  private static ScopedNode api;
  private static String owner;
  private static String other;

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("loan.distric"), CATALOG));
    owner = api.key("owner --role client");
    other = api.key("other --role client");
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void shouldShowTheStateOnlyToItsStarterToReadersAndToTheRolesOfAllow() throws Exception {
    // given
    open("loan", "a");
    String path = "/workflows/loan/state?business_key=a";

    // when
    JsonObject blind = LocalNode.object(api.post(other, signals("a"), payment(10)));

    // then
    assertEquals("used", blind.getString("wait_outcome"));
    assertFalse(blind.containsKey("state"));
    expect(404, "that this client may read", api.get(other, path));
    expect(200, "{\"balance\":90}", api.get(owner, path));
    expect(200, "{\"balance\":90}", api.get(api.key("desk --role client,support"), path));
    expect(200, "{\"balance\":90}", api.get(api.key("audit --role viewer"), path));
    expect(403, "DC-5170", api.get(api.key("far --role viewer --workflows shop_*"), path));
  }

  @Test
  void shouldAnswerSignalsAndMessagesUntilTheEnd() throws Exception {
    // given
    String instance = "/instances/" + open("loan", "b");
    String message = "{\"type\":\"paid\",\"loan\":\"b\",\"amount\":30,\"message_id\":\"%s\"}";

    // when
    expect(
        200, "{\"balance\":70}", api.post(owner, "/messages?wait=state", message.formatted("m1")));
    expect(
        200, "{\"balance\":70}", api.post(owner, "/messages?wait=state", message.formatted("m1")));
    JsonObject last =
        LocalNode.object(api.post(owner, instance + "/signals?wait=state", payment(70)));

    // then
    assertEquals("completed used", last.getString("status") + " " + last.getString("wait_outcome"));
    assertEquals(JsonObject.of("balance", 0), last.getJsonObject("state"));
    expect(200, "{\"balance\":0}", api.get(owner, instance));
    expect(200, "{\"balance\":0}", api.get(owner, "/workflows/loan/state?business_key=b"));
    expect(200, "{\"balance\":0}", api.get(api.admin, "/instances?business_key=b&with_state=true"));
    assertFalse(api.get(api.admin, "/instances?business_key=b").body().contains("\"state\""));
    expect(200, "\"unused\"", api.post(owner, "/messages?wait=state", message.formatted("m2")));
  }

  @Test
  void shouldNotCallASignalUnusedThatCanStillBeUsed() throws Exception {
    // given
    open("tagged", "e");
    String path = "/messages?wait=state";
    String message = "{\"type\":\"%s\",\"loan\":\"%s\"}";

    // then
    expect(
        202,
        "\"wait_outcome\":\"pending\"",
        api.post(owner, path, message.formatted("early", "e")));
    expect(
        202, "\"wait_outcome\":\"pending\"", api.post(owner, path, message.formatted("all", "e")));
    expect(200, "\"unused\"", api.post(owner, path, message.formatted("all", "nobody")));
  }

  @Test
  void shouldShowTheStateToItsStarterAfterARestart() throws Exception {
    // given
    String instance = open("loan", "f");
    api.run(0, api.admin, "instance cancel " + instance);

    // when
    api.run(0, api.admin, "instance retry " + instance);

    // then
    String path = "/workflows/loan/state?business_key=f";
    expect(200, "\"running\"", api.get(owner, path));
    expect(404, "that this client may read", api.get(api.key("retry --role client"), path));
  }

  @Test
  void shouldSayWhyThereIsNoAnswer() throws Exception {
    // given
    open("loan", "c");
    open("plain", "c");
    String unknown = "{\"name\":\"never\"}";

    // then
    expect(200, "\"timeout\"", api.post(owner, signals("c") + "&timeout=50ms", unknown));
    expect(
        200,
        "\"no_state\"",
        api.post(owner, "/workflows/plain/signals?business_key=c&wait=state", unknown));
    expect(409, "has no clause state", api.get(owner, "/workflows/plain/state?business_key=c"));
    expect(400, "business_key", api.get(owner, "/workflows/loan/state"));
    expect(400, "only one message", api.post(owner, "/messages?wait=state", "[{},{}]"));
    expect(400, "sends none", api.post(owner, "/workflows/loan/run?wait=state", "{}"));
  }

  @Test
  void shouldPrintTheStateOnTheCommandLine() throws Exception {
    // given
    open("loan", "d");
    String loan = " --workflow loan --business-key d";
    String message = "message send {\"type\":\"paid\",\"loan\":\"%s\",\"amount\":5} --wait-state";

    // when
    String signal =
        api.run(0, api.admin, "instance signal paid -d {\"amount\":5} --wait-state" + loan).out();
    String receipt = api.run(0, owner, message.formatted("d")).out();

    // then
    assertTrue(signal.contains("{\"balance\":95}"), signal);
    assertTrue(receipt.contains("{\"balance\":90}"), receipt);
    assertTrue(api.run(0, owner, "instance state" + loan).out().contains("{\"balance\":90}"));
    String list = api.run(0, api.admin, "instance list --with-state" + loan).out();
    assertTrue(list.contains("{\"balance\":90}"), list);
    api.run(1, owner, message.formatted("nobody"));
  }

  private static String open(String workflow, String key) throws Exception {
    return LocalNode.object(
            api.post(owner, "/workflows/" + workflow + "/run", "{\"id\":\"" + key + "\"}"))
        .getJsonArray("instances")
        .getString(0);
  }

  private static void expect(int status, String text, HttpResponse<String> answer) {
    assertEquals(status, answer.statusCode(), answer.body());
    assertTrue(answer.body().contains(text), answer.body());
  }

  private static String signals(String key) {
    return "/workflows/loan/signals?wait=state&business_key=" + key;
  }

  private static String payment(int amount) {
    return "{\"name\":\"paid\",\"payload\":{\"amount\":" + amount + "}}";
  }
}
