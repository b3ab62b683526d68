package io.distric.workflow.decide;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static io.distric.workflow.decide.StartRig.effects;
import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.SignalStatus;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Labels;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Pause;
import io.distric.command.Reach;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.signals.Broadcaster;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests batches and postponed starts with the cancellations of rules, moves, pauses and retries.
 */
final class PendingStartsTest {

  private static final String POSTPONE =
      "rule r { run main { n: n, g: g } with { key: c, on_running: \"postpone\", delay: 5m } } ";
  private static final String ALERT =
      "workflow main { labels { g: input.g }  task alert: ops.alert { n: input.n } }";
  private static final String BATCH =
      "rule r { run main { n: n, g: g } with { key: c, batch: { quiet: 5m } } } ";
  private static final String DIGEST =
      """
      workflow main {
        labels { g: input.items[0].g }
        task mail: mail.send { n: map(input.items, it => it.n) }
      }
      """;
  private static final String FIRST = "{'c':'a','g':'x','n':1}";
  private static final String SECOND = "{'c':'a','g':'x','n':2}";

  private final SignalRig sender = new SignalRig(ALERT);
  private StartRig rig = new StartRig(POSTPONE + ALERT);

  @Test
  void shouldSpareThePostponedStartOfTheMessageThatCancels() throws Exception {
    // given
    UUID old = instance(rig.send(FIRST));

    // when
    Outcome.Accepted receipt = sendWith(SECOND, cancel("a"));
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("alert 2");
    assertNotEquals(old, instance(receipt));
    assertEquals(SignalStatus.DELIVERED, receipt.signals().getFirst().status());
  }

  @Test
  void shouldSpareAPostponedStartThatGetsTheLabelOfTheCancellation() throws Exception {
    // given
    rig.send(FIRST);

    // when
    sendWith("{'c':'a','g':'y','n':2}", cancel(null, "g:y"));
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("alert 2");
  }

  @Test
  void shouldSpareTheItemOfTheMessageThatCancels() throws Exception {
    // given
    rig = new StartRig(BATCH + DIGEST);
    rig.send(FIRST);

    // when
    sendWith(SECOND, cancel(null, "g:x"));
    rig.send("{'c':'a','g':'x','n':3}");
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("mail [2 3]");
  }

  @Test
  void shouldSpareAnItemThatArrivesWhileACancellationIsOnItsWay() {
    // given
    rig = new StartRig(BATCH + DIGEST);
    rig.send(FIRST);
    // A later time gives higher ids, which the cancellation visits first.
    rig.world.advance(1000);
    for (int i = 0; i < Broadcaster.STEP_MAX; i++) {
      rig.send("{'c':'other-" + i + "','g':'x','n':0}");
    }

    // when
    Applied applied =
        rig.world.rig.apply(sender.message(List.of(), cancel(null, "g:x")), rig.message(SECOND));
    rig.world.advance(5 * MINUTE);

    // then
    assertEquals(List.of("delivering"), SignalRig.statuses(applied));
    assertEquals("batched", effects((Outcome.Accepted) applied.outcomes().getLast()));
    rig.assertRequests("mail [2]");
  }

  @Test
  void shouldPostponeIfTheCancellationIsRefusedOrSelectsOthers() throws Exception {
    // given
    rig = new StartRig(POSTPONE + ALERT.replace("main {", "main { allow { signal: [\"boss\"] }"));
    rig.send(FIRST);
    Outcome.Accepted refused = sendWith(SECOND, cancel("a"));
    rig = new StartRig(POSTPONE + ALERT);
    rig.send(FIRST);

    // when
    Outcome.Accepted unmatched = sendWith(SECOND, cancel("b"), cancel(null, "g:y"), cancel(null));

    // then
    assertEquals(List.of("postponed", "postponed"), List.of(effects(refused), effects(unmatched)));
  }

  @Test
  void shouldKeepTheTimeOfAMovedStartAndPostponeItAgain() {
    // given
    UUID id = instance(rig.send(FIRST));
    var next = rig.world.nextVersion(ALERT.replace("task alert", "task page"));
    rig.version = next.getFirst().version();
    rig.world.run(new Command.MoveInstance(id, rig.version, next));
    rig.world.advance(4 * MINUTE);

    // when
    Outcome.Accepted receipt = rig.send(SECOND);
    rig.world.advance(5 * MINUTE - 1);
    rig.assertRequests();
    rig.world.advance(1);

    // then
    assertEquals(id, instance(receipt));
    rig.assertRequests("page 2");
  }

  @Test
  void shouldKeepThePauseOfAPostponedStart() {
    // given
    UUID id = instance(rig.send(FIRST));
    Pause.Target target = new Pause.Target(Pause.Kind.INSTANCE, id.toString());
    rig.world.run(new Command.PauseWork(target, "test", "otto"));

    // when
    rig.send(SECOND);
    rig.world.advance(60 * MINUTE);
    rig.assertRequests();
    rig.world.run(new Command.ResumeWork(target));
    rig.world.advance(0);

    // then
    rig.assertRequests("alert 2");
  }

  @Test
  void shouldRetryAFailedBatchWithoutTheItemsOfTheNextOne() {
    // given
    rig = new StartRig(BATCH + DIGEST);
    rig.world.failing.put("mail [1]", "no_luck");
    UUID id = instance(rig.send(FIRST));
    rig.world.advance(5 * MINUTE);
    assertEquals(Status.FAILED, rig.open(id).status());
    rig.world.failing.clear();
    rig.world.requests.clear();
    rig.send(SECOND);

    // when
    rig.world.run(new Command.RetryInstance(id, GuardRig.OTTO, new Retry.Continue()));
    rig.send("{'c':'a','g':'x','n':3}");
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("mail [1]", "mail [2 3]");
  }

  @Test
  void shouldNameAllSendersInTheLastEventOfABatch() {
    // given
    rig = new StartRig(BATCH + DIGEST);
    rig.send(FIRST);
    rig.client = "other";
    UUID id = instance(rig.send(SECOND));

    // when
    List<Event> events = rig.world.run(new Command.CancelInstance(id, "test")).events();

    // then
    assertTrue(
        events.stream()
            .anyMatch(
                event ->
                    event instanceof Event.InstanceChanged changed
                        && Starter.all(changed.fields()).equals(List.of("client", "other"))));
  }

  private Outcome.Accepted sendWith(String message, RuleSignal... cancellations) throws Exception {
    return rig.send(sender.message(rig.runs(TestWorld.json(message)), cancellations));
  }

  private static RuleSignal cancel(String key, String... labels) {
    Reach reach = new Reach(true, Labels.parse(List.of(labels)), null);
    return new RuleSignal("rule", "main", "", key, TestWorld.json("{}"), 0, reach);
  }
}
