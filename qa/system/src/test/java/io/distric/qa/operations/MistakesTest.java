package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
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
        key input.id // intended: R490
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
    node = LocalNode.start(dir, LocalNode.NO_MATCH);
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
  void shouldLeaveOutAnInstanceThatStartsDuringTheQuestion() throws Exception {
    // given
    String counted = openLoan("late1");
    FutureTask<String> late = new FutureTask<>(() -> openLoan("late2"));

    // when
    var _ = agreeAfter(late, 0, "bulk cancel --search late");

    // then
    assertEquals("cancelled", status(counted));
    assertEquals("running", status(late.get()));
  }

  @Test
  void shouldCancelNothingIfMoreInstancesMatchAfterTheQuestion() throws Exception {
    // given
    String counted = openLoan("more1");
    String paused = openLoan("more2");
    run(0, "bulk pause --business-key more2", "");

    // when
    Console console =
        agreeAfter(
            () -> run(0, "bulk resume --business-key more2", ""),
            1,
            "bulk cancel --search more --paused=false");

    // then
    assertContains("more instances match than in the confirmed dry run", console.out());
    assertEquals("running", status(counted));
    assertEquals("running", status(paused));
  }

  @Test
  void shouldStartOneActionForTwoAnswersWithTheSameKey() throws Exception {
    // given
    openLoan("twice");
    String command =
        "bulk signal paid -d {\"amount\":1} --search twice --ask --idempotency-key t --detach";

    // when
    String first = run(0, command, "y").out();

    // then
    assertEquals(first, run(0, command, "y").out());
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
          "repeat payout\nreset rounds (the value rounds.balance)\nstart (a new instance)\n",
          run(0, command + " --dry-run", "").out());
    }
    assertContains("'rounds' forgets the value rounds.balance", run(5, restart, "").err());
    run(0, restart + " --accept-effects", "");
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

  private static Console agreeAfter(Runnable change, int exitCode, String command) {
    Console console =
        new Console()
            .input(
                new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)) {
                  @Override
                  public synchronized int read(byte[] bytes, int offset, int length) {
                    change.run();
                    return super.read(bytes, offset, length);
                  }
                });
    assertEquals(
        exitCode, console.run(command + " --ask --url " + node.node().url()), console::err);
    assertContains("cancel 1 instance?", console.err());
    return console;
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
