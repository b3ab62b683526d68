package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the question before a bulk cancellation, and the way back that the manual describes. */
final class MistakesTest {

  private static final String LOAN =
      """
      workflow loan {
        key input.id
        task payout: message.send { message: { pay: input.balance } } if input.paid_out is missing
        repeat rounds: until rounds.balance <= 0 after payout with { max: 500 } {
          carry balance: input.balance then rounds.balance - payment.result.amount
          wait payment: signal("paid")
        }
        state { balance: rounds.balance }
      }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "rules: []");
    run(0, "apply -f " + Files.writeString(dir.resolve("loan.distric"), LOAN), "");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "no\n", "yesterday\n"})
  void shouldCancelNothingWithoutAYes(String answer) throws Exception {
    // given
    String key = "kept" + answer.length();
    String id = openLoan(key);

    // when
    Console console = run(1, "bulk cancel --ask --business-key " + key, answer);

    // then
    assertContains("cancel 1 instance? A cancelled instance cannot", console.err());
    assertEquals("running", status(id));
  }

  @Test
  void shouldCancelAfterAYes() throws Exception {
    // given
    String id = openLoan("asked1");
    openLoan("asked2");
    String command = "bulk cancel --ask --search asked --idempotency-key k -o json";

    // when
    Console console = run(0, command, "Yes\r\n");

    // then
    assertContains("cancel 2 instances?", console.err());
    assertEquals(2, new JsonObject(console.out()).getInteger("done"));
    assertEquals("cancelled", status(id));
    assertFalse(run(0, command, "").err().contains("[y/N]"));
    assertContains("leave out", run(2, command + " --dry-run", "").err());
  }

  @Test
  void shouldNameTheBalanceAndThePayoutBeforeANewStart() throws Exception {
    // given
    String id = openLoan("lost");

    // when
    Console cancelled = run(0, "bulk cancel --business-key lost --detach", "");
    LocalCluster.await("it is cancelled", () -> status(id).equals("cancelled"));

    // then
    assertContains("cancelling 1 instance", cancelled.err());
    assertContains(
        "300", run(0, "instance list --workflow loan --status cancelled --with-state", "").out());
    String restart =
        "instance restart " + id + " -d {\"id\":\"lost\",\"balance\":300,\"paid_out\":true}";
    for (String command : new String[] {"instance retry " + id, restart}) {
      assertEquals(
          "repeat payout\nforget rounds (the value rounds.balance)\nstart (a new instance)\n",
          run(0, command + " --dry-run", "").out());
    }
    assertContains("'rounds' forgets the value rounds.balance", run(0, restart, "").err());
    assertEquals(200, pay("lost", 100).getJsonObject("state").getInteger("balance"));
  }

  /** Opens a loan of 1000, repays 700, and returns the id of its instance. */
  private static String openLoan(String key) throws Exception {
    byte[] input =
        JsonObject.of("id", key, "balance", 1000).encode().getBytes(StandardCharsets.UTF_8);
    assertEquals(
        202, node.post("/api/v1/workflows/loan/run", "application/json", input).statusCode());
    return pay(key, 700).getString("workflow_instance_id");
  }

  private static JsonObject pay(String key, int amount) {
    String command =
        "instance signal paid --workflow loan --business-key %s --wait-state -o json -d {\"amount\":%d}"
            .formatted(key, amount);
    return new JsonObject(run(0, command, "").out());
  }

  private static String status(String id) {
    return node.json("/api/v1/instances/" + id).getString("status");
  }

  private static Console run(int exitCode, String command, String input) {
    Console console = new Console().input(input);
    assertEquals(exitCode, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
