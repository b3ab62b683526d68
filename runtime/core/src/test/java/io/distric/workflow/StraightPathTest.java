package io.distric.workflow;

import static io.distric.workflow.EngineRig.bytes;
import static io.distric.workflow.EngineRig.events;
import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static io.distric.workflow.EngineRig.text;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.Requester;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.match.Violation;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceIds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests workflows whose tasks all succeed, and queries on open instances. */
final class StraightPathTest {

  private final EngineRig rig =
      new EngineRig(
          flow(
                  "three",
                  task("a").param("id", path("input.id")),
                  task("b").after("a").param("from", path("a.result.value")),
                  task("c").after("b").param("who", path("message.id")))
              .output("sum", path("b.result.value"))
              .output("nothing", path("b.result.none")));

  @Test
  void shouldRunTasksOneAfterTheOtherAndReturnTheOutput() {
    // given
    Applied started = rig.start("three", "{\"id\":7}");
    Assignment a = only(started);

    // when
    Applied second = rig.complete(a, "{\"value\":1.50}");
    Assignment b = only(second);
    Applied third = rig.complete(b, "{\"value\":2}");
    Assignment c = only(third);
    Applied last = rig.complete(c, "{}");

    // then
    assertEquals("{\"id\":7}", text(a.input()));
    assertEquals("{\"from\":1.5}", text(b.input()));
    assertEquals("{\"who\":\"m-0\"}", text(c.input()));
    assertEquals(List.of("accepted", "started", "a running 1"), events(started));
    assertEquals(List.of("a completed 1", "b running 1"), events(second));
    assertEquals(List.of("c completed 1", "completed"), events(last));
    InstanceRecord record = finished(last);
    assertEquals(Status.COMPLETED, record.status());
    assertEquals("{\"sum\":2}", text(record.output()));
    assertEquals("{\"id\":7}", text(record.input()));
    assertEquals(List.of("a", "b", "c"), record.tasks().stream().map(t -> t.step()).toList());
    assertEquals(0, rig.engine.gauges().openInstances());
    assertEquals(0, rig.engine.gauges().runningTasks());
    assertEquals(Long.MAX_VALUE, rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldNotStoreTheViolationsOfTheMessageInTheInstance() {
    // given
    Command.Run run =
        new Command.Run("rule", "three", 1, bytes("{}"), Options.NONE, TaggedFields.NONE);
    List<Violation> violations = List.of(new Violation("/id", "is missing"));
    Command message =
        new Command.AcceptMessage(
            "client",
            "m",
            1,
            null,
            null,
            EngineRig.START,
            1,
            List.of("rule"),
            bytes("{}"),
            FieldChanges.NONE,
            List.of(run),
            List.of(),
            Command.AcceptMessage.fields("10.0.0.1", violations));

    // when
    Applied started = rig.apply(message);
    Command cancel =
        new Command.CancelInstance(EngineRig.instance(started), "stop", true, Requester.UNKNOWN);
    TaggedFields stored = finished(rig.apply(cancel)).fields();

    // then
    assertEquals("10.0.0.1", stored.text(TaggedFields.Field.SENDER));
    assertNull(stored.text(TaggedFields.Field.VIOLATIONS));
  }

  @Test
  void shouldFindTheInstanceOfATask() {
    // when
    Applied started = rig.start("three", "{}");

    // then
    Assignment a = only(started);
    assertEquals(a.instance(), EngineRig.instance(started));
    assertEquals(a.instance(), InstanceIds.instanceOf(a.task()));
    assertEquals(a.instance(), InstanceIds.instanceOf(a.instance()));
    assertEquals(8, a.instance().version());
    assertEquals(2, a.instance().variant());
    assertEquals(EngineRig.START, a.instance().getMostSignificantBits() >>> 16);
    assertEquals(a.task().toString(), a.idempotencyKey());
  }

  @Test
  void shouldKeepTasksReadyUntilSlotsAreReserved() {
    // given
    rig.reservations = List.of();
    Applied started = rig.start("three", "{}");

    // when
    rig.reservations = List.of(new Entry.SlotReservation("w9", "s9", List.of("core.noop"), 2));
    Applied later = rig.apply(new Command.Advance());

    // then
    assertEquals(List.of(), started.assignments());
    assertEquals("w9", only(later).worker());
    assertEquals("s9", only(later).session());
    assertArrayEquals(new int[] {1}, later.slotsUsed());
    assertEquals(0, rig.engine.gauges().readyTasks());
    assertEquals(List.of("s9"), List.copyOf(rig.engine.gauges().runningSessions()));
  }

  @Test
  void shouldReportAMissingDefinitionAndChangeNothing() {
    // given
    Command message = EngineRig.message("m", "three", "{}", Options.NONE);

    // when
    Applied missing =
        rig.apply(new Entry(rig.now, 1, rig.reservations, List.of(), List.of(message)));
    Applied again = rig.apply(message);

    // then
    assertEquals(List.of(new Outcome.DefinitionMissing("three", 1)), missing.outcomes());
    assertEquals(List.of(), missing.events());
    assertEquals(List.of("a"), steps(again));
    assertTrue(rig.engine.hasDefinition("three", 1));
    assertFalse(rig.engine.hasDefinition("three", 2));
  }

  @Test
  void shouldPublishWhatRulesEmitWithoutAnInstance() {
    // given
    Command.Emit emit = new Command.Emit("rule", "flagged", bytes("{}"));

    // when
    Applied applied =
        rig.apply(
            new Command.Advance(), EngineRig.message("client", "m", List.of(), List.of(emit)));

    // then
    assertEquals(List.of("accepted", "emitted flagged"), events(applied));
    assertEquals(
        new Outcome.Accepted(1, List.of("rule"), List.of(), 1, 0, false),
        applied.outcomes().get(1));
  }

  @Test
  void shouldNotLetTheTimeGoBack() {
    // given
    rig.start("three", "{}");

    // when
    rig.now -= 5000;
    Applied later = rig.start("three", "{}");

    // then
    assertEquals(EngineRig.START, later.events().getFirst().time());
    assertEquals(EngineRig.START, rig.engine.gauges().now());
  }

  @Test
  void shouldFindOpenAndFailedInstancesByTheirIds() {
    // given
    Applied open = rig.start("three", "{}");
    Applied failed = rig.start("three", "{}");

    // when
    rig.fail(only(failed), "broken", false);

    // then
    assertEquals(Status.RUNNING, status(open));
    assertEquals(Status.FAILED, status(failed));
    assertTrue(rig.engine.find(new java.util.UUID(1, 2)).isEmpty());
  }

  private Status status(Applied started) {
    return rig.engine.find(EngineRig.instance(started)).orElseThrow().status();
  }
}
