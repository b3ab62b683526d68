package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.refusal;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.equal;
import static io.distric.workflow.TaskSketch.number;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how loops end when several of their steps fail at the same time. */
final class NestedFailuresTest {

  private static final String THREE = "{\"list\":[1,2,3]}";

  @Test
  void shouldEndEachElementOnceIfTheLossOfAWorkerFailsAll() {
    // given
    EngineRig rig =
        new EngineRig(flow("f").step(each("each", path("input.list"), task("t").atMostOnce())));
    rig.start("f", THREE);

    // when
    Applied lost = rig.apply(new Command.LoseWorkers(List.of("s1"), 0));

    // then
    assertEquals(4, lost.finished().size());
    assertEquals(Status.FAILED, lost.finished().getLast().status());
    assertEquals(0, rig.engine.gauges().openInstances());
    assertEquals(0, rig.engine.gauges().runningTasks());
    assertEquals(List.of("t", "t", "t"), steps(rig.start("f", THREE)));
    assertEquals(3, rig.engine.gauges().runningTasks());
  }

  @Test
  void shouldStartNoMoreElementsAfterAFailure() {
    // given
    Step.Foreach loop =
        new Step.Foreach(
            "each",
            "item",
            path("input.list"),
            Optional.of(1000),
            Optional.empty(),
            List.of(task("t").undo("u").build()),
            List.of(),
            false,
            Optional.empty(),
            Span.NONE);
    EngineRig rig = new EngineRig(flow("f").step(loop).onFailure(true));
    String list = String.join(",", Collections.nCopies(1000, "0"));
    Applied started = rig.start("f", "{\"list\":[" + list + "]}");

    // when
    Applied failed = rig.fail(started.assignments().getFirst(), "broken", false);
    Applied later = rig.advance(1);

    // then
    assertEquals(List.of(), steps(failed));
    assertEquals(List.of(), steps(later));
  }

  @Test
  void shouldUndoEarlierTasksWhenTwoLoopsCannotStart() {
    // given
    Expr missing = path("input.none");
    EngineRig rig =
        new EngineRig(
            flow("f", task("book").undo("leave"))
                .step(each("one", missing, task("t"), "book"))
                .step(each("two", missing, task("u"), "book"))
                .onFailure(true));

    // when
    Applied failed = rig.complete(only(rig.start("f", "{}")), "{}");
    Applied undone = rig.complete(only(failed), "{}");

    // then
    assertEquals(List.of("leave"), steps(failed));
    assertEquals(List.of(), failed.finished());
    assertEquals(Status.COMPENSATED, EngineRig.finished(undone).status());
  }

  @Test
  void shouldReadTheListAgainWhenALoopWithoutAListIsRetried() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each("each", path("input.none"), task("t"))));
    UUID failed = EngineRig.finished(rig.start("f", "{}")).id();

    // when
    Applied again = rig.apply(new Command.RetryInstance(failed, new Retry.Continue()));

    // then
    InstanceRecord record = EngineRig.finished(again);
    assertEquals("foreach_no_list", Objects.requireNonNull(record.error()).code());
  }

  @Test
  void shouldRefuseASignalToAnElementThatHasEnded() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f").step(each("each", path("input.list"), task("t").undo("u"))).onFailure(true));
    InstanceRecord element =
        EngineRig.finished(rig.complete(rig.start("f", THREE).assignments().getFirst(), "{}"));

    // when
    Applied sent =
        rig.apply(new Command.SendSignal(element.id(), "go", EngineRig.bytes("{}"), "ann"));

    // then
    assertEquals(Outcome.Reason.NOT_FOUND, refusal(sent));
  }

  @Test
  void shouldNotWaitForStepsThatOnlyAnUndoReads() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(each("each", path("input.list"), task("t").undo("u", path("end.result"))))
                .step(task("end").after("each").build())
                .onFailure(true));

    // when
    Applied started = rig.start("f", "{\"list\":[1]}");

    // then
    assertEquals(List.of("end"), steps(rig.complete(only(started), "{}")));
  }

  @Test
  void shouldUndoALoopAfterAnInternalErrorInTheNextStep() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("loop", task("p"))
                .step(each("each", path("input.list"), task("t").undo("undo_t")))
                .step(task("b").after("each").when(equal(path("p.result.x"), number(1))).build())
                .onFailure(true));
    rig.diskLanguage = new FaultTest.Poisoned(rig.language());
    rig.engine = EngineRig.newEngine(new FaultTest.Poisoned(rig.language()));
    Applied started = rig.start("loop", "{\"list\":[1,2]}");
    rig.complete(started.assignments().getFirst(), "\"poison\"");
    rig.complete(started.assignments().get(1), "{}");

    // when
    Applied poisoned = rig.complete(started.assignments().getLast(), "{}");
    Applied undone = rig.complete(only(poisoned), "{}");
    Applied end = rig.complete(only(undone), "{}");

    // then
    assertEquals(Status.COMPENSATED, end.finished().getLast().status());
    assertEquals("internal", Objects.requireNonNull(end.finished().getLast().error()).code());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  private static Step.Foreach each(String id, Expr list, TaskSketch body, String... after) {
    return new Step.Foreach(
        id,
        "item",
        list,
        Optional.of(3),
        Optional.empty(),
        List.of(body.build()),
        List.of(after),
        false,
        Optional.empty(),
        Span.NONE);
  }
}
