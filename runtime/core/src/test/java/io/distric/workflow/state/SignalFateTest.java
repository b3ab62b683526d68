package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalAdvice;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice for the sender of a signal, and the failed steps. */
final class SignalFateTest {

  private static final String BOOK =
      "wait p: signal(\"paid\")  task book: t.book { n: p.result.n } after p ";
  private static final String LOOP =
      "repeat r: until false after open with { max: 99, every: 1ms } { %s }";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        LOOP,
        "foreach f: i in [1, 2] { %s }",
        "wait w: 1d while { %s }",
        "workflow c: inner"
      })
  void shouldWaitForTheRetryOfAFailedInstance(String frame) {
    // given
    TestWorld world = started(frame.formatted(BOOK), "workflow inner { " + BOOK + "}");
    world.failing.put("book 1", "down");
    pay(world, 1);
    assertEquals("INTERRUPTED wait", fate(world, 1));

    // when
    world.repairAndRetry(null);
    world.advance(1);

    // then
    assertEquals("USED done", fate(world, 1));
  }

  @Test
  void shouldGiveUpTheSignalsOfADiscardedInstance() {
    // given
    TestWorld world = failedWithHeldSignal();
    assertEquals("UNUSED wait", fate(world, 2));

    // when
    world.run(new Command.DiscardDeadLetter(world.instance()));

    // then
    assertEquals("INTERRUPTED check_effects", fate(world, 1));
    assertEquals("UNUSED resend_new_id", fate(world, 2));
  }

  @Test
  void shouldNotCallASignalUsedThatARetryFromAStepHasForgotten() {
    // given
    TestWorld world = failedWithHeldSignal();

    // when
    world.repairAndRetry("open");
    world.advance(1);

    // then
    assertEquals("INTERRUPTED check_effects", fate(world, 1));
    assertEquals("USED done", fate(world, 2));
  }

  @Test
  void shouldNotPromiseARetryForTheSignalOfACompensatedChild() {
    // given
    TestWorld world =
        started(
            "workflow c: inner",
            "workflow inner { task hold: t.hold undo { task free: t.free } "
                + BOOK
                + " on failure { compensate } }");
    world.failing.put("book 1", "down");
    pay(world, 1);
    assertEquals("INTERRUPTED check_effects", fate(world, 1));

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("INTERRUPTED check_effects", fate(world, 1));
  }

  @Test
  void shouldNotPromiseARetryThatOnlyRepeatsAnUndo() {
    // given
    TestWorld world =
        started(
            "task hold: t.hold undo { task free: t.free } " + BOOK + " on failure { compensate }",
            "");
    world.failing.putAll(Map.of("book 1", "down", "free", "down"));

    // when
    pay(world, 1);

    // then
    assertEquals("failed compensation_failed", world.status());
    assertEquals("INTERRUPTED check_effects", fate(world, 1));
  }

  @Test
  void shouldAskForAnAnswerThatARetryHasDropped() {
    // given
    TestWorld world =
        started(
            "wait p: signal(\"paid\") after open with { roles: [\"client\"] }  wait t: 1ms after p "
                + " task book: t.book after t",
            "");
    world.failing.put("book", "down");
    world.rig.apply(payment(world, 1), payment(world, 2));
    world.advance(1);

    // when
    world.repairAndRetry("open");

    // then
    assertEquals("UNUSED resend_new_id", fate(world, 2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task book: t.book { n: p.result.n } after p with { optional: true }     | book
          workflow c: inner { n: p.result.n } after p                             | c.book
          """)
  void shouldNameTheOptionalStepsThatFailedAfterASignal(String step, String name) {
    // given
    TestWorld world =
        started(
            LOOP.formatted("wait p: signal(\"paid\") " + step),
            "workflow inner { task book: t.book { n: input.n } with { optional: true } }");
    world.failing.put("book 2", "declined");

    // when
    List.of(1, 2, 3).forEach(n -> pay(world, n));

    // then
    List<String> expected = List.of("USED done", "USED done " + name, "USED done");
    assertEquals(expected, Stream.of(1, 2, 3).map(n -> fate(world, n)).toList());
    world.run(new Command.CancelInstance(world.instance(), "", false, Requester.UNKNOWN));
    assertEquals(expected, Stream.of(1, 2, 3).map(n -> fate(world, n)).toList());
  }

  private static TestWorld failedWithHeldSignal() {
    TestWorld world = started(LOOP.formatted(BOOK), "");
    Assignment book = EngineRig.only(world.rig.apply(payment(world, 1), payment(world, 2)));
    world.run(new Command.FailTask(book.task(), book.attempt(), "down", "down", false));
    return world;
  }

  private static TestWorld started(String steps, String others) {
    TestWorld world =
        new TestWorld(
            "workflow main { task open: t.open  " + steps + "  state { n: 1 } } " + others);
    world.start("{}");
    return world;
  }

  private static void pay(TestWorld world, int n) {
    world.run(payment(world, n));
    world.advance(1);
  }

  private static Command payment(TestWorld world, int n) {
    return new Command.SendSignal(
        world.instance(),
        "paid",
        TestWorld.json("{'n':" + n + "}"),
        "ann",
        "k" + n,
        null,
        List.of("client"));
  }

  /** Reads from a snapshot, as a coordinator does after its restart. */
  private static String fate(TestWorld world, int n) {
    long id = Signal.idOfKey("ann", "k" + n);
    SignalFate fate =
        world
            .rig
            .restored()
            .lists()
            .fate(world.instance(), world.instance(), id)
            .orElseGet(() -> SignalFate.of(world.end(), id));
    return (fate.progress()
            + " "
            + SignalAdvice.of(fate).word()
            + " "
            + String.join(",", fate.failedSteps()))
        .strip();
  }
}
