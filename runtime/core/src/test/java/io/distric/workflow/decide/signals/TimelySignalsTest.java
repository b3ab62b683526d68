package io.distric.workflow.decide.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Pause;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A signal counts for a wait only if it has arrived by its {@code until}. */
final class TimelySignalsTest {

  private static final long UNTIL_MILLIS = 10_000;
  private static final String WAIT =
      "wait free: signal(\"s\") with { until: \"%s\" }"
          .formatted(Instant.ofEpochMilli(EngineRig.START + UNTIL_MILLIS));
  private static final String WHILE = WAIT + " while { wait inner: 1h }";
  private static final String CHARGE = "task charge: t.charge with { read_only: true } ";
  private static final String LOOP = "foreach each: x in [1] { WAIT }";

  @ParameterizedTest
  @CsvSource({
    "WAIT, 10000, completed",
    "WAIT, 10001, failed timeout",
    "WHILE, 10000, completed",
    "WHILE, 10001, failed timeout",
    "LOOP, 10000, completed",
    "LOOP, 10001, failed timeout",
    "workflow child: other {}, 10000, completed",
    "workflow child: other {}, 10001, failed timeout"
  })
  void shouldTakeABufferedSignalOnlyIfItWasInTime(String step, long arrival, String status) {
    // given
    TestWorld world = TestWorld.upgraded(workflows("wait first: 1m " + step));
    world.start("{}");
    world.advance(arrival);
    send(world);

    // when
    world.advance(60_000);
    world.advance(0);

    // then
    assertEquals(status, world.status());
  }

  @ParameterizedTest
  @CsvSource({"12, 12, completed", "12, 13, completed", "13, 13, failed timeout"})
  void shouldLetOlderInstancesTakeALateSignal(int atStart, int atSignal, String status) {
    // given
    TestWorld world =
        new TestWorld(workflows("wait first: 1m task charge: t.charge WAIT"), atStart);
    world.rig.marksStarts = atStart == 13;
    world.start("{}");
    world.run(new Command.RaiseLevel(atSignal));
    world.advance(UNTIL_MILLIS + 1);
    send(world);

    // when
    world.advance(60_000);
    world.advance(0);

    // then
    assertEquals(status, world.status());
  }

  @Test
  void shouldLeaveALateSignalToTheNextWait() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            workflows(
                "wait first: 1m WAIT on timeout { wait late: signal(\"s\") task fee: t.fee }"));
    world.start("{}");
    world.advance(UNTIL_MILLIS + 1);
    send(world);

    // when
    world.advance(60_000);
    world.advance(0);

    // then
    assertEquals(List.of("fee"), world.requests);
  }

  @ParameterizedTest
  @CsvSource({
    "WAIT, 10000, completed",
    "WAIT, 10001, failed timeout",
    "WHILE, 10000, completed",
    "WHILE, 10001, failed timeout"
  })
  void shouldJudgeAKeptSignalByItsArrival(String step, long arrival, String status) {
    // given
    SignalRig rig = new SignalRig(TestWorld.upgraded(workflows(step)));
    rig.world.advance(arrival);
    rig.send(SignalRig.signal("other", "k", "{}", 3_600_000));
    rig.send(SignalRig.signal("s", "k", "{}", 3_600_000));
    rig.world.advance(60_000);

    // when
    UUID instance = EngineRig.instance(rig.start("k"));
    rig.world.advance(0);

    // then
    assertEquals(status.split(" ", -1)[0], rig.world.record(instance).status().word());
  }

  @ParameterizedTest
  @CsvSource({"10000, completed", "10001, failed timeout"})
  void shouldJudgeASignalThatComesBeforeTheTimerFires(long arrival, String status) {
    // given
    TestWorld world = TestWorld.upgraded(workflows("WAIT"));
    world.start("{}");
    world.rig.now += arrival;

    // when
    send(world);
    world.advance(0);

    // then
    assertEquals(status, world.status());
  }

  @ParameterizedTest
  @CsvSource({"10000, completed", "10001, failed timeout"})
  void shouldNotExtendUntilByAPause(long arrival, String status) {
    // given
    TestWorld world = TestWorld.upgraded(workflows("WAIT"));
    world.start("{}");
    Pause.Target target = Pause.Target.of(world.instance());
    world.run(new Command.PauseWork(target, "repair", "ann"));
    world.advance(arrival);
    send(world);
    world.advance(60_000);

    // when
    world.run(new Command.ResumeWork(target));
    world.advance(0);

    // then
    assertEquals(status, world.status());
  }

  @ParameterizedTest
  @CsvSource({"WAIT, 0", "WHILE, 0", "LOOP, 0", "WAIT, 3600000", "WHILE, 3600000"})
  void shouldGiveALateSignalToTheRetryOfATimedOutWait(String step, long keepMillis) {
    // given
    SignalRig rig = new SignalRig(TestWorld.upgraded(workflows(step)));
    UUID instance = EngineRig.instance(rig.start("k"));
    rig.world.advance(UNTIL_MILLIS);
    rig.world.advance(1);
    assertEquals(
        List.of("kept"),
        SignalRig.statuses(rig.send(SignalRig.signal("s", "k", "{}", keepMillis))));

    // when
    rig.world.run(new Command.RetryInstance(instance, Retry.from(null)));
    rig.world.advance(0);

    // then
    assertEquals("completed", rig.world.record(instance).status().word());
  }

  @Test
  void shouldGiveALateSignalToTheRetryAfterAMove() {
    // given
    String workflows = workflows("wait first: 1m WAIT");
    TestWorld world = TestWorld.upgraded(workflows);
    world.start("{}");
    world.advance(UNTIL_MILLIS + 1);
    send(world);
    world.advance(60_000);
    assertEquals("failed timeout", world.status());
    move(world, workflows);

    // when
    world.retry(null);
    world.advance(0);

    // then
    assertEquals("completed", world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"charge", "book"})
  void shouldNotGiveALateSignalToAWaitAfterTheRetryOfAnotherFailure(String failing) {
    // given
    TestWorld world =
        TestWorld.upgraded(
            workflows(
                """
                wait first: 1m
                task charge: t.charge with { read_only: true }
                WAIT on timeout { continue }
                if free.signal is present { task refund: t.refund }
                task book: t.book with { read_only: true }
                """));
    world.failing.put(failing, "http_400");
    world.start("{}");
    world.advance(UNTIL_MILLIS + 1);
    send(world);
    world.advance(60_000);
    world.advance(0);

    // when
    world.repairAndRetry("charge");
    world.advance(0);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("charge", "book"), world.effects.stream().distinct().toList());
  }

  @Test
  void shouldNotGiveALateSignalToARetriedWaitWhoseUntilWasStillAhead() {
    // given: the wait has failed by its timeout, and begins again just before its until
    TestWorld world = TestWorld.upgraded(workflows(WAIT.replace("until:", "timeout: 1s, until:")));
    world.start("{}");
    world.advance(UNTIL_MILLIS - 1);
    assertEquals("failed timeout", world.status());
    world.retry(null);
    world.rig.now += 2;

    // when
    send(world);
    world.advance(0);

    // then
    assertEquals("failed timeout", world.status());
  }

  @Test
  void shouldGiveAllAttemptsToATaskThatReplacesARetriedWait() {
    // given
    TestWorld world = retriedBeforeItsWait("WAIT");

    // when
    String task = "task free: t.free with { timeout: 1s, retry: { attempts: 2 } }";
    move(world, workflows(CHARGE + task));

    // then: the first attempt times out
    world.unanswered = "free";
    world.advance(0);
    world.advance(60_000);
    world.unanswered = "";
    world.advance(60_000);
    assertEquals("completed", world.status());
  }

  @ParameterizedTest
  @CsvSource({
    "WAIT, completed",
    "wait free: signal(\"s\") with { timeout: 1s }, failed timeout",
    "wait free: signal(\"s\") with { until: input.due }, failed timeout",
    "wait before: signal(\"t\") with { timeout: 1s } WAIT, failed timeout"
  })
  void shouldGiveALateSignalToAMovedWaitOnlyIfItHasMissedItsUntil(String failing, String status) {
    // given
    TestWorld world = retriedBeforeItsWait(failing);
    send(world);

    // when
    move(world, workflows(CHARGE + WAIT));

    // then
    world.unanswered = "";
    world.advance(0);
    world.advance(0);
    assertEquals(status, world.status());
  }

  @Test
  void shouldNotGiveALateSignalToAWaitInOnFailureAfterARetry() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            "workflow main { steps { %s } on failure { %s task refund: t.refund } }"
                .formatted(CHARGE, WAIT));
    world.failing.put("charge", "http_400");
    world.start("{}");
    world.advance(UNTIL_MILLIS + 1);
    world.unanswered = "charge";
    world.retry(null);
    send(world);

    // when
    world.unanswered = "";
    world.advance(0);
    world.advance(0);

    // then
    assertEquals("failed http_400", world.status());
    assertEquals(List.of("charge", "charge"), world.requests);
  }

  @Test
  void shouldNotGiveALateSignalToAWaitThatHasTheResetOfATask() {
    // given: a new task continues the attempts of its position, and then becomes a wait
    String book = " task book: t.book with { read_only: true } ";
    TestWorld world = retriedBeforeItsWait(book + "wait end: signal(\"t\") with { timeout: 1s }");
    move(world, workflows(CHARGE + "task free: t.free" + book));
    move(world, workflows(CHARGE + WAIT + book));

    // when
    send(world);

    // then
    world.unanswered = "";
    world.advance(0);
    world.advance(0);
    assertEquals("failed timeout", world.status());
  }

  @Test
  void shouldNotMarkARetriedWaitAtLevel12() {
    // given
    TestWorld world = retried(new TestWorld(workflows(CHARGE + WAIT), 12));
    world.run(new Command.RaiseLevel(13));
    send(world);

    // when
    move(world, workflows(CHARGE + WAIT));

    // then
    world.unanswered = "";
    world.advance(0);
    world.advance(0);
    assertEquals("failed timeout", world.status());
  }

  /** Returns an instance whose wait has failed, and whose retry still runs the task before it. */
  private static TestWorld retriedBeforeItsWait(String wait) {
    return retried(TestWorld.upgraded(workflows(CHARGE + wait)));
  }

  private static TestWorld retried(TestWorld world) {
    world.start("{}");
    world.advance(UNTIL_MILLIS + 1);
    world.unanswered = "charge";
    world.retry("charge");
    return world;
  }

  /** Only with a version from an upgraded catalog, the instance still compares with until. */
  private static void move(TestWorld world, String workflows) {
    List<Entry.Definition> next = world.nextVersion(workflows);
    Command move =
        new Command.MoveInstance(
            world.instance(),
            next.getFirst().version(),
            next,
            Requester.UNKNOWN,
            MoveOptions.NONE.marked(true));
    assertEquals(List.of(Outcome.Done.DONE), world.run(move).outcomes());
  }

  private static String workflows(String steps) {
    return "workflow main { steps { %s } } workflow other { steps { WAIT } }"
        .formatted(steps)
        .replace("LOOP", LOOP)
        .replace("WHILE", WHILE)
        .replace("WAIT", WAIT);
  }

  private static void send(TestWorld world) {
    Command signal = new Command.SendSignal(world.instance(), "s", TestWorld.json("{}"), "ann");
    assertEquals(List.of(Outcome.Done.DONE), world.run(signal).outcomes());
  }
}
