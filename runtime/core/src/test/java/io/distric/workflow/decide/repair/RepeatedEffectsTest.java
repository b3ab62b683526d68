package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

  private static List<String> repeats(TestWorld world, Retry way) {
    MovePreview preview =
        world.rig.engine.previewRepair(
            new Command.RetryInstance(world.instance(), way), world.rig.now);
    assertEquals(Outcome.Done.DONE, preview.outcome());
    return preview.effects().stream()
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
