package io.distric.erasure;

import static io.distric.command.Erasure.Kind.BUSINESS_KEY;
import static io.distric.command.Erasure.Kind.LABEL;
import static io.distric.command.Erasure.Kind.MESSAGE;
import static io.distric.command.Erasure.Kind.SUBJECT;
import static io.distric.command.TaggedFields.NONE;
import static io.distric.workflow.TestWorld.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Client;
import io.distric.command.Batch;
import io.distric.command.Command;
import io.distric.command.ErasureTarget;
import io.distric.command.MessageSignals;
import io.distric.command.Reach;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure follows the links of one person, and stops at those of others. */
final class ErasureReachTest {

  private static final String WORKFLOWS =
      """
      workflow plain { task echo: good {} }
      workflow short { labels { customer: input.customer } task echo: good {} }
      workflow payouts {
        foreach each: item in input.items {
          workflow pay: plain { to: item } with { detached: true }
        }
      }
      workflow transfer { task credit: message.send { message_id: "sent-1" } }
      workflow digest { labels { customer: input.items[0] } task echo: good {} }
      workflow twice {
        task one: message.send { message_id: "sent-1" }
        task two: message.send { message_id: "sent-2" }
      }
      workflow sale { key input.id  wait paid: signal("paid") }
      """;

  @TempDir private Path folder;
  private ErasureRig rig;

  @BeforeEach
  void open() throws IOException {
    rig = new ErasureRig(folder, WORKFLOWS);
  }

  @AfterEach
  void close() throws IOException {
    rig.close();
  }

  @Test
  void shouldLeaveTheDetachedInstancesOfAMixedBatch() throws Exception {
    // given
    UUID batch = item("m1", "c-7");
    item("m2", "c-8");
    rig.apply(1, new Command.Advance());

    // when
    Findings byMessage = rig.eraser(MESSAGE, "", "m1").search(false);

    // then
    assertEquals(Set.of(), instances(rig.eraser(SUBJECT, "", "c-7").search(false)));
    assertEquals(Set.of(), instances(byMessage));
    assertEquals(Set.of(batch), byMessage.remainders().get(Remainder.BATCH));
    assertEquals(2, byMessage.remainders().get(Remainder.RECEIVER).size());
  }

  @Test
  void shouldEraseTheDetachedInstancesOfOneMessage() throws Exception {
    // given
    rig.start("m1", "payouts", "{'items':[1]}");

    // when
    Findings found = rig.erase(MESSAGE, "", "m1");

    // then: the instance, its element, and the detached one
    assertEquals(3, found.counts().get("instances"));
    assertEquals(Map.of(), found.remainders());
  }

  @Test
  void shouldLeaveABatchThatCanGrowExceptInARestore() throws Exception {
    // given
    UUID batch = item("m1", "c-7");
    Eraser eraser = rig.eraser(SUBJECT, "", "c-7");

    // when
    Findings found = eraser.search(false);

    // then
    assertEquals(List.of(), found.open());
    assertEquals(Map.of(Remainder.BATCH, Set.of(batch)), found.remainders());
    assertEquals(Set.of(batch), instances(eraser.endOpen()));
  }

  @Test
  void shouldLeaveAStartedInstanceWithAnotherSubject() throws Exception {
    // given
    UUID own = rig.send("m1", subject("c-7"), rig.run("transfer", "{}")).instances().getFirst();
    UUID credit =
        rig.send(Client.WORKFLOWS, "sent-1", subject("c-9"), rig.run("plain", "{}"))
            .instances()
            .getFirst();

    // when
    Findings found = rig.erase(SUBJECT, "", "c-7");

    // then
    assertEquals(Set.of(own), instances(found));
    assertEquals(Map.of(Remainder.RECEIVER, Set.of(credit)), found.remainders());
  }

  @Test
  void shouldFindASentMessageWithoutEvents() throws Exception {
    // given
    rig.start("m1", "transfer", "{}");

    // when
    Findings found = rig.erase(MESSAGE, "", "m1");

    // then
    assertTrue(found.messages().contains(List.of(Client.WORKFLOWS, "sent-1")));
  }

  @Test
  void shouldLeaveAndNameAKeptSignalForAnotherKey() throws Exception {
    // given
    var paid =
        new MessageSignals.RuleSignal("rule", "sale", "paid", "c-9", json("{}"), 60_000, Reach.ONE);
    TaggedFields signals = new MessageSignals(List.of(paid), List.of(), 1 << 20).addTo(NONE);
    rig.send("m1", signals, rig.run("short", "{'customer':'c-7'}"));
    assertEquals(1, rig.eraser(MESSAGE, "", "m1").search(false).counts().get("kept_signals"));

    // when
    Findings found = rig.erase(LABEL, "customer", "c-7");
    rig.start("m2", "sale", "{'id':'c-9'}");

    // then
    assertEquals(Set.of("sale"), found.keptFor());
    assertEquals(0, rig.data.machines().get(1).gauges().openInstances());
  }

  @Test
  void shouldFollowRestartsAlsoAfterTheRequest() throws Exception {
    // given
    UUID first = rig.start("m1", "plain", "{}");
    UUID second = restart(first);
    Eraser eraser = rig.eraser(MESSAGE, "", "m1");
    UUID third = restart(second);
    restart(rig.start("m2", "plain", "{}"));

    // when
    Findings found = eraser.search(false);

    // then
    assertEquals(Set.of(first, second, third), instances(found));
  }

  @Test
  void shouldLeaveAndNameTheRestartsOfAMixedBatch() throws Exception {
    // given
    UUID batch = digest("shop", "c-7", "c-8");
    UUID second = restartDigest(batch);
    UUID third = restartDigest(second);

    // when
    Findings found = rig.eraser(LABEL, "customer", "c-7").search(false);

    // then
    assertEquals(Set.of(), instances(found));
    assertEquals(Map.of(Remainder.BATCH, Set.of(batch, second, third)), found.remainders());
    assertEquals(
        Set.of(batch, second, third),
        instances(rig.eraser(BUSINESS_KEY, "digest", "all").search(false)));
  }

  @Test
  void shouldEraseABatchOfOneSubjectWithoutItsMessages() throws Exception {
    // given: the rig finds no message by its subject
    UUID batch = digest("shop", "c-7", "c-7");
    UUID restart = restartDigest(batch);

    // when
    Findings found = rig.erase(SUBJECT, "", "c-7");

    // then
    assertEquals(Set.of(batch, restart), instances(found));
    assertEquals(Map.of(), found.remainders());
  }

  @Test
  void shouldLeaveAFilledBatchWithAnotherSubject() throws Exception {
    // given
    UUID own = rig.send("m1", subject("c-7"), rig.run("twice", "{}")).instances().getFirst();
    UUID batch = digest(Client.WORKFLOWS, "c-9", "c-9");

    // when
    Findings found = rig.eraser(SUBJECT, "", "c-7").search(false);

    // then
    assertEquals(Set.of(own), instances(found));
    assertEquals(Map.of(Remainder.BATCH, Set.of(batch)), found.remainders());
  }

  @Test
  void shouldEraseTheRestartOfAnErasedBatch() throws Exception {
    // given
    UUID own = rig.start("m1", "twice", "{}");
    UUID batch = digest(Client.WORKFLOWS, "c-7", "c-7");
    UUID restart = restartDigest(batch);

    // when
    Findings found = rig.erase(MESSAGE, "", "m1");

    // then
    assertEquals(Set.of(own, batch, restart), instances(found));
    assertEquals(Map.of(), found.remainders());
  }

  private UUID digest(String client, String first, String second) {
    rig.send(client, "sent-1", subject(first), batchRun("digest", first));
    UUID batch =
        rig.send(client, "sent-2", subject(second), batchRun("digest", second))
            .instances()
            .getFirst();
    rig.apply(1, new Command.Advance());
    return batch;
  }

  private UUID restartDigest(UUID id) throws IOException {
    TaggedFields ended = rig.data.history().find(id).orElseThrow().fields();
    TaggedFields fields =
        Batch.ofRestart(ended)
            .with(Field.BUSINESS_KEY, "all")
            .with(Field.SUBJECT, ended.text(Field.SUBJECT));
    Command.Run run = rig.run("digest", "{'items':['c-7','any']}");
    return rig.send(Starter.RETRIES, Starter.RETRY_PREFIX + id, fields, run).instances().getFirst();
  }

  private UUID restart(UUID ended) {
    return rig.send(Starter.RETRIES, Starter.RETRY_PREFIX + ended, NONE, rig.run("plain", "{}"))
        .instances()
        .getFirst();
  }

  private UUID item(String id, String customer) {
    return rig.send(id, subject(customer), batchRun("payouts", customer)).instances().getFirst();
  }

  private Command.Run batchRun(String workflow, String customer) {
    return rig.run(workflow, "{'items':['" + customer + "']}")
        .with(Field.BUSINESS_KEY, "all")
        .with(Field.BATCH, new Batch(1, 2, 1000, 1000).toText());
  }

  private static TaggedFields subject(String value) {
    return NONE.with(Field.SUBJECT, value);
  }

  private static Set<UUID> instances(Findings found) {
    return Set.copyOf(found.ids(ErasureTarget.Kind.INSTANCE));
  }
}
