package io.distric.workflow.decide.signals;

import static io.distric.workflow.EngineRig.events;
import static io.distric.workflow.EngineRig.instance;
import static io.distric.workflow.SignalRig.receipt;
import static io.distric.workflow.SignalRig.signal;
import static io.distric.workflow.SignalRig.statuses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.command.Command;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.steps.Signal;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class RuleSignalsTest {

  private static final long HOUR = 3_600_000;

  private final SignalRig rig =
      new SignalRig(
          """
          workflow main {
            task pay: bank.pay {}
            wait shipping: signal("shipped") after pay
            task mail: mail.send { code: shipping.result.code, by: shipping.sender }
          }
          """);

  @Test
  void shouldGiveTheReasonOfARefusalAlsoToARepeatedMessage() {
    // given
    SignalRig guarded =
        new SignalRig("workflow main { wait ok: signal(\"yes\") with { roles: [\"board\"] } }");
    guarded.start("o1");
    Command message = guarded.message(List.of(), signal("yes", "o1", "{}", 0));

    // when
    String first = receipt(guarded.world.run(message)).signals().toString();
    String repeated = receipt(guarded.world.run(message)).signals().toString();

    // then
    assertTrue(first.contains("needs one of the roles board"), first);
    assertEquals(first, repeated);
  }

  @Test
  void shouldNameTheInstanceAndDeliverARepeatedMessageOnce() {
    // given
    rig.start("other");
    UUID order = instance(rig.start("o1"));
    Command message = rig.message(List.of(), signal("shipped", "o1", "{'code':7}", HOUR));
    Applied first = rig.world.run(message);

    // when
    Applied repeated = rig.world.run(message);

    // then
    assertEquals(
        List.of("accepted", "shipped delivered", "shipping completed 0"),
        events(first).subList(0, 3));
    assertEquals(List.of(order), receipt(first).instances());
    assertEquals(receipt(first).signals(), receipt(repeated).signals());
    assertEquals(List.of(order), receipt(repeated).instances());
    assertEquals(List.of(), repeated.events());
    assertEquals(List.of("pay", "pay", "mail 7 client"), rig.world.effects);
    assertEquals(0, rig.kept());
  }

  @Test
  void shouldPublishSignalsWithoutAnInstanceOrAKey() {
    // when
    Applied applied =
        rig.send(signal("shipped", "o1", "{'code':7}", 0), signal("shipped", null, "{}", HOUR));

    // then
    assertEquals(List.of("unmatched", "unmatched"), statuses(applied));
    Event.SignalChanged event = (Event.SignalChanged) applied.events().get(1);
    assertEquals("{\"code\":7}", EngineRig.text(Objects.requireNonNull(event.payload())));
    assertEquals(0, rig.kept());
  }

  @Test
  void shouldGiveKeptSignalsToOneInstanceInTheirOrder() {
    // given
    assertEquals(List.of("kept"), statuses(rig.send(signal("shipped", "o1", "{'code':1}", HOUR))));
    rig.send(signal("shipped", "o1", "{'code':2}", 1000), signal("shipped", "o2", "{}", HOUR));

    // when
    Applied started = rig.start("o1");
    rig.start("o1");

    // then
    assertEquals(2, Collections.frequency(events(started), "shipped delivered"));
    assertEquals(List.of("pay", "mail 1 client", "pay"), rig.world.effects);
    assertEquals(1, rig.kept());
  }

  @Test
  void shouldExpireAKeptSignalAtItsTime() {
    // given
    rig.send(signal("shipped", "o1", "{}", HOUR));
    assertEquals(EngineRig.START + HOUR, rig.world.rig.engine.gauges().nextTimer());
    assertEquals(List.of(), rig.world.rig.advance(HOUR - 1).events());

    // when
    Applied applied = rig.world.rig.advance(1);

    // then
    assertEquals(List.of("shipped expired"), events(applied));
    assertEquals(0, rig.world.rig.engine.gauges().keptSignalBytes());
  }

  @Test
  void shouldNotDeliverAnExpiredSignalThatNoTimerHasRemoved() {
    // given
    rig.send(
        signal("shipped", "o1", "{'code':1}", HOUR),
        signal("shipped", "o1", "{'code':2}", 2 * HOUR));
    rig.world.rig.now += HOUR;

    // when
    Applied started = rig.start("o1");

    // then
    assertTrue(events(started).contains("shipped expired"));
    assertEquals(List.of("pay", "mail 2 client"), rig.world.effects);
  }

  @Test
  void shouldSignalTheInstanceThatTheSameMessageStarts() {
    // when
    Applied applied =
        rig.world.run(
            rig.message(List.of(SignalRig.run("o1")), signal("shipped", "o1", "{'code':7}", 0)));

    // then
    assertEquals(1, receipt(applied).instances().size());
    assertEquals(List.of("pay", "mail 7 client"), rig.world.effects);
  }

  @Test
  void shouldGiveAKeptSignalToAFailedInstanceAfterItsRetry() {
    // given
    rig.world.failing.put("pay", "declined");
    UUID order = instance(rig.start("o1"));
    rig.send(signal("shipped", "o1", "{'code':7}", HOUR));
    rig.world.failing.clear();

    // when
    rig.world.run(new Command.RetryInstance(order, new Retry.Continue()));

    // then
    assertEquals(List.of("pay", "mail 7 client"), rig.world.effects);
  }

  @Test
  void shouldPreferTheInstanceThatWaitsForTheSignal() {
    // given
    SignalRig two =
        new SignalRig(
            """
            workflow main {
              wait first: signal("a")
              wait second: signal("b") after first
            }
            """);
    UUID older = instance(two.start("k"));
    UUID newer = instance(two.start("k"));

    // when
    Applied applied = two.send(signal("a", "k", "{}", 0), signal("a", "k", "{}", 0));

    // then
    assertEquals(List.of(older, newer), receipt(applied).instances());
  }

  @Test
  void shouldRefuseTheWholeMessageOfAClientThatHasUsedItsMemory() {
    // given
    rig.keptBytesMax = 7000;
    for (int i = 0; i < 4; i++) {
      assertEquals(List.of("kept"), statuses(rig.send(signal("shipped", "o" + i, "{}", HOUR))));
    }
    Command message =
        rig.message(List.of(SignalRig.run("new")), signal("shipped", "o9", "{}", HOUR));

    // when
    Applied refused = rig.world.run(message);

    // then
    assertEquals(Outcome.Reason.OVERLOADED, EngineRig.refusal(refused));
    assertEquals(List.of(), refused.events());
    rig.client = "other";
    assertEquals(List.of("kept"), statuses(rig.send(signal("shipped", "o8", "{}", HOUR))));
    rig.world.advance(HOUR);
    assertEquals(List.of("kept"), statuses(rig.world.run(message)));
  }

  @Test
  void shouldRefuseAMessageForAnInstanceWithTooManyUnusedSignals() {
    // given
    SignalRig later =
        new SignalRig(
            "workflow main { wait a: signal(\"shipped\")  wait b: signal(\"other\") after a }");
    later.start("o1");
    later.send(
        Collections.nCopies(Signal.KEPT_MAX, signal("other", "o1", "{}", 0))
            .toArray(RuleSignal[]::new));

    // when
    Applied refused = later.send(signal("other", "o1", "{}", 0));

    // then
    assertEquals(Outcome.Reason.OVERLOADED, EngineRig.refusal(refused));
    assertEquals(List.of("refused"), statuses(later.send(signal("unknown", "o1", "{}", 0))));
    assertEquals(List.of("delivered"), statuses(later.send(signal("shipped", "o1", "{}", 0))));
  }
}
