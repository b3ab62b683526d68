package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepeatedEffectsTest {

  private static final String PAYROLL =
      """
      workflow main {
        task open: bank.open
        task quote: http.get { url: "https://rates.example" } after open
        foreach each: n in input.list after quote with { parallel: 1 } {
          task pay: bank.pay { n: n } undo { task back: bank.back }
          task note: bank.note { n: n } after pay
        }
        task mail: bank.mail after each
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mail   | declined |       | ''
          mail   | timeout  |       | resend mail possible
          mail   | declined | quote | each[0].note, each[0].pay, each[1].note, each[1].pay
          note 2 | declined |       | ''
          note 2 | timeout  |       | resend each[1].note possible
          mail   | timeout  | mail  | resend mail possible
          note 1 | declined | open  | each[0].pay, open
          """)
  void shouldNameOnlyTheEffectsOfTasksThatRunAgain(
      String request, String error, @Nullable String from, String expected) {
    // given
    TestWorld world = new TestWorld(PAYROLL);
    world.failing.put(request, error);
    world.start("{'list':[1,2]}");

    // when
    List<String> named = repeats(world, Retry.from(from));

    // then
    assertEquals(expected, String.join(", ", named));
  }

  @Test
  void shouldNameATaskInABranchOfSteps() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { steps { task a: core.noop  if input.n > 0 { task pay: bank.pay }  task"
                + " mail: bank.mail } }");
    world.failing.put("mail", "declined");
    world.start("{'n':1}");

    // when, then
    assertEquals(List.of("pay"), repeats(world, Retry.from("a")));
  }

  @Test
  void shouldNotTrustTheKeyOfATaskThatMayStartOnlyOnce() {
    // given
    TestWorld world =
        new TestWorld("workflow main { task pay: bank.pay with { at_most_once: true } }");
    world.failing.put("pay", "timeout");
    world.start("{}");

    // when, then
    assertEquals(List.of("pay possible"), repeats(world, new Retry.Continue()));
  }

  @Test
  void shouldNotNameASkippedTask() {
    // given
    TestWorld world = new TestWorld(PAYROLL);
    world.failing.put("note 2", "timeout");
    world.start("{'list':[1,2]}");

    // when, then
    assertEquals(List.of(), repeats(world, new Retry.Repair("note", null)));
  }

  @Test
  void shouldSummarizeALongLoop() {
    // given
    TestWorld world = new TestWorld(PAYROLL);
    world.failing.put("mail", "timeout");
    world.start("{'list':" + IntStream.range(0, 150).boxed().toList() + "}");

    // when
    List<String> named = repeats(world, Retry.from("each"));

    // then
    assertEquals(53, named.size());
    assertTrue(named.containsAll(List.of("each[*].pay", "mail possible")), named::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          with { at_most_once: true } | timeout  | back possible
          with { at_most_once: true } | declined | ''
          ''                          | timeout  | ''
          """)
  void shouldNameAnUndoInDoubtThatNoKeyProtects(String options, String error, String expected) {
    // given
    String steps =
        "steps { task pay: bank.pay undo { task back: bank.back %s }  fail no: \"no\" }"
            .formatted(options);
    TestWorld own = TestWorld.upgraded("workflow main { " + steps + " }");
    TestWorld inner =
        TestWorld.upgraded(
            "workflow main { steps { workflow sale: child {} } } workflow child { " + steps + " }");

    for (TestWorld world : List.of(own, inner)) {
      world.failing.put("back", error);
      world.start("{}");

      // when, then
      assertEquals(
          world == own || expected.isEmpty() ? expected : "sale." + expected,
          String.join(", ", repeats(world, new Retry.Continue())));
      assertEquals(List.of(), repeats(world, new Retry.Repair("back", null)));
    }
  }

  @Test
  void shouldNameATaskOfOnFailureInDoubtThatNoKeyProtects() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            """
            workflow main {
              steps { task pay: bank.pay undo { task back: bank.back }  fail no: "no" }
              on failure { task tell: bank.tell with { at_most_once: true } }
            }
            """);
    world.failing.put("tell", "timeout");
    world.start("{}");

    // when, then
    assertEquals(List.of("tell possible"), repeats(world, new Retry.Continue()));
  }

  @Test
  void shouldRunTheHeldUndoOfACommitWithoutAcceptance() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            "workflow main { steps { task add: sql.query undo { task drop: sql.query } } }");
    world.failing.put("add", "timeout");
    world.start("{}");
    assertEquals("failed compensation_failed", world.status());
    assertEquals(List.of("add"), world.requests);

    // when
    List<MoveEffect> effects = effects(world, new Retry.Continue());
    world.retry(null);

    // then
    assertTrue(effects.stream().noneMatch(it -> it.kind().needsAcceptance()), effects::toString);
    assertEquals(List.of("add", "drop"), world.requests);
  }

  @Test
  void shouldTrustTheKeyOfAMessageOnlyWithinTheDedupWindow() {
    // given
    TestWorld world = new TestWorld("workflow main { task send: message.send }");
    world.failing.put("send", "timeout");
    world.start("{}");
    assertEquals(List.of("resend send possible"), repeats(world, new Retry.Continue()));

    // when
    world.advance(world.rig.engine.gauges().limits().dedupWindowMillis());

    // then
    assertEquals(List.of("send possible"), repeats(world, new Retry.Continue()));
  }

  @Test
  void shouldNameARefusalOnlyIfItWouldRunTheBlock() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            "workflow main { steps { task pay: bank.pay on refusal { fail no: \"no\" } } }");
    world.failing.put("pay", "timeout");
    world.start("{}");
    assertFalse(namesRefusal(world));

    // when
    world.failing.put("pay", "declined");
    world.retry(null);

    // then
    assertTrue(world.error().contains("'on refusal' has not run"), world::error);
    assertTrue(namesRefusal(world));
  }

  private static boolean namesRefusal(TestWorld world) {
    return effects(world, new Retry.Continue()).stream()
        .anyMatch(it -> it.kind() == MoveEffect.Kind.REFUSAL);
  }

  private static List<MoveEffect> effects(TestWorld world, Retry way) {
    MovePreview preview =
        world.rig.engine.previewRepair(
            new Command.RetryInstance(world.instance(), way), world.rig.now);
    assertEquals(Outcome.Done.DONE, preview.outcome());
    return preview.effects();
  }

  private static List<String> repeats(TestWorld world, Retry way) {
    return effects(world, way).stream()
        .filter(it -> it.kind() == MoveEffect.Kind.REPEAT || it.kind() == MoveEffect.Kind.RESEND)
        .map(
            it ->
                (it.kind() == MoveEffect.Kind.RESEND ? "resend " : "")
                    + it.step()
                    + " "
                    + it.detail())
        .map(String::strip)
        .sorted()
        .toList();
  }
}
