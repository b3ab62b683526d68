package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.text;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests steps that run another workflow. */
final class ChildWorkflowTest {

  private final EngineRig rig =
      new EngineRig(
          flow("trip", task("flight").undo("cancel_flight"))
              .step(child("hotel", "flight"))
              .step(task("mail").after("hotel").build())
              .onFailure(true)
              .output("room", path("hotel.result.room")),
          flow("hotel", task("book").param("city", path("input.city")).undo("leave"))
              .output("room", path("book.result.room")));

  @Test
  void shouldReturnTheOutputOfTheChild() {
    // given
    Applied booked = rig.complete(only(start()), "{}");

    // when
    Applied roomFound = rig.complete(only(booked), "{\"room\":7}");
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
    InstanceRecord record = rig.complete(only(roomFound), "{}").finished().getLast();

    // then
    assertEquals("{\"city\":\"Rome\"}", text(only(booked).input()));
    assertEquals("{\"room\":7}", text(Objects.requireNonNull(record.output())));
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  @Test
  void shouldUndoTheChildBeforeEarlierTasks() {
    // given
    Applied booked = rig.complete(only(start()), "{}");
    Applied roomFound = rig.complete(only(booked), "{\"room\":7}");

    // when
    Applied applied = rig.fail(only(roomFound), "no_mail", false);
    List<String> undone = new ArrayList<>();
    while (!applied.assignments().isEmpty()) {
      undone.add(only(applied).step());
      applied = rig.complete(only(applied), "{}");
    }

    // then
    assertEquals(List.of("leave", "cancel_flight"), undone);
    assertEquals(Status.COMPENSATED, applied.finished().getLast().status());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  @Test
  void shouldFailWithTheErrorOfTheChild() {
    // given
    Applied booked = rig.complete(only(start()), "{}");

    // when
    Applied undo = rig.fail(only(booked), "full", false);
    InstanceRecord record = rig.complete(only(undo), "{}").finished().getLast();

    // then
    assertEquals("cancel_flight", only(undo).step());
    assertEquals("full", Objects.requireNonNull(record.error()).code());
    assertEquals("workflow 'hotel': full happened", record.error().message());
  }

  @Test
  void shouldCancelTheChildWithItsParent() {
    // given
    Applied started = start();
    UUID trip = EngineRig.instance(started);
    Applied booked = rig.complete(only(started), "{}");

    // when
    Applied waits = rig.apply(new Command.CancelInstance(trip, "enough"));
    Applied leaves = rig.complete(only(booked), "{}");
    Applied undo = rig.complete(only(leaves), "{}");
    Applied last = rig.complete(only(undo), "{}");

    // then
    assertEquals(List.of(), waits.assignments());
    assertEquals("leave", only(leaves).step());
    assertEquals("cancel_flight", only(undo).step());
    assertEquals(Status.CANCELLED, last.finished().getLast().status());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  @Test
  void shouldFailIfAChildEndsBeforeItsTasksAreUndone() {
    // given
    Applied booked = rig.complete(only(start()), "{}");

    // when
    Applied undo = endNow(booked);
    InstanceRecord record = rig.complete(only(undo), "{}").finished().getLast();

    // then
    assertEquals("cancel_flight", only(undo).step());
    assertEquals(Status.FAILED, record.status());
    assertEquals(
        "step 'hotel' could not undo its task: workflow 'hotel': step 'leave' could not undo its"
            + " task: its instance has ended at once: stop; it had failed by: workflow 'hotel':"
            + " stop",
        Objects.requireNonNull(record.error()).message());
  }

  @Test
  void shouldFailIfAChildEndsWhileItsTasksAreUndone() {
    // given
    Applied booked = rig.complete(only(start()), "{}");
    Applied roomFound = rig.complete(only(booked), "{\"room\":7}");
    Applied leaves = rig.fail(only(roomFound), "no_mail", false);

    // when
    Applied undo = endNow(leaves);
    InstanceRecord record = rig.complete(only(undo), "{}").finished().getLast();

    // then
    assertEquals("leave", only(leaves).step());
    assertEquals("cancel_flight", only(undo).step());
    assertEquals(Status.FAILED, record.status());
    assertEquals("compensation_failed", Objects.requireNonNull(record.error()).code());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  private Applied endNow(Applied running) {
    return rig.apply(
        new Command.CancelInstance(only(running).instance(), "stop", true, Requester.UNKNOWN));
  }

  private Applied start() {
    TaggedFields children =
        TaggedFields.NONE.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(Map.of("hotel", 1L)).toText());
    Command.Run run =
        new Command.Run(
            "rule", "trip", 1, EngineRig.bytes("{\"city\":\"Rome\"}"), Options.NONE, children);
    return rig.apply(EngineRig.message("client", "m", List.of(run), List.of()));
  }

  private static Step child(String id, String after) {
    return new Step.Child(
        id,
        "hotel",
        List.of(new Expr.Entry("city", path("input.city"))),
        List.of(after),
        Optional.empty(),
        false,
        Span.NONE);
  }
}
