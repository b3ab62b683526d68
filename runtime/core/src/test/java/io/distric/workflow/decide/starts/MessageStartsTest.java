package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static io.distric.workflow.decide.StartRig.effects;
import static io.distric.workflow.decide.StartRig.instance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.catalog.runs.InvalidStartException;
import io.distric.command.Command;
import io.distric.command.Labels;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests runs with {@code on_running: "postpone"} or {@code cooldown}. */
final class MessageStartsTest {

  private static final String ALERT = "workflow main { task alert: ops.alert { n: input.n } }";
  private static final String POSTPONE =
      "rule r { run main { n: n } with { key: c, on_running: \"postpone\", delay: 5m } } ";
  private static final String COOLDOWN =
      "rule r { run main { n: n } with { key: c, cooldown: pause ?? 1h } } ";

  @Test
  void shouldMoveOneDelayedStartAndGiveItTheLastInput() {
    // given
    StartRig rig = new StartRig(POSTPONE + ALERT);
    Outcome.Accepted first = rig.send("{'c':'a','n':1}");
    rig.world.advance(4 * MINUTE);

    // when
    Outcome.Accepted second = rig.send("{'c':'a','n':2}");
    rig.world.advance(5 * MINUTE - 1);
    rig.assertRequests();
    rig.world.advance(1);

    // then
    assertEquals(List.of("started", "postponed"), List.of(effects(first), effects(second)));
    assertEquals(first.instances(), second.instances());
    rig.assertRequests("alert 2");
  }

  @Test
  void shouldGiveAPostponedStartTheLabelsOfTheLastInput() {
    // given
    StartRig rig = new StartRig(POSTPONE + ALERT.replace("main {", "main { labels { n: input.n }"));
    rig.send("{'c':'a','n':1}");

    // when
    UUID id = instance(rig.send("{'c':'a','n':2}"));

    // then
    assertEquals(List.of("n:2"), Labels.of(rig.open(id).fields()).pairs());
  }

  @Test
  void shouldNotPostponeAStartThatIsDue() {
    // given
    StartRig rig = new StartRig(POSTPONE + ALERT);
    rig.send("{'c':'a','n':1}");
    rig.world.rig.now += 5 * MINUTE;

    // when
    Outcome.Accepted late = rig.send("{'c':'a','n':2}");

    // then
    assertEquals("started", effects(late));
    rig.assertRequests("alert 1");
  }

  @Test
  void shouldReplaceAPostponedStartThatHoldsAnApproval() {
    // given
    StartRig rig =
        new StartRig(
            POSTPONE + "workflow main { wait ok: signal(\"ok\") with { separate: true } }");
    UUID approved = instance(rig.send("{'c':'a','n':1}"));
    rig.world.run(new Command.SendSignal(approved, "ok", EngineRig.bytes("{}"), "cy"));

    // when
    Applied applied = rig.world.run(rig.message("{'c':'a','n':1000}"));
    rig.world.advance(5 * MINUTE);

    // then
    assertEquals(approved, EngineRig.finished(applied).id());
    assertEquals(Status.CANCELLED, EngineRig.finished(applied).status());
    assertEquals(Status.RUNNING, rig.open(EngineRig.instance(applied)).status());
  }

  @Test
  void shouldNotLetARetryTakeThePlaceOfAPostponedStart() {
    // given
    StartRig rig = new StartRig(POSTPONE + ALERT);
    TaggedFields waiting = rig.open(instance(rig.send("{'c':'a','n':1}"))).fields();
    TaggedFields fields =
        TaggedFields.NONE
            .with(Field.BUSINESS_KEY, "a")
            .with(Field.KEY_LIMIT, waiting.text(Field.KEY_LIMIT));
    Command.Run retry =
        new Command.Run("", "main", 1, TestWorld.json("{'n':0}"), Options.NONE, fields);

    // when
    rig.send(EngineRig.message("retry", "retry", List.of(retry), List.of()));
    rig.world.advance(5 * MINUTE);

    // then
    rig.assertRequests("alert 0", "alert 1");
  }

  @Test
  void shouldStartOncePerCooldownAlsoAfterTheInstanceHasEnded() {
    // given
    StartRig rig = new StartRig(COOLDOWN + ALERT);
    Outcome.Accepted first = rig.send("{'c':'a','n':1}");
    rig.world.advance(60 * MINUTE - 1);

    // when
    Outcome.Accepted early = rig.send("{'c':'a','n':2}");
    rig.send("{'c':'b','n':3}");
    rig.world.rig.now++;
    rig.send("{'c':'a','n':4}");
    rig.world.advance(MINUTE);
    rig.send("{'c':'a','n':5}");

    // then
    assertEquals(List.of("started", "cooldown"), List.of(effects(first), effects(early)));
    assertEquals(first.instances(), early.instances());
    rig.assertRequests("alert 1", "alert 3", "alert 4");
  }

  @Test
  void shouldCountTheMemoryOfCooldownsAndFreeItByATimer() {
    // given
    StartRig rig = new StartRig(COOLDOWN + ALERT);
    for (int i = 0; i < 40; i++) {
      rig.send("{'c':%d,'n':1,'pause':'%dm'}".formatted(i, 1 + i * 7 % 11));
    }
    long full = rig.world.rig.engine.gauges().openBytes();

    // when
    while (rig.world.rig.engine.gauges().nextTimer() != Long.MAX_VALUE) {
      rig.world.advance(rig.world.rig.engine.gauges().nextTimer() - rig.world.rig.now);
    }

    // then
    assertTrue(full > 40 * 200, () -> full + " bytes");
    assertEquals(0, rig.world.rig.engine.gauges().openBytes());
  }

  @Test
  void shouldNotBeginACooldownWithAnInputThatIsRefused() {
    // given
    String strict = "main { input { n: int }  defaults { strict_input: true } ";
    StartRig rig = new StartRig(COOLDOWN + ALERT.replace("main {", strict));
    rig.send("{'c':'a','n':'x'}");

    // when
    rig.send("{'c':'a','n':2}");

    // then
    rig.assertRequests("alert 2");
  }

  @Test
  void shouldRefuseACooldownThatIsNoDuration() {
    // given
    StartRig rig = new StartRig(COOLDOWN + ALERT);

    // when
    InvalidStartException refusal =
        assertThrows(
            InvalidStartException.class, () -> rig.runs(TestWorld.json("{'c':'a','pause':'x'}")));

    // then
    assertEquals("cooldown is 'x', but must be a duration such as 10m", refusal.getMessage());
  }
}
