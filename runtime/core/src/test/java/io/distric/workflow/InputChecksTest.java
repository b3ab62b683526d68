package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.InputViolation;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.FieldChanges;
import io.distric.command.KeyLimit;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.ViolationText;
import io.distric.dsl.ast.Options;
import io.distric.dsl.match.Violation;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests starts whose input does not fit the declarations of the workflow. */
final class InputChecksTest {

  private static final String OPEN =
      """
      workflow main {
        input { cents: int, days: int = 7, note?: string, fees?: map<int> }
        task mail: a.mail { days: input.days }
      }
      """;

  private static final String STRICT =
      """
      workflow main {
        input { cents: int }
        defaults { strict_input: true }
        task mail: a.mail { cents: input.cents }
        on failure { task alarm: a.alarm { code: error.code } }
      }
      """;

  @Test
  void shouldRunTheInstanceAndListItsViolations() {
    // given
    TestWorld world = new TestWorld(OPEN);

    // when
    Applied applied = world.run(message("m", "{'note':5}"));

    // then: the sender does not learn the value
    assertEquals(
        List.of(
            new InputViolation("main", "/cents", "is missing"),
            new InputViolation("main", "/note", "must be a text")),
        SignalRig.receipt(applied).violations());
    assertEquals(
        List.of(
            new Violation("/cents", "is missing"),
            new Violation("/note", "must be a text, not the number 5")),
        ViolationText.read(
            world.record(EngineRig.instance(applied)).fields().text(Field.VIOLATIONS)));
    assertEquals(List.of("mail 7"), world.effects);
  }

  @Test
  void shouldRepeatTheViolationsForARepeatedMessage() {
    // given
    TestWorld world = new TestWorld(OPEN);
    world.run(message("m", "{}"));
    world.rig.engine = world.rig.restored();

    // when
    Applied again = world.run(message("m", "{}"));

    // then
    assertEquals(
        List.of(new InputViolation("main", "/cents", "is missing")),
        SignalRig.receipt(again).violations());
    assertNull(SignalRig.receipt(again).reply());
  }

  @Test
  void shouldShortenThePointersOfAReceipt() {
    // given
    String input = "{'cents':1,'fees':{'" + "k".repeat(100_000) + "':true}}";

    // when
    Applied applied = new TestWorld(OPEN).run(message("m", input));

    // then
    assertEquals(201, SignalRig.receipt(applied).violations().getFirst().pointer().length());
  }

  @Test
  void shouldListNothingForAValidInput() {
    // given
    TestWorld world = new TestWorld(STRICT);

    // when
    world.start("{'cents':5,'other':1}");

    // then
    assertEquals("completed", world.status());
    assertNull(world.end().fields().text(Field.VIOLATIONS));
  }

  @Test
  void shouldCheckNothingAtAnEarlierLevel() {
    // given
    TestWorld world = new TestWorld(STRICT, EngineFeature.INPUT_VIOLATIONS.level() - 1);

    // when
    Applied applied = world.run(message("m", "{}"));

    // then
    assertEquals(List.of(), SignalRig.receipt(applied).violations());
    assertNull(world.record(EngineRig.instance(applied)).fields().text(Field.VIOLATIONS));
    assertEquals(List.of("mail"), world.effects);
  }

  @Test
  void shouldFailAStrictWorkflowBeforeItsFirstStep() {
    // given
    TestWorld world = new TestWorld(STRICT);

    // when
    world.start("{'cents':1.5}");

    // then
    assertEquals("failed input_invalid", world.status());
    assertEquals(
        "the input of workflow 'main' is invalid: /cents must be a whole number", world.error());
    assertEquals(List.of("alarm input_invalid"), world.effects);
  }

  @Test
  void shouldCheckTheInputOfASchedule() {
    // given
    TestWorld open = new TestWorld(OPEN);
    TestWorld strict = new TestWorld(STRICT);

    // when
    Applied running = open.run(scheduled());
    strict.run(scheduled());

    // then
    assertEquals(
        List.of(new Violation("/cents", "is missing")),
        ViolationText.read(
            open.record(EngineRig.instance(running)).fields().text(Field.VIOLATIONS)));
    assertEquals(List.of("mail 7"), open.effects);
    assertEquals(List.of("alarm input_invalid"), strict.effects);
  }

  @Test
  void shouldFailTheStepOfAStrictChild() {
    // given
    TestWorld world =
        new TestWorld("workflow main { workflow inner: child }" + STRICT.replace("main", "child"));

    // when
    world.start("{}");
    String first = world.status();
    world.retry(null);

    // then
    assertEquals("failed input_invalid", first);
    assertEquals("failed input_invalid", world.status());
    assertEquals(List.of("alarm input_invalid"), world.requests.stream().distinct().toList());
  }

  @Test
  void shouldFailEachRetryUntilAVersionAcceptsTheInput() {
    // given
    TestWorld world = new TestWorld(STRICT);
    world.start("{'cents':1.5}");

    // when
    world.retry(null);
    String retried = world.status();
    world.move(STRICT.replace("cents: int", "cents: decimal"));
    world.retry(null);

    // then
    assertEquals("failed input_invalid", retried);
    assertEquals("completed", world.status());
    assertEquals("mail 1.5", world.effects.getLast());
  }

  @Test
  void shouldReplaceNoInstanceByOneThatFailsAtOnce() {
    // given
    TestWorld world = new TestWorld(STRICT.replace("task mail", "wait day: 1d\ntask mail"));
    TaggedFields replacing =
        TaggedFields.NONE
            .with(Field.BUSINESS_KEY, "k")
            .with(Field.KEY_LIMIT, new KeyLimit(KeyLimit.OnRunning.REPLACE, 1).toText());
    Applied valid = world.run(message("m1", "{'cents':1}", replacing));

    // when
    Applied invalid = world.run(message("m2", "{}", replacing));
    world.advance(86_400_000);

    // then
    assertEquals("failed", world.record(EngineRig.instance(invalid)).status().word());
    assertEquals("completed", world.record(EngineRig.instance(valid)).status().word());
  }

  private static Command scheduled() {
    byte[] nothing = TestWorld.json("{}");
    PlannedTime planned = new PlannedTime("nightly", EngineRig.START);
    return new Command.AcceptMessage(
        "schedule",
        "m",
        0,
        null,
        null,
        EngineRig.START,
        1,
        List.of(),
        nothing,
        FieldChanges.NONE,
        List.of(new Command.Run("", "main", 1, nothing, Options.NONE, TaggedFields.NONE)),
        List.of(),
        TaggedFields.NONE.with(Field.PLANNED_TIME, planned.toText()));
  }

  private static Command message(String id, String input) {
    return message(id, input, TaggedFields.NONE);
  }

  private static Command message(String id, String input, TaggedFields fields) {
    Command.Run run =
        new Command.Run("rule", "main", 1, TestWorld.json(input), Options.NONE, fields);
    return EngineRig.message("client", id, List.of(run), List.of());
  }
}
