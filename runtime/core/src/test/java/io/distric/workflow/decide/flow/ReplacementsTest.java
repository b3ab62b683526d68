package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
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
import org.junit.jupiter.api.Test;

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
