package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static io.distric.workflow.decide.StartRig.effects;
import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InputViolation;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Pause;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.ViolationText;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests runs with the option {@code batch}. */
final class BatchesTest {

  private static final String RULE =
      """
      const QUIET = 5m
      rule collect {
        when n is present
        run main { n: n } with { key: c, batch: { max: 3, quiet: QUIET, within: 8m } }
      }
      """;
  private static final String MAIL = "task mail: mail.send { n: map(input.items, it => it.n) }";
  private static final String APPROVAL =
      "workflow main { wait ok: signal(\"ok\") with { separate: true } }";

  private StartRig rig = new StartRig(RULE + "workflow main { " + MAIL + " }");

  @Test
  void shouldStartOneInstanceForEachKeyAfterTheQuietTime() {
    // given
    Outcome.Accepted first = send(1);
    rig.world.advance(MINUTE);
    Outcome.Accepted second = send(2);
    rig.world.advance(MINUTE);
    rig.send("{'c':'other','n':9}");

    // when
    rig.world.advance(4 * MINUTE - 1);
    InstanceRecord waiting = rig.open(instance(first));
    rig.world.advance(1);

    // then
    assertEquals("batched", effects(first));
    assertEquals(first.starts(), second.starts());
    assertEquals(
        "more items (2 of 3), or its start at 2023-11-14T22:19:20Z",
        waiting.fields().text(Field.WAITING_FOR));
    rig.assertRequests("mail [1 2]");
  }

  @Test
  void shouldStartWithinItsLimitAndGiveALateItemItsOwnBatch() {
    // given
    send(1);
    rig.world.advance(4 * MINUTE);
    send(2);

    // when
    rig.world.rig.now += 4 * MINUTE;
    send(3);
    rig.assertRequests("mail [1 2]");
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("mail [1 2]", "mail [3]");
  }

  @Test
  void shouldCountARepeatedMessageOnceAndStartWhenFull() {
    // given
    Command message = rig.message("{'c':'a','n':1}");
    Outcome.Accepted first = rig.send(message);

    // when
    Outcome.Accepted again = rig.send(message);
    send(2);
    send(3);

    // then
    assertTrue(again.duplicate());
    assertEquals(first.starts(), again.starts());
    rig.assertRequests("mail [1 2 3]");
  }

  @Test
  void shouldSplitTheItemsOfOneMessageAndKeepTheirOrder() {
    // given
    String run =
        "run main { n: n + %d } with { key: c, parallel: 1, batch: { max: 2, within: 1m } }";
    rig =
        new StartRig(
            "rule r { %s %s %s } workflow main { %s }"
                .formatted(run.formatted(0), run.formatted(1), run.formatted(2), MAIL));

    // when
    send(1);
    Outcome.Accepted second = send(4);

    // then
    assertEquals("batched batched batched", effects(second));
    rig.assertRequests("mail [1 2]", "mail [3 4]", "mail [5 6]");
  }

  @Test
  void shouldBeginAnotherBatchAtTheSizeLimit() {
    // given
    rig = new StartRig(RULE + "workflow main { task count: t.count { n: length(input.items) } }");
    String large = "{'c':'a','n':['%1$s','%1$s','%1$s','%1$s']}".formatted("x".repeat(50_000));

    // when
    rig.send(large);
    rig.send(large);
    rig.send(large);
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("count 2", "count 1");
  }

  @Test
  void shouldKeepBracketsInTextsAndTheDefaultsOfOtherInputs() {
    // given
    rig = new StartRig(RULE + "workflow main { input { items: any, to: any = [1] } " + MAIL + "}");

    // when
    rig.send("{'c':'a','n':']\\'\\\\'}");
    UUID id = instance(rig.send("{'c':'a','n':[['[']]}"));

    // then
    assertEquals(
        "{'items':[{'n':']\\'\\\\'},{'n':[['[']]}],'to':[1]}",
        EngineRig.text(rig.open(id).input()).replace('"', '\''));
  }

  @Test
  void shouldLeaveTheItemsInACancelledInstanceAndCollectAgain() {
    // given
    send(1);
    UUID id = instance(send(2));

    // when
    InstanceRecord cancelled =
        rig.world.run(new Command.CancelInstance(id, "test")).finished().getFirst();
    send(3);
    rig.world.advance(5 * MINUTE);

    // then
    assertEquals("{\"items\":[{\"n\":1},{\"n\":2}]}", EngineRig.text(cancelled.input()));
    rig.assertRequests("mail [3]");
  }

  @Test
  void shouldStartTheOpenBatchWhenTheWorkflowHasAnotherVersion() {
    // given
    UUID old = instance(send(1));
    List<Entry.Definition> next = List.of(new Entry.Definition("main", 2, EngineRig.bytes("{}")));
    rig.world.run(new Command.MoveInstance(instance(rig.send("{'c':'b','n':7}")), 2, next));
    rig.version = 2;

    // when
    UUID id = instance(send(2));
    Outcome.Accepted moved = rig.send("{'c':'b','n':8}");

    // then
    assertNotEquals(old, id);
    rig.assertRequests("mail [1]");
    assertEquals(
        "{\"items\":[{\"n\":7},{\"n\":8}]}", EngineRig.text(rig.open(instance(moved)).input()));
  }

  @Test
  void shouldStartAtOnceIfTheKeyHasNoValue() {
    // when
    Outcome.Accepted receipt = rig.send("{'n':1}");

    // then
    assertEquals("started", effects(receipt));
    rig.assertRequests("mail [1]");
  }

  @Test
  void shouldNameThePositionOfAnInvalidItem() {
    // given
    rig = new StartRig(RULE + "workflow main { input { items: list<{ n: int }> } " + MAIL + "}");
    send(1);

    // when
    Outcome.Accepted receipt = rig.send("{'c':'a','n':'x'}");

    // then
    String stored = rig.open(instance(receipt)).fields().text(Field.VIOLATIONS);
    assertEquals("/items/1/n", ViolationText.read(stored).getFirst().pointer());
    assertEquals(
        List.of("/items/1/n"), receipt.violations().stream().map(InputViolation::pointer).toList());
  }

  @Test
  void shouldFailAnInvalidItemAloneWithStrictInput() {
    // given
    String head = "input { items: list<{ n: int }> }  defaults { strict_input: true } ";
    rig = new StartRig(RULE + "workflow main { " + head + MAIL + "}");
    send(1);

    // when
    Outcome.Accepted invalid = rig.send("{'c':'a','n':'x'}");
    send(2);
    send(3);

    // then
    assertEquals(Status.FAILED, rig.open(instance(invalid)).status());
    rig.assertRequests("mail [1 2 3]");
  }

  @Test
  void shouldCountTheDeadlineFromTheStart() {
    // given
    rig = new StartRig(RULE + "workflow main { defaults { deadline: 1m }  wait w: signal(\"x\") }");
    send(1);
    rig.world.advance(2 * MINUTE);
    UUID id = instance(send(2));

    // when
    rig.world.advance(6 * MINUTE - 1);
    Status before = rig.open(id).status();
    rig.world.advance(1);

    // then
    assertEquals(List.of(Status.RUNNING, Status.FAILED), List.of(before, rig.open(id).status()));
  }

  @Test
  void shouldKeepAllItemsOfAPausedWorkflowBeyondTheDeadline() {
    // given
    rig = new StartRig(RULE + "workflow main { defaults { deadline: 1m } " + MAIL + "}");
    Pause.Target workflow = new Pause.Target(Pause.Kind.WORKFLOW, "main");
    send(1);
    rig.world.run(new Command.PauseWork(workflow, "test", "otto"));
    send(2);
    rig.world.advance(60 * MINUTE);

    // when
    send(3);
    send(4);
    send(5);
    rig.world.advance(60 * MINUTE);
    rig.assertRequests();
    rig.world.run(new Command.ResumeWork(workflow));
    rig.world.advance(0);

    // then
    assertEquals(
        List.of("mail [1 2]", "mail [3 4 5]"), rig.world.requests.stream().sorted().toList());
  }

  @Test
  void shouldRefuseEachSenderOfABatchAsASeparateApprover() {
    // given
    rig = new StartRig(RULE + APPROVAL);
    UUID id = sendAs("ann");
    sendAs("bob");
    sendAs("ann");
    TaggedFields fields = rig.open(id).fields();

    // when
    String bySender = approve(id, "Bob");
    String byOther = approve(id, "cy");

    // then
    GuardRig.assertRefused(Outcome.Reason.ROLE_MISSING, "has started the instance", bySender);
    assertEquals(GuardRig.DONE, byOther);
    assertEquals(List.of("ann", "bob"), Starter.all(Starter.ofRetry(fields, "otto")));
    assertFalse(Starter.isOwner("ann", fields));
  }

  @Test
  void shouldAddNoItemAfterAnEarlyApproval() {
    // given
    rig = new StartRig(RULE + APPROVAL);
    UUID approved = sendAs("ann");
    assertEquals(GuardRig.DONE, approve(approved, "cy"));

    // when
    UUID next = sendAs("ann");

    // then
    assertNotEquals(approved, next);
    assertEquals(Status.PENDING, rig.open(next).status());
  }

  @Test
  void shouldLimitTheSendersOfABatch() {
    // given
    rig = new StartRig(RULE.replace("max: 3", "max: 1000") + APPROVAL);
    UUID first = sendAs("sender");
    for (int i = 1; i < Batches.SENDERS_MAX; i++) {
      assertEquals(first, sendAs("sender-" + i));
    }

    // when
    UUID next = sendAs("one too many");

    // then
    assertNotEquals(first, next);
    assertEquals(Status.RUNNING, rig.open(first).status());
  }

  private Outcome.Accepted send(int number) {
    return rig.send("{'c':'a','n':" + number + "}");
  }

  private UUID sendAs(String client) {
    rig.client = client;
    return instance(send(1));
  }

  private String approve(UUID id, String sender) {
    Command signal = new Command.SendSignal(id, "ok", EngineRig.bytes("{}"), sender);
    return GuardRig.text(rig.world.run(signal).outcomes().getFirst());
  }
}
