package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceHandle;
import io.distric.client.Signal;
import io.distric.client.model.Instance;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves give loops their values, and moves, repairs and retries name what a loop loses. */
final class LoopRepairsTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  private static final String WITH_FALLBACK =
      """
      workflow NAME {
        repeat rounds: until false with { max: 99 } {
          wait paid: signal("paid")
          task book: core.echo { FIELD: (rounds.result.book.FIELD ?? 1000) - paid.result.amount } after paid
          fail refused: "too_much" after book if paid.result.amount > 500
        }
      }
      """;

  private static final String WITH_CARRY =
      """
      workflow NAME {
        repeat rounds: until false with { max: 99 } {
          carry balance: 1000 then rounds.balance - paid.result.amount
          wait paid: signal("paid")
          task book: core.echo after paid
          fail refused: "too_much" after book if paid.result.amount > 500
        }
        state { balance: rounds.balance }
      }
      """;

  private static final String CARRY = " --carry rounds.balance=rounds.result.book.balance??1000";

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), "rules: []");
    client = Client.builder().url(node.node().url()).build();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "one, instance move ID, 5, with given values for rounds.balance",
    "all, instance move --workflow NAME --all, 1, with given values for rounds.balance:",
    "bulk, bulk move --workflow NAME, 1, carry"
  })
  void shouldKeepTheBalanceInAMoveToCarry(String way, String words, int refusal, String audit)
      throws Exception {
    // given
    String name = "carry_" + way;
    InstanceHandle loan = loan(name, 400, 300);
    apply(WITH_CARRY, name, "");
    String move = words.replace("ID", loan.id()).replace("NAME", name);

    // when
    Console refused = run(refusal, move);
    Console tried = run(0, move + CARRY + " --dry-run");
    run(0, move + CARRY);

    // then
    assertHas(refused.out() + refused.err(), "--carry 'rounds.balance=EXPRESSION'");
    assertHas(tried.out() + tried.err(), "gets the value 'balance'", "carry: a loop gets");
    assertEquals(
        "{\"balance\":299}", pay(loan, 1).json().findObject("state").orElseThrow().toString());
    assertHas(run(0, "audit list -o json").out(), audit);
  }

  @ParameterizedTest
  @CsvSource({
    "one, instance move ID, 5",
    "all, instance move --workflow NAME --all, 1",
    "bulk, bulk move --workflow NAME, 1"
  })
  void shouldRefuseAMoveThatLosesAValueUntilThisIsAccepted(String way, String words, int code)
      throws Exception {
    // given
    String name = "lost_" + way;
    InstanceHandle loan = loan(name, 400);
    apply(WITH_FALLBACK, name, "owed");

    // when
    String move = words.replace("ID", loan.id()).replace("NAME", name);
    Console refused = run(code, move);

    // then
    assertHas(refused.out() + refused.err(), "rounds.result.book.owed", "--accept-effects");
    assertEquals(1, loan.get().workflowVersion());
    run(0, move + " --accept-effects");
    assertEquals(2, loan.get().workflowVersion());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--skip book", "--complete book --body {}"})
  void shouldNameTheValueThatARepairLoses(String repair) throws Exception {
    // given
    String name = repair.substring(2, repair.indexOf(' '));
    apply("// intended: R503\n" + WITH_FALLBACK.replace("core.echo", "core.fail"), name, "balance");
    InstanceHandle loan = client.run(name, Map.of());
    loan.signal("paid", Map.of("amount", 1));
    assertEquals(Status.FAILED, loan.await(LONG).status());

    // when
    String warned = run(5, "instance retry " + loan.id() + " " + repair).err();

    // then
    assertHas(warned, "as in the first round: rounds.result.book.balance");
  }

  @Test
  void shouldNameWhatARetryFromALoopForgets() throws Exception {
    // given
    InstanceHandle one = loan("forgets", 400, 600);
    assertEquals(Status.FAILED, loan("forgets", 1, 2, 600).await(LONG).status());
    String retry = "instance retry " + one.id() + " --from rounds";

    // when
    Console tried = run(0, retry + " --dry-run");
    String plain = run(0, "instance retry " + one.id() + " --dry-run").out();
    String counted = run(0, "bulk retry --workflow forgets --from rounds --dry-run").out();
    Status before = one.get().status();
    String warned = run(0, retry).err();
    String reported = run(0, "bulk retry --workflow forgets --from rounds").out();

    // then
    assertHas(tried.out(), "forget rounds (its 2 rounds)", "rounds.result.book.balance", "'paid'");
    assertHas(tried.err(), "nothing was changed", "forget: the step starts again");
    assertFalse(plain.contains("forget"), plain);
    assertTrue(counted.matches("(?s).*2 +forget +rounds +its rounds.*"), counted);
    assertEquals(Status.FAILED, before);
    assertHas(warned + tried.err(), "need new keys or ids", "with new keys or ids");
    assertHas(warned, "'rounds' forgets its 2 rounds", "rounds.result.book.balance", "'paid'");
    assertTrue(reported.matches("(?s).*1 +forget +rounds +its rounds.*"), reported);
    assertHas(run(5, retry + " --dry-run").err(), "not in the list of dead letters");
  }

  @Test
  void shouldRefuseValuesThatAreMalformedOrTooLarge() throws Exception {
    // given
    String id = loan("limits").id();
    String path = "/api/v1/instances/" + id + "/move?carry=";

    // when
    List<String> answers =
        List.of(
            post(node, path + "balance%3D1", ""),
            post(node, path + "r.a", ""),
            post(node, path + "r.a%3D1&carry=r.a%3D2", ""),
            post(node, path + "r.a%3D" + "1".repeat(1000), ""),
            post(node, "/api/v1/bulk-actions", bulk("\"erased:value\"")));

    // then
    answers.forEach(answer -> assertHas(answer, "\"status\":400", "carry"));
    run(2, "instance move " + id + " --carry r.a");
    run(2, "instance move " + id + " --carry r.a=1 --carry r.a=2");
    run(2, "instance retry " + id + " --carry r.a=1");
    run(2, "bulk retry --all --carry r.a=1");
  }

  private static String bulk(String carry) {
    return "{\"action\":\"move\",\"filter\":{\"workflow\":\"limits\"},\"carry\":" + carry + "}";
  }

  private static String post(LocalNode to, String path, String body) throws Exception {
    return to.post(path, "application/json", body.getBytes(StandardCharsets.UTF_8)).body();
  }

  private static InstanceHandle loan(String name, int... payments) throws Exception {
    apply(WITH_FALLBACK, name, "balance");
    InstanceHandle loan = client.run(name, Map.of());
    for (int amount : payments) {
      var _ = pay(loan, amount);
    }
    return loan;
  }

  private static Instance pay(InstanceHandle loan, int amount) {
    try {
      return loan.signalAndAwaitState(new Signal("paid", Map.of("amount", amount)), LONG);
    } catch (IncompleteException stateless) {
      Instance answer = stateless.items(Instance::new).getFirst();
      assertEquals("no_state", answer.waitOutcome().orElseThrow());
      return answer;
    }
  }

  private static void apply(String text, String name, String field) throws Exception {
    String workflow = text.replace("NAME", name).replace("FIELD", field);
    run(0, "apply -f " + Files.writeString(dir.resolve("loan.distric"), workflow));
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
