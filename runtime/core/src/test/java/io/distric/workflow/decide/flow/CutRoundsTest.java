package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rounds that a wait, a finish or an operator cuts short. */
final class CutRoundsTest {

  private static final long HOUR = 3_600_000;

  private static final String LOOP =
      """
      repeat r: until false with { max: 99 } {
        carry sum: 0 then r.sum + p.result.n
        wait p: signal("paid")
        %s
      }
      """;

  private static final String POST = "task post: t.book after p undo { task back: t.back }";

  private TestWorld world = new TestWorld("workflow main { task t: t.t }");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10 | POST                                               | end  | 30 USED []
          9  | POST                                               | end  | 0 INTERRUPTED []
          10 | POST wait rest: 1h after post                      | end  | 30 USED []
          10 | POST task mail: t.mail after post if p.result.n > 99 | end  | 30 USED []
          10 | wait w: 1h after p while { task post: t.book undo { task back: t.back } } | end | 30 USED []
          10 | POST task mail: t.mail after post                  | end  | 0 INTERRUPTED [m[while].r[0].post]
          10 | POST fail no: "no" after post if p.result.n > 9    | end  | 0 INTERRUPTED [m[while].r[0].post]
          10 | POST carry other: 0 then post.result.absent        | end  | 0 INTERRUPTED [m[while].r[0].post]
          10 | task post: t.book after p                          | end  | 0 INTERRUPTED [m[while].r[0].post]
          10 | POST                                               | undo | 0 INTERRUPTED []
          """)
  void shouldCountOrNameABookingAtTheEndOfAWait(
      int level, String steps, String signal, String expected) {
    // given
    start(
        level,
        "wait m: signal(\"end\", \"undo\") with { undo_on: [\"undo\"] } while {"
            + LOOP.formatted(steps.replace("POST", POST))
            + "}");
    Assignment booking = world.rig.apply(signal("paid")).assignments().getFirst();

    // when
    world.run(signal(signal));
    world.run(EngineRig.completion(booking, "{}"));

    // then
    assertEquals("completed", world.status());
    assertEquals(expected, outcome());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wait rest: 1h after end     | 30 USED []
          task mail: t.mail after end | 0 INTERRUPTED [r[0].post]
          """)
  void shouldCountOrNameABookingBeforeAFinish(String rest, String expected) {
    // given
    start(10, LOOP.formatted(POST + " finish end: {} after post " + rest));

    // when
    world.run(signal("paid"));

    // then
    assertEquals(expected, outcome());
  }

  @ParameterizedTest
  @CsvSource({"false, 30 USED []", "true, 0 USED [r[0].post]"})
  void shouldCountOrNameABookingAtACancellation(boolean now, String expected) {
    // given
    start(10, LOOP.formatted(POST + " wait rest: 1h after post"));
    world.run(signal("paid"));

    // when
    world.run(new Command.CancelInstance(world.instance(), "", now, Requester.UNKNOWN));

    // then
    assertEquals(expected, outcome());
  }

  @ParameterizedTest
  @CsvSource({
    "9, r, 0 INTERRUPTED [r[0].post]",
    "10, r, 0 INTERRUPTED [r[0].post]",
    "10, mail, 30 USED []"
  })
  void shouldNameTheBookingOfASkippedLoop(int level, String step, String expected) {
    // given
    start(level, LOOP.formatted(POST + " task mail: t.mail after post").replace("false", "true"));
    world.failing.put("mail", "http_4xx");
    world.run(signal("paid"));
    world.run(new Command.RaiseLevel(10));

    // when
    world.run(
        new Command.RetryInstance(
            world.instance(), Requester.UNKNOWN, new Retry.Repair(step, null)));

    // then
    assertEquals(expected, outcome());
  }

  @Test
  void shouldKeepTheNamesInLateRoundsOfAnOuterLoop() {
    // given
    start(
        10,
        "repeat o: until o.round == 24 with { max: 99 } { wait m: 1h while {"
            + LOOP.formatted(
                "task post: t.book after p wait w: 1d after post task mail: t.mail after w")
            + "} }");

    // when
    for (int month = 0; month < 24; month++) {
      if (month == 22) {
        world.run(signal("paid"));
      }
      world.advance(HOUR);
      world.advance(1);
    }

    // then
    assertEquals("0 USED [o[22].m[while].r[0].post]", outcome());
  }

  @ParameterizedTest
  @CsvSource({"kept, 25", "returned, 0"})
  void shouldTellWhetherAnEffectStands(String signal, int sum) {
    // given
    start(
        10,
        """
        repeat r: until true with { max: 9 } {
          carry sum: 0 then r.sum + (post.effect_stands ? 25 : 0)
          wait a: signal("kept", "returned") with { undo_on: ["returned"] } while {
            task post: t.book undo { task back: t.back }
          }
        }
        task never: t.book if false
        output { sum: r.sum, last: post.effect_stands, status: post.status, never: never.effect_stands }
        """);

    // when
    world.run(signal(signal));

    // then
    assertEquals(
        "{'sum':%d,'last':%b,'status':'completed','never':false}".formatted(sum, sum > 0),
        world.output());
  }

  @ParameterizedTest
  @CsvSource({"false, false, 30", "true, false, 30", "true, true, 0"})
  void shouldCountARoundWhoseOptionalTaskHasFailedForGood(
      boolean afterCut, boolean retryable, String sum) {
    // given
    String rest =
        """
        task fee: t.fee after post with { optional: true, retry: { attempts: 3 } } undo { task free: t.free }
        wait rest: 1h after fee
        """;
    start(10, "wait m: signal(\"end\") while {" + LOOP.formatted(POST + " " + rest) + "}");
    Assignment post = world.rig.apply(signal("paid")).assignments().getFirst();
    Assignment fee = world.rig.apply(EngineRig.completion(post, "{}")).assignments().getFirst();
    Command failure = new Command.FailTask(fee.task(), fee.attempt(), "declined", "no", retryable);

    // when
    world.run(afterCut ? signal("end") : failure);
    world.run(afterCut ? failure : signal("end"));

    // then
    assertEquals(sum, outcome().substring(0, outcome().indexOf(' ')));
  }

  private void start(int level, String steps) {
    world = new TestWorld("workflow main { " + steps + " state { sum: r.sum } }", level);
    world.start("{}");
  }

  private Command signal(String name) {
    return new Command.SendSignal(
        world.instance(), name, TestWorld.json("{'n':30}"), "ann", name, null, List.of());
  }

  /** Returns the sum, the fate of the payment, and the uncounted effects. */
  private String outcome() {
    InstanceRecord end = world.end();
    return end.fields().textOrEmpty(TaggedFields.Field.STATE).replaceAll("\\D", "")
        + " "
        + SignalFate.of(end, Signal.idOfKey("ann", "paid")).progress()
        + " "
        + MoveEffect.uncounted(StandingEffects.uncounted(end)).stream()
            .map(MoveEffect::step)
            .toList();
  }
}
