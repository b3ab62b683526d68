package io.distric.workflow.decide.repair;

import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Retry;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.FlowSketch;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Instances are moved to a corrected version of their workflow. */
final class MovesTest {

  @Test
  void shouldContinueAFailedInstanceWithTheCorrectedTask() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b").type("old").after("a")));
    Applied started = rig.start("f", "{}");
    rig.fail(only(rig.complete(only(started), "{}")), "no_luck", false);
    UUID id = EngineRig.instance(started);

    // when
    Applied wrongType = move(rig, 2, id, flow("f", task("a"), task("b").type("new").after("a")));
    Applied missing = move(rig, 3, id, flow("f", task("b").type("old")));
    Applied moved =
        move(rig, 4, id, flow("f", task("first"), task("a"), task("b").type("old").after("a")));
    Applied retried = rig.apply(new Command.RetryInstance(id, new Retry.Continue()));

    // then
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(wrongType));
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(missing));
    assertEquals(List.of(Outcome.Done.DONE), moved.outcomes());
    assertEquals(List.of("first", "b"), steps(retried));
    // 'first' has the task id that 'a' had.
    Assignment first = EngineRig.of(retried, "first");
    assertEquals(id + ":first 2", first.idempotencyKey() + " " + first.attempt());
  }

  @Test
  void shouldReplaceStepsOfAFailedInstanceThatHaveNotStarted() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f", task("a"), task("b").after("a"), task("c").after("b"))
                .onFailure(false, task("alert")));
    Applied started = rig.start("f", "{}");
    Applied failed = rig.fail(only(started), "no_luck", false);
    rig.complete(only(failed), "{}");
    UUID id = EngineRig.instance(started);

    // when
    Applied moved = move(rig, 2, id, flow("f", task("a")).onFailure(false, task("mail")));
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
    Applied retried = rig.apply(new Command.RetryInstance(id, new Retry.Continue()));
    InstanceRecord record = finished(rig.complete(only(retried), "{}"));

    // then
    assertEquals(List.of(Outcome.Done.DONE), moved.outcomes());
    assertEquals(Status.COMPLETED, record.status());
  }

  @Test
  void shouldNotMoveAnInstanceWhoseLoopMayHaveToBeUndone() {
    // given
    Step.Foreach loop =
        new Step.Foreach(
            "each",
            "item",
            path("input.list"),
            Optional.empty(),
            Optional.empty(),
            List.of(task("book").undo("cancel").build()),
            List.of(),
            false,
            Optional.empty(),
            Span.NONE);
    EngineRig rig =
        new EngineRig(flow("f").step(loop).step(task("pay").after("each").build()).onFailure(true));
    Applied started = rig.start("f", "{\"list\":[1]}");
    Applied pays = rig.complete(only(started), "{}");
    UUID id = EngineRig.instance(started);

    // when
    Applied refused =
        move(
            rig,
            2,
            id,
            flow("f", task("check"))
                .step(loop)
                .step(task("pay").after("each").build())
                .onFailure(true));
    Applied undoes = rig.fail(only(pays), "no_luck", false);

    // then
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(refused));
    assertEquals(List.of("cancel"), steps(undoes));
  }

  @Test
  void shouldMoveAnOpenInstanceAndStartItsNewTasks() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a"), task("b").after("a")));
    rig.reservations = List.of();
    Applied started = rig.start("f", "{}");
    UUID id = EngineRig.instance(started);
    rig.reservations = List.of(EngineRig.WORKER);

    // when
    Applied moved = move(rig, 2, id, flow("f", task("x"), task("a"), task("b").after("x", "a")));
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
    Applied refused = move(rig, 3, id, flow("f", task("a"), task("x")));
    rig.complete(EngineRig.of(moved, "x"), "{}");
    Applied joined = rig.complete(EngineRig.of(moved, "a"), "{}");
    InstanceRecord record = finished(rig.complete(only(joined), "{}"));

    // then
    assertEquals(2, moved.assignments().size());
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(refused));
    assertEquals(Status.COMPLETED, record.status());
    assertEquals(2, record.version());
  }

  @Test
  void shouldMoveAReadyTaskToAVersionWithFewerSteps() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("b").after("a"), task("a")));
    rig.reservations = List.of();
    UUID id = EngineRig.instance(rig.start("f", "{}"));
    rig.reservations = List.of(EngineRig.WORKER);

    // when
    Applied moved = move(rig, 2, id, flow("f", task("a")));

    // then
    assertEquals(List.of("a"), steps(moved));
  }

  /** Moves an instance to a version that did not exist before, after a dry run. */
  private static Applied move(EngineRig rig, long version, UUID instance, FlowSketch next) {
    rig.workflows.put("f", next.build());
    Entry.Definition definition = new Entry.Definition("f", version, EngineRig.bytes("{}"));
    Command.MoveInstance move = new Command.MoveInstance(instance, version, List.of(definition));
    byte[] before = EngineRig.snapshot(rig.engine);
    List<Outcome> predicted =
        rig.engine.previewMoves(List.of(move), rig.now).stream().map(MovePreview::outcome).toList();
    assertFalse(rig.engine.hasDefinition("f", version));
    assertArrayEquals(before, EngineRig.snapshot(rig.engine));
    Applied applied = rig.apply(move);
    assertEquals(applied.outcomes(), predicted);
    return applied;
  }
}
