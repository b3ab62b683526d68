package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A start with {@code "replace"} does not repeat the effects that a point of no return keeps. */
final class ReplacementsTest {

  private static final String ORDER =
      """
      workflow main {
        key input.id ?? "a" with { on_running: "replace" }
        steps {
          task charge: x.y undo { task refund: x.y }
          task ship: x.y
          wait delivery: 1d
        }
        on failure { task alert: x.y }
      }
      """;

  private final TestWorld world = new TestWorld(ORDER);

  @Test
  void shouldFailEachSuccessorWithTheKey() {
    // given
    UUID first = replaceFirst();
    assertEquals("failed already_running", world.status());

    // when
    world.start("{}");

    // then
    assertEquals("point_of_no_return", Objects.requireNonNull(world.record(first).error()).code());
    assertEquals("failed already_running", world.status());
    assertTrue(world.error().contains(first.toString()), world::error);
    world.start("{'id':'b'}");
    assertEquals("charge ship alert alert alert charge ship", effects());
  }

  @Test
  void shouldRetryTheSuccessorOnlyAfterTheUndo() {
    // given
    UUID first = replaceFirst();
    Command.RetryInstance retry = new Command.RetryInstance(world.instance(), Retry.from(null));
    Outcome predicted = world.rig.engine.previewRepair(retry, world.rig.now).outcome();
    assertEquals(predicted, world.run(retry).outcomes().getFirst());
    assertTrue(GuardRig.text(predicted).contains(first.toString()), predicted::toString);

    // when
    world.run(new Command.RetryInstance(first, new Retry.UndoOnly(false)));
    world.run(retry);
    world.advance(MoveRig.DAY);

    // then
    assertEquals("completed", world.status());
    assertEquals("charge ship alert alert refund charge ship", effects());
  }

  @Test
  void shouldAdviseFirstTheWayThatRepeatsNothing() {
    // given
    UUID first = replaceFirst();
    String error = world.error();

    // when
    world.run(new Command.RetryInstance(first, Retry.from(null)));
    world.run(new Command.DiscardDeadLetter(world.instance()));
    world.advance(MoveRig.DAY);

    // then
    String advice = ".*repair that instance, and to discard this one.*that remain are repeated.*";
    assertTrue(error.matches(advice), error);
    assertEquals("completed", world.record(first).status().word());
    assertEquals("charge ship alert alert", effects());
  }

  @Test
  void shouldStoreTheErrorOfTheEarlierLevelUntilTheUpgrade() {
    // given
    TestWorld earlier = new TestWorld(ORDER, EngineFeature.REPLACEMENTS_BY_RECORD.level() - 1);
    earlier.start("{}");

    // when
    earlier.start("{}");

    // then
    String end =
        "was cancelled behind its point of no return; undo or discard that instance, and then retry"
            + " this one";
    assertTrue(earlier.error().endsWith(end), earlier::error);
  }

  @Test
  void shouldStartAfterTheDeadLetterIsDiscarded() {
    // given
    world.run(new Command.DiscardDeadLetter(replaceFirst()));

    // when
    world.start("{}");

    // then
    assertEquals("charge ship alert alert charge ship", effects());
  }

  @Test
  void shouldLetAnOperatorRestartTheReplacedInstance() {
    // given
    InstanceRecord first = world.rig.engine.forNewStart(replaceFirst()).orElseThrow();
    TaggedFields fields = Starter.ofRetry(first.fields(), "otto");
    Command.Run run = new Command.Run("", "main", 1, first.input(), Options.NONE, fields);
    String id = Starter.RETRY_PREFIX + first.id();
    Command restart = EngineRig.message(Starter.RETRIES, id, List.of(run), List.of());

    // when
    UUID restarted = GuardRig.instance(world.run(restart).outcomes().getFirst());
    world.advance(MoveRig.DAY);

    // then
    assertEquals("completed", world.record(restarted).status().word());
  }

  @ParameterizedTest
  @CsvSource({
    "charge ship mail, mail=refused, true",
    "charge ship mail, ship=timeout, true",
    "charge commit mail, mail=refused, true",
    "charge ship hold mail, mail=refused release=refused, true",
    "child, mail=refused, true",
    "loop, mail=refused, true",
    "ship mail, ship=timeout, true",
    "ship mail, mail=refused, false",
    "charge ship mail, ship=refused, false",
    "charge ship mail, ship=refused refund=refused, false",
    "charge ship mail, charge=timeout refund=refused, false",
    "note mail, note=timeout mail=refused, false"
  })
  void shouldDecideByTheRecordOfAFailedInstance(String steps, String failures, boolean isStopped) {
    // given
    TestWorld failed = failedWorld(steps, failures, EngineFeature.LEVEL_MAX);
    UUID first = failed.instance();
    List<String> requests = List.copyOf(failed.requests);

    // when
    failed.start("{}");

    // then
    assertEquals(isStopped ? "failed already_running" : "completed", failed.status());
    assertEquals(isStopped, requests.equals(failed.requests));
    assertTrue(!isStopped || failed.error().contains(first.toString()));
  }

  @Test
  void shouldStartAfterAnOperatorHasUndoneTheFailedInstance() {
    // given
    TestWorld failed = failedWorld("charge ship mail", "ship=timeout", EngineFeature.LEVEL_MAX);
    failed.run(new Command.RetryInstance(failed.instance(), new Retry.UndoOnly(false)));

    // when
    failed.start("{}");

    // then
    assertEquals("completed", failed.status());
  }

  @Test
  void shouldKeepTheDecisionOfTheEarlierLevelUntilTheUpgrade() {
    // given
    int level = EngineFeature.REPLACEMENTS_BY_RECORD.level();
    TestWorld failed = failedWorld("charge ship mail", "mail=refused", level - 1);
    failed.start("{}");
    assertEquals("completed", failed.status());

    // when
    failed.run(new Command.RaiseLevel(level));
    failed.start("{}");

    // then
    assertEquals("failed already_running", failed.status());
  }

  /** Runs an instance with failures, which then end. */
  private static TestWorld failedWorld(String steps, String failures, int level) {
    String text =
        """
        workflow main {
          key "a" with { on_running: "replace" }
          steps { %s }
        }
        workflow part { steps { %s } }
        """
            .formatted(text(steps), text("charge ship mail"));
    TestWorld failed = new TestWorld(text, level);
    for (String failure : failures.split(" ", -1)) {
      String[] taskAndCode = failure.split("=", 2);
      failed.failing.put(taskAndCode[0], taskAndCode[1]);
    }
    failed.start("{}");
    failed.advance(MoveRig.DAY);
    failed.failing.clear();
    return failed;
  }

  private static String text(String steps) {
    return Stream.of(steps.split(" ", -1))
        .map(
            step ->
                switch (step) {
                  case "charge" -> "task charge: x.y undo { task refund: x.y }";
                  case "hold" -> "task hold: x.y undo { task release: x.y }";
                  case "note" -> "task note: x.y with { optional: true }";
                  case "commit" -> step;
                  case "child" -> "workflow sub: part";
                  case "loop" -> "foreach lines: line in [1] { " + text("charge ship mail") + " }";
                  default -> "task " + step + ": x.y";
                })
        .collect(Collectors.joining("\n"));
  }

  private UUID replaceFirst() {
    world.start("{}");
    UUID first = world.instance();
    world.start("{}");
    return first;
  }

  private String effects() {
    return String.join(" ", world.effects);
  }
}
