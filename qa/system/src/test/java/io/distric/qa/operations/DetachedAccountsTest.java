package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.RunOptions;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detached starts and restarts on a node with several partitions. */
final class DetachedAccountsTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  private static final String WORKFLOWS =
      """
      workflow account { key input.loan  wait paid: signal("paid")  fail lost: "lost" after paid } // intended: R490
      workflow unsure {
        defaults { auto_undo: false }
        task book: core.echo undo { task free: core.echo { id: input.booking } }
        fail no: "no" after book
      }
      workflow many {
        defaults { auto_undo: false }
        foreach each: item in input.all with { parallel: 50 } {
          task book: core.echo undo { task free: core.echo }
        }
        task last: core.echo after each undo { task back: core.echo }
        fail no: "no" after last
      }
      workflow opening {
        workflow life: account { loan: input.loan } with { detached: true, on_running: "skip" }
        output { id: life.result }
      }
      workflow payout {
        defaults { auto_undo: false }
        task note: message.send { message: { type: "note" } }
        task pay: core.echo { amount: input.amount } after note undo { task back: core.echo }
        workflow life: account { loan: input.loan, balance: input.amount } after pay with { detached: true }
        fail unsent: "bad_mail" after life if input.mail == "typo"
        wait read: signal("read") after life if input.mail == "slow"
        output { id: life.result }
      }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;
  private static Console applied;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), LocalNode.NO_MATCH, "coordinate.partitions", "3");
    client = Client.builder().url(node.node().url()).build();
    applied = run(0, "apply -f " + Files.writeString(dir.resolve("flows.distric"), WORKFLOWS));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldOpenOneAccountForEachKeyOrFail() {
    for (String loan : List.of("A", "B", "C", "D", "E", "F")) {
      // when
      Object first = open(loan, loan).result(LONG);
      Object second = open(loan, loan).result(LONG);
      String code = open(loan, "other").await(LONG).error().orElseThrow().code();

      // then
      assertEquals(first, second);
      assertEquals("wrong_partition", code);
      assertEquals(1, accounts(loan).size());
    }
    assertHas(applied.out() + applied.err(), "R509", "'life' in workflow 'opening' has on_running");
  }

  @Test
  void shouldUndoNothingUntilTheOperatorKeepsAnOutdatedAccount() {
    // given
    InstanceHandle old = failed("L1");
    String account = accounts("L1").getFirst();
    String restart = "instance restart " + old.id() + " --undo --body " + input("L1", 1000);

    // when
    String refused = run(5, restart).err();
    String needed = run(0, restart + " --dry-run").err();
    String tried = run(0, restart + " --dry-run --keep-detached").out();
    String stillRefused = run(5, restart + " --keep-detached").err();
    Status before = old.get().status();
    run(0, restart + " --accept-effects");

    // then
    assertHas(refused, "do not get the changed input: " + account + " (life)", "--accept-effects");
    assertHas(needed, "needs --accept-effects for: outdated, repeat");
    assertEquals(
        List.of(
            "outdated life (" + account + ")",
            "repeat note",
            "compensate pay (back)",
            "start (a new instance)"),
        tried.lines().toList());
    assertEquals(Status.FAILED, before);
    assertHas(stillRefused, "can happen a second time: note");
    assertFalse(stillRefused.contains(account), stillRefused);
    assertEquals(List.of(account), accounts("L1"));
  }

  @Test
  void shouldOnlyNameAnAccountThatTheChangeDoesNotReach() {
    // given
    InstanceHandle old = failed("L2");
    String account = accounts("L2").getFirst();
    String restart = "instance restart " + old.id() + " --body " + input("L2", 100);

    // when
    String tried = run(0, restart + " --dry-run").out();
    String refused = run(5, restart).err();
    String warned = run(0, restart + " --accept-effects").err();

    // then
    assertHas(tried, "keep life (" + account + ")", "repeat pay");
    assertHas(refused, "can happen a second time: note, pay");
    assertHas(warned, "stay as they are: " + account + " (life)");
    run(2, "instance retry " + old.id() + " --keep-detached");
  }

  @Test
  void shouldNameTheEffectsOfACancelledInstanceBeforeItsRetry() throws Exception {
    // given
    InstanceHandle old = client.run("payout", Map.of("loan", "L3", "amount", 100, "mail", "slow"));
    LocalCluster.await("it waits", () -> node.instance(old.id()).containsKey("awaited_signals"));
    old.acceptEffects().cancelNow("test");
    String retry = "instance retry " + old.id();

    // when
    String tried = run(0, retry + " --dry-run").out();
    String again = run(0, retry + " --dry-run").out();
    String refused = run(5, retry).err();
    String warned = run(0, retry + " --accept-effects").err();

    // then
    assertHas(tried, "keep life", "repeat note", "repeat pay");
    assertEquals(tried, again);
    assertHas(refused, "can happen a second time: note, pay");
    assertHas(warned, accounts("L3").getFirst());
    assertHas(run(5, retry + " --dry-run").err(), "has already taken its place");
  }

  @Test
  void shouldRestartAnAccountOnlyWithItsKey() {
    // given
    String account = opened("K1");
    client.instance(account).cancelNow("test");
    String restart = "instance restart " + account + " --body ";

    // when
    String refused = run(5, restart + input("K2", 1)).err();
    run(0, restart + input("K1", 1));

    // then
    assertHas(refused, "cannot start again with another business key", "Message-Key");
    assertEquals(List.of(), accounts("K2"));
    String second = opened("K1");
    client.instance(second).cancelNow("test");
    run(5, "instance restart " + second + " --body " + input("K2", 1));
  }

  @Test
  void shouldRestartOtherInstancesWithAnotherKey() {
    // given
    failed("K3");
    String account = accounts("K3").getFirst();
    client.instance(account).cancelNow("test");

    // when
    run(0, "instance restart " + account + " --body " + input("K4", 1));

    // then
    assertEquals(1, accounts("K4").size());
  }

  @Test
  void shouldNotStartAnAccountAgainBesideADeadLetter() {
    // given
    String cancelled = opened("K5");
    client.instance(cancelled).cancelNow("test");
    InstanceHandle failed = client.instance(opened("K5"));
    failed.signal("paid", Map.of());
    assertEquals(Status.FAILED, failed.await(LONG).status());

    // when
    String refused = run(5, "instance retry " + cancelled).err();

    // then
    assertHas(refused, failed.id() + " with its business key is a dead letter");
    run(0, "instance restart " + failed.id() + " --body " + input("K5", 1));
  }

  @Test
  void shouldPredictThatAnUndoPreventsARestart() {
    // given
    InstanceHandle old = client.run("unsure", Map.of());
    assertEquals(Status.FAILED, old.await(LONG).status());
    String restart = "instance restart " + old.id() + " --undo --body {}";

    // when
    String predicted = run(5, restart + " --dry-run").err();

    // then
    assertHas(predicted, "would not start again, because these undos would fail");
    assertEquals("no", old.get().error().orElseThrow().code());
    assertHas(run(5, restart).err(), "was not undone");
  }

  @Test
  void shouldPredictThatCountedEffectsPreventARestartAfterUndo() {
    // given
    InstanceHandle old =
        client.run("many", Map.of("all", IntStream.range(0, 1010).boxed().toList()));
    assertEquals(Status.FAILED, old.await(LONG).status());

    // when
    String predicted = run(5, "instance restart " + old.id() + " --undo --body {} --dry-run").err();

    // then
    assertHas(predicted, "each[*].book (only counted)");
  }

  private static String opened(String loan) {
    return String.valueOf(
        ((Map<?, ?>) Objects.requireNonNull(open(loan, loan).result(LONG))).get("id"));
  }

  private static InstanceHandle open(String loan, String messageKey) {
    return client.run("opening", Map.of("loan", loan), RunOptions.NONE.key(messageKey));
  }

  private static InstanceHandle failed(String loan) {
    InstanceHandle instance =
        client.run("payout", Map.of("loan", loan, "amount", 100, "mail", "typo"));
    assertEquals(Status.FAILED, instance.await(LONG).status());
    return instance;
  }

  private static String input(String loan, int amount) {
    return JsonObject.of("loan", loan, "amount", amount, "mail", "right").encode();
  }

  private static List<String> accounts(String loan) {
    return run(0, "instance list -o name --workflow account --business-key " + loan)
        .out()
        .lines()
        .toList();
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  /** Runs a command whose arguments are separated by spaces. */
  private static Console run(int exitCode, String command) {

    Console console = new Console();
    assertEquals(exitCode, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
