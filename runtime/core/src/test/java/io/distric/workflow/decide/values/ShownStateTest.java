package io.distric.workflow.decide.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ShownState;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.Requester;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.SignalProgress;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of an instance, and when it includes a signal. */
final class ShownStateTest {

  private static final String LOOP =
      """
      repeat rounds: until payment.result.last == true with { max: 6000, every: 1ms } {
        wait payment: signal("paid")
        task book: t.book after payment
      }
      """;
  private static final String STATE = " state { booked: book.result.id ?? 0 } ";
  private static final String ACCOUNT = "workflow main { " + LOOP + STATE + "}";

  @ParameterizedTest
  @ValueSource(strings = {"%s", "wait open: signal(\"closed\") while { %s }"})
  void shouldShowTheLastFinishedRoundAlsoAfterACancellation(String frame) {
    // given
    TestWorld world = started("workflow main { " + frame.formatted(LOOP) + STATE + "}");
    assertEquals("{'booked':0}", state(world));
    world.run(payment(world, "a", "{}"));
    world.advance(1);
    world.run(payment(world, "b", "{}"));
    world.advance(1);
    assertEquals("{'booked':2}", state(world));

    // when
    world.run(new Command.CancelInstance(world.instance(), "", false, Requester.UNKNOWN));

    // then
    assertEquals("{'booked':2}", text(ShownState.of(world.end()).orElseThrow()));
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void shouldKeepTheRoundsOfAnAccountThatIsRetriedAfterItsMax(int firstLevel) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              repeat rounds: until false with { max: 2, every: 1ms } {
                wait payment: signal("paid")
                task book: t.book { before: rounds.result.book.id ?? 0 } after payment
              }
            }
            """,
            firstLevel);
    world.start("{}");
    pay(world, "a", "b");
    world.run(new Command.RaiseLevel(8));
    assertEquals("failed repeat_max", world.status());

    // when
    world.retry(null);
    pay(world, "c", "d");

    // then
    assertEquals(List.of("book 0", "book 1", "book 2", "book 3"), world.effects);
    assertEquals("the condition of 'rounds' was not true after 4 rounds", world.error());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { %s }",
        "workflow main { workflow c: inner  output { before: c.result.before } } workflow inner {"
            + " %s }"
      })
  void shouldNotCountARoundTwiceThatIsRetriedAfterItsFinish(String frame) {
    // given
    TestWorld world =
        started(
            frame.formatted(
                """
                repeat rounds: until false with { max: 9 } {
                  wait payment: signal("paid")
                  task book: t.book { n: rounds.round } after payment
                  finish end: { before: rounds.result.book.id ?? 0 } after book if payment.result.last == true
                  wait stop: signal("stop") with { undo_on: ["stop"], ends_with_steps: true } while {
                    task hold: t.hold undo { task free: t.free }
                    wait long: 5ms after hold
                  }
                }
                """));
    pay(world, "a");
    world.advance(5);
    world.advance(1);
    Applied undoing = world.rig.apply(signal(world, "stop", "s", "{}"));
    world.run(payment(world, "z", "{'last':true}"));
    Assignment free = EngineRig.only(undoing);
    world.run(new Command.FailTask(free.task(), free.attempt(), "no_luck", "refused", false));
    assertEquals("failed compensation_failed", world.status());

    // when
    world.retry(null);
    if (world.status().startsWith("failed")) {
      // The first retry has only repeated the undo of the child.
      world.retry(null);
    }

    // then
    assertEquals("{'before':2}", world.output());
  }

  private static void pay(TestWorld world, String... keys) {
    for (String key : keys) {
      world.run(payment(world, key, "{}"));
      world.advance(1);
    }
  }

  @Test
  void shouldAnswerASignalAlthoughAHeldOneEndsTheNextWait() {
    // given
    TestWorld world = started(ACCOUNT);
    EngineRig rig = world.rig;
    Applied taken = rig.apply(payment(world, "a", "{}"), payment(world, "b", "{}"));
    assertEquals(
        List.of(SignalProgress.PENDING, SignalProgress.PENDING), progress(world, "a", "b"));

    // when
    rig.complete(EngineRig.only(taken), "{\"id\":1}");
    rig.advance(1);

    // then
    assertEquals(List.of(SignalProgress.USED, SignalProgress.PENDING), progress(world, "a", "b"));
    assertEquals("{'booked':1}", state(world));
  }

  @Test
  void shouldNotAnswerWhenAWaitOfAParallelBranchBegins() {
    // given
    String ticks = "repeat ticks: until false with { max: 9, every: 1ms } { wait tick: 5ms }";
    TestWorld world = started("workflow main { " + LOOP + ticks + STATE + "}");
    world.rig.apply(payment(world, "a", "{}"));

    // when
    world.rig.advance(5);
    world.rig.advance(1);

    // then
    assertEquals(List.of(SignalProgress.PENDING), progress(world, "a"));
  }

  @Test
  void shouldAnswerWhenNoWaitFollowsAndNothingRuns() {
    // given
    TestWorld world =
        started(
            "workflow main { wait end: signal(\"closed\")  wait payment: signal(\"paid\")"
                + " task book: t.book after payment"
                + STATE
                + "}");

    // when
    world.run(payment(world, "a", "{}"));

    // then
    assertEquals(List.of(SignalProgress.USED), progress(world, "a"));
  }

  @Test
  void shouldFollowASignalIntoAChildWorkflow() {
    // given
    TestWorld world =
        started(
            "workflow main { workflow life: account {} state { status: life.status } }"
                + " workflow account { "
                + LOOP
                + "}");
    Applied taken = world.rig.apply(payment(world, "a", "{}"), payment(world, "b", "{}"));
    assertEquals(List.of(SignalProgress.PENDING), progress(world, "a"));

    // when
    world.rig.complete(EngineRig.only(taken), "{}");
    world.rig.advance(1);

    // then
    assertEquals(List.of(SignalProgress.USED, SignalProgress.PENDING), progress(world, "a", "b"));
  }

  @Test
  void shouldTellUsedFromUnusedSignalsAtTheEnd() {
    // given
    TestWorld world = started(ACCOUNT);
    Applied taken =
        world.rig.apply(payment(world, "a", "{'last':true}"), payment(world, "b", "{}"));

    // when
    world.run(EngineRig.completion(EngineRig.only(taken), "{\"id\":7}"));

    // then
    assertEquals(SignalProgress.USED, SignalFate.of(world.end(), id("a")).progress());
    assertEquals(SignalProgress.UNUSED, SignalFate.of(world.end(), id("b")).progress());
    assertEquals("{'booked':7}", text(ShownState.of(world.end()).orElseThrow()));
  }

  @Test
  void shouldReportAnInterruptedSignalUntilARetryHasUsedIt() {
    // given
    TestWorld world = started(ACCOUNT);
    world.failing.put("book", "http_500");
    world.run(payment(world, "a", "{}"));
    assertEquals(List.of(SignalProgress.INTERRUPTED), progress(world, "a"));
    assertEquals("{'booked':0}", state(world));

    // when
    world.repairAndRetry(null);
    world.advance(1);

    // then
    assertEquals(List.of(SignalProgress.USED), progress(world, "a"));
    assertEquals("{'booked':1}", state(world));
  }

  @Test
  void shouldNotAnswerWhileAPauseHoldsBackTheNextSteps() {
    // given
    TestWorld world = started(ACCOUNT);
    Pause.Target workflow = new Pause.Target(Pause.Kind.WORKFLOW, "main");
    world.run(new Command.PauseWork(workflow, "", "otto"));
    world.run(payment(world, "a", "{}"));
    assertEquals(List.of(SignalProgress.PENDING), progress(world, "a"));

    // when
    world.run(new Command.ResumeWork(workflow));

    // then
    assertEquals(List.of(SignalProgress.USED), progress(world, "a"));
    assertEquals("{'booked':1}", state(world));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task book: t.book after payment  finish end: {} after book if LAST     | 2
          task book: t.book after payment  finish end: {} after book if LAST \
            task mail: t.mail after book if LAST                                 | 2
          task book: t.book after payment \
            foreach each: n in [1] after book { finish end: {} if LAST }         | 2
          finish end: {} after payment if LAST  task book: t.book after end      | 1
          """)
  void shouldShowTheRoundWhoseFinishHasEndedTheWorkflow(String steps, int booked) {
    // given
    String round = "wait payment: signal(\"paid\") " + steps.replace("LAST", "payment.result.last");
    TestWorld world =
        started(
            "workflow main { repeat r: until false with { max: 9 } { "
                + round
                + " }"
                + STATE
                + "}");
    world.run(payment(world, "a", "{}"));
    world.advance(1);

    // when
    world.run(payment(world, "b", "{'last':true}"));

    // then
    assertEquals("completed", world.status());
    assertEquals("{'booked':" + booked + "}", text(ShownState.of(world.end()).orElseThrow()));
    assertEquals(SignalProgress.USED, SignalFate.of(world.end(), id("b")).progress());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LOOP wait end: signal(\"closed\")  finish done: {} after end",
        "STEPS wait end: signal(\"closed\")  finish done: {} after end",
        "wait end: signal(\"closed\") while { LOOP }",
        "wait end: signal(\"closed\") while { STEPS }",
        "wait end: signal(\"closed\") while { LOOP } wait later: signal(\"x\") after end"
      })
  void shouldReportASignalAsInterruptedOnlyIfItsStepsWereStopped(String frame) {
    for (boolean booked : List.of(false, true)) {
      // given
      String steps = "wait payment: signal(\"paid\")  task book: t.book after payment";
      String body = frame.replace("LOOP", LOOP).replace("STEPS", steps);
      TestWorld world = started("workflow main { " + body + STATE + "}");
      Applied taken = world.rig.apply(payment(world, "a", "{}"));
      if (booked) {
        world.rig.complete(EngineRig.only(taken), "{}");
      }

      // when
      world.run(signal(world, "closed", "z", "{}"));

      // then
      assertEquals(
          List.of(booked ? SignalProgress.USED : SignalProgress.INTERRUPTED, SignalProgress.USED),
          progress(world, "a", "z"));
    }
  }

  @Test
  void shouldShowTheStateOfTheNewVersionAfterAMove() {
    // given
    TestWorld world = started("workflow main { " + LOOP + "}");
    world.run(payment(world, "a", "{}"));
    world.advance(1);

    // when
    var _ = world.move(ACCOUNT);

    // then
    assertEquals("{'booked':1}", state(world));
  }

  @Test
  void shouldCompleteAnInstanceWhoseStateIsTooLarge() {
    // given
    TestWorld world =
        new TestWorld("workflow main { state { a: input.text, b: input.text } task t: t.t }");

    // when
    world.start("{'text':'" + "x".repeat(600_000) + "'}");

    // then
    assertEquals("completed", world.status());
    String error = String.valueOf(ShownState.of(world.end()).orElseThrow().error());
    assertTrue(error.endsWith("show fewer or smaller values"), error);
  }

  /** A read parses the stored instance, so its size decides about the time. */
  @Test
  @Tag("all")
  void shouldKeepOnlyTheKeyOfEachLaterRound() {
    // given
    TestWorld world = started(ACCOUNT);
    world.rig.diskLanguage = null;
    pay(world, 0, 50);
    long bytes = world.rig.engine.gauges().openBytes();

    // when
    pay(world, 50, 5000);

    // then
    assertEquals("{'booked':15000}", state(world));
    long perRound = (world.rig.engine.gauges().openBytes() - bytes) / 4950;
    assertTrue(perRound < 80, perRound + " bytes");
  }

  private static void pay(TestWorld world, int from, int to) {
    for (int round = from; round < to; round++) {
      Applied taken = world.rig.apply(payment(world, "k" + round, "{}"));
      world.rig.complete(EngineRig.only(taken), "{\"id\":" + (10_001 + round) + "}");
      world.rig.advance(1);
    }
  }

  private static TestWorld started(String workflows) {
    TestWorld world = new TestWorld(workflows);
    world.start("{}");
    return world;
  }

  private static Command payment(TestWorld world, String key, String payload) {
    return signal(world, "paid", key, payload);
  }

  private static Command signal(TestWorld world, String name, String key, String payload) {
    return new Command.SendSignal(
        world.instance(), name, TestWorld.json(payload), "ann", key, null, List.of("client"));
  }

  private static long id(String key) {
    return Signal.idOfKey("ann", key);
  }

  /** Reads from a snapshot, as a coordinator does after its restart. */
  private static List<SignalProgress> progress(TestWorld world, String... keys) {
    PartitionEngine engine = world.rig.restored();
    return List.of(keys).stream()
        .map(
            key ->
                engine
                    .lists()
                    .fate(world.instance(), world.instance(), id(key))
                    .orElseGet(() -> SignalFate.of(world.end(), id(key)))
                    .progress())
        .toList();
  }

  private static String state(TestWorld world) {
    PartitionEngine engine = world.rig.engine;
    return text(engine.state(engine.lists(), world.instance()).orElseThrow());
  }

  private static String text(ShownState state) {
    return EngineRig.text(Objects.requireNonNull(state.json())).replace('"', '\'');
  }
}
