package io.distric.workflow;

import static io.distric.workflow.EngineRig.instance;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.equal;
import static io.distric.workflow.TaskSketch.number;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.KeyLimit.OnRunning;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the limit of instances with the same business key, and delayed starts. */
final class BusinessKeyTest {

  private static final long MINUTE = 60_000;

  private final EngineRig rig =
      new EngineRig(flow("ship", task("pack").undo("unpack").retry(3, 60_000, 0)).onFailure(true));
  private int messages;

  @Test
  void shouldStartTheNextInstanceWhenTheFirstOneEnds() {
    // given
    Applied first = start("order-7", OnRunning.WAIT, 1);
    Applied second = start("order-7", OnRunning.WAIT, 1);
    Applied other = start("order-8", OnRunning.WAIT, 1);

    // when
    InstanceRecord waiting = find(instance(second));
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
    rig.engine = rig.restored();
    Applied ended = rig.complete(only(first), "{}");

    // then
    assertEquals(List.of("accepted", "pending"), EngineRig.events(second));
    assertEquals(Status.PENDING, waiting.status());
    assertEquals(
        "other instances with the business key 'order-7'",
        waiting.fields().text(Field.WAITING_FOR));
    assertEquals(waiting.fields().text(Field.WAITING_FOR), waiting.tasks().getFirst().waitingFor());
    assertEquals(1, other.assignments().size());
    assertEquals(instance(second), only(ended).instance());
    assertNull(find(instance(second)).fields().text(Field.WAITING_FOR));
  }

  @Test
  void shouldRunSeveralInstancesUpToTheLimit() {
    // given
    Applied first = start("k", OnRunning.WAIT, 2);
    Applied second = start("k", OnRunning.WAIT, 2);
    Applied third = start("k", OnRunning.WAIT, 2);
    Applied fourth = start("k", OnRunning.WAIT, 2);

    // when
    Applied afterSecond = rig.complete(only(second), "{}");
    Applied afterFirst = rig.complete(only(first), "{}");

    // then
    assertEquals(instance(third), only(afterSecond).instance());
    assertEquals(instance(fourth), only(afterFirst).instance());
  }

  @Test
  void shouldReturnTheRunningInstanceInsteadOfStartingAnother() {
    // given
    Applied first = start("order-7", OnRunning.SKIP, 1);

    // when
    Applied second = start("order-7", OnRunning.SKIP, 1);
    rig.complete(only(first), "{}");
    Applied third = start("order-7", OnRunning.SKIP, 1);

    // then
    assertEquals(instance(first), instance(second));
    assertEquals(List.of("accepted"), EngineRig.events(second));
    assertNotEquals(instance(first), instance(third));
    assertEquals(1, third.assignments().size());
  }

  @Test
  void shouldStartOnlyOneOfTwoRunsInTheSameMessage() {
    // given
    Command.Run run = run(fields("k", OnRunning.SKIP, 1));

    // when
    Applied applied = rig.apply(EngineRig.message("client", "m", List.of(run, run), List.of()));

    // then
    Outcome.Accepted receipt = (Outcome.Accepted) applied.outcomes().getFirst();
    assertEquals(receipt.instances().getFirst(), receipt.instances().getLast());
    assertEquals(1, applied.assignments().size());
  }

  @Test
  void shouldReplaceTheRunningInstanceAfterItsTasksAreUndone() {
    // given
    Applied first = start("k", OnRunning.REPLACE, 1);

    // when
    Applied second = start("k", OnRunning.REPLACE, 1);
    Applied third = start("k", OnRunning.REPLACE, 1);
    Applied undo = rig.complete(only(first), "{}");
    Applied last = rig.complete(only(undo), "{}");

    // then
    assertEquals(List.of(), second.assignments());
    assertEquals(Status.CANCELLED, EngineRig.finished(third).status());
    assertEquals(instance(second), EngineRig.finished(third).id());
    assertEquals("unpack", only(undo).step());
    assertEquals(Status.CANCELLED, EngineRig.finished(last).status());
    assertEquals(instance(third), only(last).instance());
  }

  @Test
  void shouldStartTheNextInstanceWhenAWaitingRetryIsCancelled() {
    // given
    Applied first = start("k", OnRunning.WAIT, 1);
    Applied second = start("k", OnRunning.WAIT, 1);
    rig.fail(only(first), "busy", true);

    // when
    Applied cancelled = rig.apply(new Command.CancelInstance(instance(first), "stop"));
    Applied later = rig.advance(2 * MINUTE);

    // then
    assertEquals(instance(second), only(cancelled).instance());
    assertEquals(List.of(), later.assignments());
  }

  @Test
  void shouldLetARetryWaitWhileAnotherInstanceRuns() {
    // given
    Applied first = start("k", OnRunning.WAIT, 1);
    Applied second = start("k", OnRunning.WAIT, 1);
    UUID failed = EngineRig.finished(rig.fail(only(first), "no_luck", false)).id();
    Command retry = new Command.RetryInstance(failed, new Retry.Continue());

    // when
    Applied queued = rig.apply(retry);
    Status waiting = find(failed).status();
    UUID running = rig.engine.withKey("ship", "k");
    InstanceRecord state = find(instance(second));
    Applied retried =
        rig.apply(new Command.CancelInstance(instance(second), "stop", true, Requester.UNKNOWN));

    // then
    assertEquals(List.of(), queued.assignments());
    assertEquals(Status.PENDING, waiting);
    assertEquals(Status.RUNNING, state.status());
    assertEquals(instance(second), running);
    assertEquals(failed, only(retried).instance());
    assertEquals(failed, rig.engine.withKey("ship", "k"));
    assertNull(rig.engine.withKey("ship", "other"));
  }

  @Test
  void shouldStartManyWaitingInstancesInSeveralEntries() {
    // given
    int count = 3000;
    Expr first = equal(path("input.n"), number(0));
    EngineRig many = new EngineRig(flow("ship", task("pack").when(first)));
    List<Command.Run> runs = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] input = EngineRig.bytes("{\"n\":" + i + "}");
      TaggedFields fields = fields("k", OnRunning.WAIT, 1);
      runs.add(new Command.Run("rule", "ship", 1, input, Options.NONE, fields));
    }
    Applied started = many.apply(EngineRig.message("client", "m", runs, List.of()));

    // when
    Applied applied = many.complete(only(started), "{}");
    List<UUID> ended = new ArrayList<>();
    int most = 0;
    for (int i = 0; i < 20; i++) {
      applied.finished().forEach(record -> ended.add(record.id()));
      most = Math.max(most, applied.finished().size());
      many.engine = many.restored();
      applied = many.advance(0);
    }

    // then
    assertEquals(((Outcome.Accepted) started.outcomes().getFirst()).instances(), ended);
    assertTrue(most < 1000, "in one entry: " + most);
  }

  @Test
  void shouldStartAtTheDelayedTime() {
    // given
    Applied accepted = start(delayed(TaggedFields.NONE));

    // when
    InstanceRecord waiting = find(instance(accepted));
    rig.engine = rig.restored();
    Applied early = rig.advance(9 * MINUTE);
    Applied due = rig.advance(MINUTE);

    // then
    assertEquals(Status.PENDING, waiting.status());
    assertEquals("its start at 2023-11-14T22:23:20Z", waiting.fields().text(Field.WAITING_FOR));
    assertEquals(List.of(), early.assignments());
    assertEquals("pack", only(due).step());
  }

  @Test
  void shouldReplaceADelayedInstanceImmediately() {
    // given
    Applied first = start(delayed(fields("k", OnRunning.REPLACE, 1)));
    rig.advance(5 * MINUTE);

    // when
    Applied second = start(delayed(fields("k", OnRunning.REPLACE, 1)));
    Applied due = rig.advance(10 * MINUTE);

    // then
    assertEquals(instance(first), EngineRig.finished(second).id());
    assertEquals(instance(second), only(due).instance());
  }

  @Test
  void shouldCountTheDeadlineFromTheDelayedStart() {
    // given
    Options options = deadline(Duration.ofMinutes(2));
    TaggedFields fields = delayed(fields("k", OnRunning.WAIT, 1));
    Applied first = rig.apply(message(new Command.Run("rule", "ship", 1, json(), options, fields)));
    start("k", OnRunning.WAIT, 1);

    // when
    Applied due = rig.advance(10 * MINUTE);
    Applied late = rig.advance(2 * MINUTE);

    // then
    assertEquals("pending", EngineRig.events(due).getLast());
    assertEquals(instance(first), EngineRig.finished(late).id());
    assertEquals(
        Optional.of("deadline"),
        Optional.ofNullable(EngineRig.finished(late).error()).map(error -> error.code()));
  }

  private Applied start(String key, OnRunning onRunning, int parallel) {
    return start(fields(key, onRunning, parallel));
  }

  private Applied start(TaggedFields fields) {
    return rig.apply(message(run(fields)));
  }

  private Command message(Command.Run run) {
    return EngineRig.message("client", "m" + messages++, List.of(run), List.of());
  }

  private static Command.Run run(TaggedFields fields) {
    return new Command.Run("rule", "ship", 1, json(), Options.NONE, fields);
  }

  private static byte[] json() {
    return EngineRig.bytes("{}");
  }

  private static TaggedFields fields(String key, OnRunning onRunning, int parallel) {
    return TaggedFields.NONE
        .with(Field.BUSINESS_KEY, key)
        .with(Field.KEY_LIMIT, new KeyLimit(onRunning, parallel).toText());
  }

  private TaggedFields delayed(TaggedFields fields) {
    return fields.with(Field.STARTS_AT, Long.toString(rig.now + 10 * MINUTE));
  }

  static Options deadline(Duration limit) {
    Options none = Options.NONE;
    return new Options(
        none.timeout(),
        none.retry(),
        none.priority(),
        Optional.of(limit),
        none.affinity(),
        none.idempotencyKey(),
        none.more());
  }

  private InstanceRecord find(UUID id) {
    return rig.engine.view().find(id).orElseThrow();
  }
}
