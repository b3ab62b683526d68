package io.distric.workflow.state.views;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Operators see what a task waits for, and its earlier attempts. */
final class WaitingForTest {

  @Test
  void shouldNameTheEventAndTheFailedAttempts() {
    // given
    Step.Wait answer =
        new Step.Wait(
            "answer",
            Optional.of("approved"),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            Step.Answer.ANY,
            Step.Limit.NONE,
            Optional.empty(),
            Span.NONE);
    EngineRig rig =
        new EngineRig(flow("f", task("a").retry(3, 90_000, 0), task("b").after("a")).step(answer));
    Applied started = rig.start("f", "{}");
    UUID id = EngineRig.instance(started);

    // when
    rig.fail(only(started), "busy", true);
    InstanceRecord instance = rig.engine.view().find(id).orElseThrow();

    // then
    assertEquals(
        "the next attempt at 2023-11-14T22:14:20Z", EngineRig.task(instance, "a").waitingFor());
    assertEquals("the end of 'a'", EngineRig.task(instance, "b").waitingFor());
    assertEquals("[\"b\"]", instance.fields().text(TaggedFields.Field.LATER_STEPS));
    assertEquals("the signal 'approved'", EngineRig.task(instance, "answer").waitingFor());
    assertEquals(
        "[{\"task_definition_id\":\"a\",\"attempt\":1,\"assigned_worker\":\"w1\","
            + "\"started_at\":\"2023-11-14T22:13:20.000Z\",\"completed_at\":\"2023-11-14T22:13:20.000Z\",\"error\":{\"code\":\"busy\",\"message\":\"busy"
            + " happened\"}}]",
        instance.fields().text(TaggedFields.Field.PAST_ATTEMPTS));
  }

  @Test
  void shouldNameTheTimeLimitThatAnUndoAwaitsAndThenItsOwnAttempts() {
    // given
    String flow =
        """
        workflow main {
          steps {
            task charge: bank.charge with { timeout: 1m } undo { task refund: bank.refund }
          }
        }
        """;
    EngineRig rig = new TestWorld(flow).rig;
    Applied started = rig.start("main", "{}");
    UUID id = EngineRig.instance(started);

    // when
    rig.fail(only(started), "http_504", false);

    // then
    assertEquals(
        "the time limit of 'charge' at 2023-11-14T22:14:20Z, as its request may still take effect",
        EngineRig.task(rig.engine.view().find(id).orElseThrow(), "refund").waitingFor());

    // when
    rig.now += 60_000;
    rig.fail(only(rig.apply(new Command.Advance())), "http_503", true);

    // then
    String next = EngineRig.task(rig.engine.view().find(id).orElseThrow(), "refund").waitingFor();
    assertTrue(String.valueOf(next).startsWith("the next attempt at "), next);
  }
}
