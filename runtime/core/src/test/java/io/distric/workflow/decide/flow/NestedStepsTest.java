package io.distric.workflow.decide.flow;

import static io.distric.workflow.EngineRig.events;
import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.EngineRig.text;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.equal;
import static io.distric.workflow.TaskSketch.number;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class NestedStepsTest {

  private static final String THREE = "{\"list\":[1,2,3],\"by\":10}";

  @Test
  void shouldRunTheBodyForEachElementWithItsValueAndTheInput() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(2)).output("all", path("each.result")));

    // when
    Applied started = rig.start("f", THREE);
    Applied second = rig.complete(started.assignments().get(1), "\"b\"");
    Applied first = rig.complete(started.assignments().get(0), "\"a\"");
    Applied last = rig.complete(only(second), "\"c\"");

    // then
    assertEquals(
        List.of("{\"n\":1,\"by\":10}", "{\"n\":2,\"by\":10}"),
        started.assignments().stream().map(a -> text(a.input())).toList());
    assertEquals("{\"n\":3,\"by\":10}", text(only(second).input()));
    assertEquals(List.of(), steps(first));
    InstanceRecord record = last.finished().getLast();
    assertEquals(Status.COMPLETED, record.status());
    assertEquals(
        "{\"all\":[{\"t\":\"a\"},{\"t\":\"b\"},{\"t\":\"c\"}]}",
        text(Objects.requireNonNull(record.output())));
  }

  @Test
  void shouldShowTheTasksOfLoopsAsTasksOfTheWorkflow() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(1)));

    // when
    Applied started = rig.start("f", THREE);

    // then
    assertEquals(
        List.of("accepted", "started", "each running 0", "each[0].t running 1"), events(started));
    assertTrue(
        started.events().stream()
            .filter(Event.TaskChanged.class::isInstance)
            .allMatch(e -> ((Event.TaskChanged) e).instance().equals(EngineRig.instance(started))));
  }

  @Test
  void shouldRecordWhichLoopAnElementBelongsTo() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(1)));
    Applied started = rig.start("f", THREE);

    // when
    InstanceRecord element = finished(rig.complete(only(started), "{}"));

    // then
    InstanceRecord.Parent parent =
        new InstanceRecord.Parent(EngineRig.instance(started), "each[0]", true);
    assertEquals(parent, element.parent());
    assertFalse(InstanceFilter.ALL.matches(element));
  }

  @Test
  void shouldGiveEachElementAKeyThatDoesNotDependOnItsInstance() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(2)));

    // when
    Applied started = rig.start("f", THREE);

    // then
    UUID instance = EngineRig.instance(started);
    assertEquals(
        List.of(instance + ":each:0:t", instance + ":each:1:t"),
        started.assignments().stream().map(Assignment::idempotencyKey).toList());
  }

  @Test
  void shouldCompleteAnEmptyListImmediately() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(each(1))
                .step(task("end").after("each").build())
                .output("all", path("each.result")));

    // when
    Applied started = rig.start("f", "{\"list\":[]}");

    // then
    assertEquals(List.of("end"), steps(started));
  }

  @Test
  void shouldFailWithoutAList() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(1)));

    // when
    InstanceRecord record = finished(rig.start("f", "{\"list\":7}"));

    // then
    Event.Failure error = Objects.requireNonNull(record.error());
    assertEquals("foreach_no_list", error.code());
    assertEquals("'each' needs a list, but the value after 'in' is 7", error.message());
  }

  @Test
  void shouldCancelTheOtherElementsAndUndoAllWhenOneFails() {
    // given
    Step.Foreach loop = each(2, task("t").param("n", path("item")).undo("u").build());
    EngineRig rig = new EngineRig(flow("f").step(loop).onFailure(true));
    Applied started = rig.start("f", THREE);
    Applied second = rig.complete(started.assignments().get(0), "{}");

    // when
    List<String> after = new ArrayList<>();
    Applied applied = rig.fail(started.assignments().get(1), "broken", false);
    List<Assignment> open = new ArrayList<>(second.assignments());
    while (applied.finished().stream().noneMatch(r -> r.status() == Status.COMPENSATED)) {
      open.addAll(applied.assignments());
      Assignment next = open.removeFirst();
      after.add(next.step());
      applied = rig.complete(next, "{}");
    }

    // then
    InstanceRecord record = applied.finished().getLast();
    assertEquals(List.of("t", "u", "u"), after);
    assertEquals("broken", Objects.requireNonNull(record.error()).code());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  @Test
  void shouldRepeatUntilTheConditionIsTrue() {
    // given
    EngineRig rig =
        new EngineRig(flow("f").step(repeat(3)).output("last", path("poll.result.done")));

    // when
    Applied started = rig.start("f", "{}");
    Applied again = rig.complete(only(started), "{\"done\":1}");
    Applied early = rig.advance(999);
    Applied second = rig.advance(1);
    InstanceRecord record = rig.complete(only(second), "{\"done\":2}").finished().getLast();

    // then
    assertEquals(List.of(), steps(again));
    assertEquals(List.of(), steps(early));
    assertEquals(Status.COMPLETED, record.status());
    assertEquals("{\"last\":2}", text(Objects.requireNonNull(record.output())));
  }

  @Test
  void shouldReturnTheResultsOfLoopsInsideLoops() {
    // given
    Step.Foreach outer =
        new Step.Foreach(
            "outer",
            "row",
            path("input.rows"),
            Optional.empty(),
            Optional.empty(),
            List.of(each(1, task("t").build())),
            List.of(),
            false,
            Optional.empty(),
            Span.NONE);
    Step.Repeat rounds =
        new Step.Repeat(
            "rounds",
            equal(number(1), number(1)),
            Optional.empty(),
            Optional.empty(),
            1,
            List.of(),
            Optional.empty(),
            List.of(
                new Step.Foreach(
                    "cells",
                    "cell",
                    path("input.list"),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(task("c").build()),
                    List.of(),
                    false,
                    Optional.empty(),
                    Span.NONE)),
            List.of("outer"),
            false,
            Optional.empty(),
            Span.NONE);
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(outer)
                .step(rounds)
                .output("rows", path("outer.result"))
                .output("cells", path("cells.result")));

    // when
    Applied first = rig.complete(only(rig.start("f", "{\"rows\":[0],\"list\":[0]}")), "1");
    InstanceRecord record = rig.complete(only(first), "2").finished().getLast();

    // then
    assertEquals(
        "{\"rows\":[{\"each\":[{\"t\":1}]}],\"cells\":[{\"c\":2}]}",
        text(Objects.requireNonNull(record.output())));
  }

  @Test
  void shouldFailAfterTheLastRound() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(repeat(2)));

    // when
    rig.complete(only(rig.start("f", "{}")), "{}");
    InstanceRecord record = rig.complete(only(rig.advance(1000)), "{}").finished().getLast();

    // then
    Event.Failure error = Objects.requireNonNull(record.error());
    assertEquals("repeat_max", error.code());
    assertEquals("the condition of 'settle' was not true after 2 rounds", error.message());
  }

  @Test
  void shouldRestoreLoopsFromASnapshot() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(2)).output("all", path("each.result")));
    Applied started = rig.start("f", THREE);
    Applied next = rig.complete(started.assignments().getFirst(), "\"a\"");

    // when
    PartitionEngine restored = rig.restored();

    // then
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(restored));
    rig.engine = restored;
    rig.complete(started.assignments().getLast(), "\"b\"");
    InstanceRecord record = rig.complete(only(next), "\"c\"").finished().getLast();
    assertEquals(
        "{\"all\":[{\"t\":\"a\"},{\"t\":\"b\"},{\"t\":\"c\"}]}",
        text(Objects.requireNonNull(record.output())));
  }

  @Test
  @Tag("all")
  void shouldProcessTenThousandElements() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(100)));
    String list = String.join(",", Collections.nCopies(10_000, "{\"id\":\"element\"}"));

    // when
    Applied applied = rig.start("f", "{\"list\":[" + list + "]}");
    int most = 0;
    int done = 0;
    List<Assignment> open = new ArrayList<>(applied.assignments());
    while (!open.isEmpty()) {
      Assignment[] batch = open.toArray(Assignment[]::new);
      open.clear();
      done += batch.length;
      applied =
          rig.apply(
              List.of(batch).stream()
                  .map(a -> EngineRig.completion(a, "{}"))
                  .toArray(io.distric.command.Command[]::new));
      open.addAll(applied.assignments());
      most = Math.max(most, rig.engine.gauges().openInstances());
    }

    // then
    assertEquals(10_000, done);
    assertEquals(101, most);
    assertEquals(Status.COMPLETED, applied.finished().getLast().status());
    assertEquals(0, rig.engine.gauges().openInstances());
  }

  @Test
  void shouldProcessElementsWithoutTasksInSeveralEntries() {
    // given
    Step skipped = task("t").when(equal(path("item"), number(1))).build();
    EngineRig rig = new EngineRig(flow("f").step(each(10, skipped)));
    String list = String.join(",", Collections.nCopies(5000, "0"));

    // when
    Applied applied = rig.start("f", "{\"list\":[" + list + "]}");
    int most = applied.finished().size();
    int ended = most;
    while (rig.engine.gauges().openInstances() > 0) {
      applied = rig.advance(1);
      most = Math.max(most, applied.finished().size());
      ended += applied.finished().size();
    }

    // then
    assertTrue(most < 300, "in one entry: " + most);
    assertEquals(5001, ended);
    assertEquals(Status.COMPLETED, applied.finished().getLast().status());
  }

  @Test
  void shouldStartManyElementsInSeveralEntries() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(each(1000)));
    String list = String.join(",", Collections.nCopies(1001, "0"));

    // when
    List<Integer> started = new ArrayList<>();
    started.add(rig.start("f", "{\"list\":[" + list + "]}").assignments().size());
    while (started.getLast() > 0) {
      started.add(rig.advance(1).assignments().size());
    }

    // then
    assertEquals(List.of(250, 250, 250, 250, 0), started);
  }

  private static Step.Foreach each(int parallel) {
    return each(parallel, task("t").param("n", path("item")).param("by", path("input.by")).build());
  }

  private static Step.Foreach each(int parallel, Step body) {
    return new Step.Foreach(
        "each",
        "item",
        path("input.list"),
        Optional.of(parallel),
        Optional.empty(),
        List.of(body),
        List.of(),
        false,
        Optional.empty(),
        Span.NONE);
  }

  private static Step.Repeat repeat(int max) {
    Expr until = equal(path("poll.result.done"), number(2));
    return new Step.Repeat(
        "settle",
        until,
        Optional.of(Duration.ofSeconds(1)),
        Optional.empty(),
        max,
        List.of(),
        Optional.empty(),
        List.of(task("poll").build()),
        List.of(),
        false,
        Optional.empty(),
        Span.NONE);
  }
}
