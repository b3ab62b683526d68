package io.distric.workflow.decide.flow;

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

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class WaitsTest {

  @Test
  void shouldContinueWithThePayloadAndTheSenderOfASignal() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(signal("answer", "approved", Optional.empty()))
                .output("ok", path("answer.result.ok"))
                .output("by", path("answer.sender")));
    UUID instance = EngineRig.instance(rig.start("f", "{}"));

    // when
    Applied other = send(rig, instance, "refused", "{}");
    InstanceRecord record = finished(send(rig, instance, "approved", "{\"ok\":true}"));

    // then
    assertEquals(List.of(Outcome.Done.DONE), other.outcomes());
    assertEquals("{\"ok\":true,\"by\":\"ann\"}", text(Objects.requireNonNull(record.output())));
  }

  @Test
  void shouldKeepSignalsInOrderUntilAStepWaits() {
    // given
    Step.Wait first = signal("one", "vote", Optional.empty());
    Step.Wait second =
        new Step.Wait(
            "two",
            Optional.of("vote"),
            Optional.empty(),
            Optional.empty(),
            List.of("one"),
            false,
            Optional.empty(),
            Step.Answer.ANY,
            Step.Limit.NONE,
            Optional.empty(),
            Span.NONE);
    Step.Wait afterTask =
        new Step.Wait(
            first.id(),
            first.signal(),
            first.length(),
            first.timeout(),
            List.of("t"),
            false,
            Optional.empty(),
            Step.Answer.ANY,
            Step.Limit.NONE,
            Optional.empty(),
            Span.NONE);
    EngineRig rig =
        new EngineRig(
            flow("f", task("t"))
                .step(afterTask)
                .step(second)
                .output("one", path("one.result"))
                .output("two", path("two.result")));
    Applied started = rig.start("f", "{}");
    UUID instance = EngineRig.instance(started);
    send(rig, instance, "vote", "1");
    send(rig, instance, "vote", "2");
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));

    // when
    InstanceRecord record = finished(rig.complete(only(started), "{}"));

    // then
    assertEquals("{\"one\":1,\"two\":2}", text(Objects.requireNonNull(record.output())));
  }

  @Test
  void shouldFailWhenTheSignalDoesNotArriveInTime() {
    // given
    EngineRig rig =
        new EngineRig(
            flow("f").step(signal("answer", "approved", Optional.of(Duration.ofHours(4)))));
    rig.start("f", "{}");

    // when
    Applied early = rig.advance(Duration.ofHours(4).toMillis() - 1);
    InstanceRecord record = finished(rig.advance(1));

    // then
    assertEquals(List.of(), early.finished());
    Event.Failure error = Objects.requireNonNull(record.error());
    assertEquals("timeout", error.code());
    assertEquals("signal 'approved' did not arrive within 4h", error.message());
  }

  @Test
  void shouldWaitForATime() {
    // given
    Expr tenMinutes = new Expr.Literal(new Value.Length(Duration.ofMinutes(10)), Span.NONE);
    Step.Wait pause =
        new Step.Wait(
            "pause",
            Optional.empty(),
            Optional.of(tenMinutes),
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            Step.Answer.ANY,
            Step.Limit.NONE,
            Optional.empty(),
            Span.NONE);
    EngineRig rig = new EngineRig(flow("f").step(pause).step(task("t").after("pause").build()));
    rig.start("f", "{}");

    // when
    Applied early = rig.advance(599_999);
    Applied due = rig.advance(1);

    // then
    assertEquals(List.of(), steps(early));
    assertEquals(List.of("t"), steps(due));
  }

  @Test
  void shouldWaitUntilTheEndOfTheWorkflowIfTheTimeIsTooLong() {
    // given
    Expr length = new Expr.Literal(new Value.Length(Duration.ofSeconds(Long.MAX_VALUE)), Span.NONE);
    Step.Wait pause =
        new Step.Wait(
            "pause",
            Optional.empty(),
            Optional.of(length),
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            Step.Answer.ANY,
            Step.Limit.NONE,
            Optional.empty(),
            Span.NONE);
    EngineRig rig = new EngineRig(flow("f").step(pause));

    // when
    Applied started = rig.start("f", "{}");

    // then
    assertEquals(List.of(), started.finished());
    assertEquals(Long.MAX_VALUE, rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldGiveASignalToAStepInALoop() {
    // given
    Step.Foreach loop =
        new Step.Foreach(
            "each",
            "item",
            path("input.list"),
            Optional.of(2),
            Optional.empty(),
            List.of(signal("answer", "vote", Optional.empty())),
            List.of(),
            false,
            Optional.empty(),
            Span.NONE);
    EngineRig rig = new EngineRig(flow("f").step(loop).output("all", path("each.result")));
    UUID instance = EngineRig.instance(rig.start("f", "{\"list\":[1,2,3]}"));

    // when
    Applied last = send(rig, instance, "vote", "1");
    for (int vote = 2; vote <= 3; vote++) {
      last = send(rig, instance, "vote", String.valueOf(vote));
    }

    // then
    assertEquals(
        "{\"all\":[{\"answer\":1},{\"answer\":2},{\"answer\":3}]}",
        text(Objects.requireNonNull(last.finished().getLast().output())));
  }

  @Test
  void shouldReadAWaitInALoopFromOutside() {
    // given
    Step.Repeat votes =
        repeat("votes", path("answer.result"), signal("answer", "vote", Optional.empty()));
    EngineRig rig =
        new EngineRig(
            flow("f")
                .step(repeat("outer", path("answer.result"), votes))
                .output("result", path("answer.result"))
                .output("by", path("answer.sender"))
                .output("status", path("answer.status")));
    UUID instance = EngineRig.instance(rig.start("f", "{}"));

    // when
    send(rig, instance, "vote", "1");
    rig.engine = rig.restored();
    rig.advance(1);
    Applied last = send(rig, instance, "vote", "2");

    // then
    assertEquals(
        "{\"result\":2,\"by\":\"ann\",\"status\":\"completed\"}",
        text(Objects.requireNonNull(last.finished().getLast().output())));
  }

  @Test
  void shouldCancelAWait() {
    // given
    EngineRig rig = new EngineRig(flow("f").step(signal("answer", "approved", Optional.empty())));
    UUID instance = EngineRig.instance(rig.start("f", "{}"));

    // when
    InstanceRecord record = finished(rig.apply(new Command.CancelInstance(instance, "enough")));

    // then
    assertEquals(Status.CANCELLED, record.status());
  }

  @Test
  void shouldLimitTheMemoryOfSignalsThatNoStepHasUsed() {
    // given
    EngineRig rig = new EngineRig(flow("f", task("a")));
    UUID instance = EngineRig.instance(rig.start("f", "{}"));
    String payload = "\"" + "x".repeat(5 << 20) + "\"";

    // when
    Applied kept = send(rig, instance, "s", payload);
    Applied refused = send(rig, instance, "s", payload);

    // then
    assertEquals(List.of(Outcome.Done.DONE), kept.outcomes());
    assertEquals(Outcome.Reason.OVERLOADED, EngineRig.refusal(refused));
  }

  private static Applied send(EngineRig rig, UUID instance, String name, String payload) {
    return rig.apply(new Command.SendSignal(instance, name, EngineRig.bytes(payload), "ann"));
  }

  /** Returns a loop that ends when a value is 2. */
  private static Step.Repeat repeat(String id, Expr value, Step inside) {
    return new Step.Repeat(
        id,
        equal(value, number(2)),
        Optional.empty(),
        Optional.empty(),
        9,
        List.of(),
        Optional.empty(),
        List.of(inside),
        List.of(),
        false,
        Optional.empty(),
        Span.NONE);
  }

  private static Step.Wait signal(String id, String name, Optional<Duration> timeout) {
    return new Step.Wait(
        id,
        Optional.of(name),
        Optional.empty(),
        timeout,
        List.of(),
        false,
        Optional.empty(),
        Step.Answer.ANY,
        Step.Limit.NONE,
        Optional.empty(),
        Span.NONE);
  }
}
