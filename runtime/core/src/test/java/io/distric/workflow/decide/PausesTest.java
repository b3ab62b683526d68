package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.command.Retry;
import io.distric.command.TaskLimit;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PausesTest {

  private static final long MINUTE = 60_000;
  private static final Pause.Target MAIN = new Pause.Target(Pause.Kind.WORKFLOW, "main");
  private static final Pause.Target MAIL = new Pause.Target(Pause.Kind.TASK_TYPE, "mail");

  @Test
  void shouldLetARunningAttemptFinishAndStartNothingElse() {
    // given
    TestWorld world = new TestWorld("workflow main { task a: mail  task b: mail after a }");
    Applied started = world.rig.start("main", "{}");
    UUID id = EngineRig.instance(started);
    world.rig.apply(pause(Pause.Target.of(id)));

    // when
    Applied completed = world.rig.complete(EngineRig.only(started), "{}");
    InstanceRecord waiting = world.rig.engine.find(id).orElseThrow();
    world.run(new Command.ResumeWork(Pause.Target.of(id)));

    // then
    assertEquals(List.of("a completed 1"), EngineRig.events(completed));
    assertEquals(
        "the end of the pause of instance " + id, EngineRig.task(waiting, "b").waitingFor());
    assertEquals(List.of("b"), world.effects);
    assertEquals(0, world.rig.engine.pauses().waitingInstances());
  }

  @Test
  void shouldKeepSignalsAndStopLoopsAndChildren() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: n in [1, 2] { workflow c: child { n: n } }
              wait later: signal("done") after each
            }
            workflow child { wait go: signal("go")  task t: mail { n: input.n } after go }
            """);
    world.start("{}");
    world.run(pause(Pause.Target.of(world.instance())));

    // when
    Stream.of("go", "go", "done").forEach(name -> world.run(signal(world, name)));
    List<String> during = List.copyOf(world.effects);
    world.run(new Command.ResumeWork(Pause.Target.of(world.instance())));

    // then
    assertEquals(List.of(), during);
    assertEquals(Set.of("t 1", "t 2"), Set.copyOf(world.effects));
    assertEquals("completed", world.status());
  }

  @Test
  void shouldExtendTimeOutsButNotWaitsForATime() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait answer: signal("ok") with { timeout: 10m }
              wait nap: 20m
              task t: mail after nap
            }
            """);
    world.start("{}");
    world.advance(4 * MINUTE);
    world.run(pause(MAIN));
    world.advance(60 * MINUTE);
    assertEquals(List.of(), world.effects);

    // when
    world.run(new Command.ResumeWork(MAIN));
    world.advance(0);

    // then
    assertEquals(List.of("t"), world.effects);
    assertEquals(world.rig.now + 6 * MINUTE, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldExtendTheDeadlineOfAParentWhileTheTaskOfItsChildIsPaused() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              defaults { deadline: 10m }
              wait first: 3m
              workflow c: child after first
              wait forever: signal("never")
            }
            workflow child { task t: mail  task other: sms }
            """);
    world.run(pause(MAIL));
    world.start("{}");
    world.advance(3 * MINUTE);
    world.advance(60 * MINUTE);
    PauseMark mark = PauseMark.of(world.rig.engine.find(world.instance()).orElseThrow().fields());

    // when
    world.run(new Command.ResumeWork(MAIL));

    // then
    assertEquals(new PauseMark(MAIL, false, EngineRig.START + 3 * MINUTE, null), mark);
    assertEquals(List.of("other", "t"), world.effects);
    assertEquals(world.rig.now + 7 * MINUTE, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldExtendTheTimeOutOfABlockWhoseTaskIsPaused() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { wait w: signal(\"s\") with { timeout: 10m } while { task t: mail } }");
    world.run(pause(MAIL));
    world.start("{}");
    world.advance(60 * MINUTE);

    // when
    world.run(new Command.ResumeWork(MAIL));

    // then
    assertEquals(List.of("t"), world.effects);
    assertEquals(world.rig.now + 10 * MINUTE, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldEndABlockWithoutItsTaskIfItsUntilHasPassed() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait w: signal("s") with { until: now() + 10m, optional: true } while { task t: mail }
              task next: sms after w
            }
            """);
    world.run(pause(MAIL));
    world.start("{}");
    world.run(pause(Pause.Target.of(world.instance())));
    world.run(new Command.ResumeWork(MAIL));
    world.advance(60 * MINUTE);

    // when
    world.run(new Command.ResumeWork(Pause.Target.of(world.instance())));

    // then
    assertEquals(List.of("next"), world.requests);
  }

  @Test
  void shouldCountOverlappingPausesOnce() {
    // given
    TestWorld world =
        new TestWorld("workflow main { defaults { deadline: 10m }  wait w: signal(\"s\") }");
    world.start("{}");
    Pause.Target instance = Pause.Target.of(world.instance());

    // when
    for (Command command :
        List.of(
            pause(MAIN),
            pause(instance),
            new Command.ResumeWork(MAIN),
            new Command.ResumeWork(instance))) {
      world.advance(5 * MINUTE);
      world.run(command);
    }

    // then
    assertEquals(EngineRig.START + 25 * MINUTE, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldUndoACancelledInstanceAfterTheResume() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: n in [1] { task book: mail undo { task unbook: mail } }
              wait w: signal("s") after each
              on failure { compensate }
            }
            """);
    world.start("{}");
    world.run(pause(Pause.Target.of(world.instance())));

    // when
    world.run(new Command.CancelInstance(world.instance(), "enough"));
    List<String> during = List.copyOf(world.effects);
    world.run(new Command.ResumeWork(Pause.Target.of(world.instance())));

    // then
    assertEquals(List.of("book"), during);
    assertEquals(List.of("book", "unbook"), world.effects);
    assertEquals("cancelled cancelled", world.status());
  }

  @Test
  void shouldHoldARetryAndAMoveUntilTheResume() {
    // given
    TestWorld world = new TestWorld("workflow main { task a: mail }");
    world.failing.put("a", "refused");
    world.start("{}");
    world.run(pause(MAIN));

    // when
    world.repairAndRetry(null);
    Outcome moved = world.move("workflow main { task a: mail  task b: mail after a }");
    world.advance(MINUTE);
    List<String> during = List.copyOf(world.effects);
    world.run(new Command.ResumeWork(MAIN));

    // then
    assertEquals(Outcome.Done.DONE, moved);
    assertEquals(List.of(), during);
    assertEquals(List.of("a", "b"), world.effects);
  }

  @Test
  void shouldKeepTheTimeOfPausesInAMove() {
    // given
    String workflow =
        "workflow main { foreach each: n in [1] { wait w: signal(\"s\") with { timeout: %s } } }";
    TestWorld world = new TestWorld(workflow.formatted("10m"));
    world.start("{}");
    for (Command command : List.of(pause(MAIN), new Command.ResumeWork(MAIN), pause(MAIN))) {
      world.run(command);
      world.advance(5 * MINUTE);
    }

    // when
    Outcome moved = world.move(workflow.formatted("12m"));
    world.advance(5 * MINUTE);
    world.run(new Command.ResumeWork(MAIN));

    // then
    assertEquals(Outcome.Done.DONE, moved);
    assertEquals(world.rig.now + 7 * MINUTE, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldEndThePauseOfAnInstanceWithTheInstance() {
    // given
    TestWorld world = new TestWorld("workflow main { task a: mail }");
    Applied started = world.rig.start("main", "{}");
    Pause.Target instance = Pause.Target.of(EngineRig.instance(started));
    world.rig.apply(pause(instance));

    // when
    InstanceRecord failed =
        EngineRig.finished(world.rig.fail(EngineRig.only(started), "no", false));

    // then
    assertNull(PauseMark.of(failed.fields()));
    assertFalse(world.rig.engine.pauses().isInUse());
    assertEquals(Outcome.Reason.NOT_FOUND, EngineRig.refusal(world.rig.apply(pause(instance))));
    assertEquals(
        List.of("a"),
        EngineRig.steps(
            world.rig.apply(new Command.RetryInstance(failed.id(), new Retry.Continue()))));
  }

  @Test
  void shouldSpreadAPauseAndItsResumeOverSeveralEntries() {
    // given
    int count = 2500;
    EngineRig rig = new TestWorld("workflow main { defaults { deadline: 10m }  task a: mail }").rig;
    rig.reservations = List.of();
    rig.apply(
        IntStream.range(0, count)
            .mapToObj(i -> EngineRig.message("m" + i, "main", "{}", Options.NONE))
            .toArray(Command[]::new));
    rig.reservations = List.of(EngineRig.WORKER);

    // when
    List<Applied> pausing = new ArrayList<>(List.of(rig.apply(pause(MAIL))));
    int reached = rig.engine.pauses().waitingInstances();
    rig.engine = rig.restored();
    rig.now += 20 * MINUTE;
    pausing.addAll(spread(rig));
    int ready = rig.engine.gauges().readyTasks();
    rig.now += 20 * MINUTE;
    List<Applied> resuming = new ArrayList<>(List.of(rig.apply(new Command.ResumeWork(MAIL))));
    resuming.addAll(spread(rig));

    // then
    assertTrue(reached <= 2 * PauseProcessor.REVIEWS_MAX, reached + " instances in one entry");
    pausing.forEach(applied -> assertEquals(List.of(), applied.events()));
    assertEquals(0, ready);
    resuming.forEach(
        applied -> assertTrue(applied.assignments().size() <= PauseProcessor.REVIEWS_MAX));
    assertEquals(count, rig.engine.gauges().runningTasks());
  }

  private static List<Applied> spread(EngineRig rig) {
    List<Applied> entries = new ArrayList<>();
    while (rig.engine.pauses().isSpreading()) {
      assertTrue(rig.engine.gauges().nextTimer() <= rig.now, "the leader would write no entry");
      entries.add(rig.advance(0));
    }
    return entries;
  }

  @Test
  void shouldPauseAndLimitTheConnectionThatATaskChooses() {
    // given
    EngineRig rig =
        new TestWorld(
                """
                workflow main { task t: http.get { connection: input.eu ? "eu" : "us", path: "/" } }
                """)
            .rig;
    Pause.Target us = new Pause.Target(Pause.Kind.CONNECTION, "us");
    rig.apply(pause(us), new Command.LimitConnection("eu", new TaskLimit(2, 1000, 1), 1));

    // when
    Applied paused = rig.start("main", "{\"eu\": false}");
    Applied first = rig.start("main", "{\"eu\": true}");
    UUID second = EngineRig.instance(rig.start("main", "{\"eu\": true}"));
    rig.start("main", "{\"eu\": true}");
    String reason = EngineRig.task(rig.engine.find(second).orElseThrow(), "t").waitingFor();
    rig.engine = rig.restored();
    Applied resumed = rig.apply(new Command.ResumeWork(us));
    Applied afterTwo =
        rig.complete(EngineRig.only(rig.complete(EngineRig.only(first), "{}")), "{}");

    // then
    assertEquals(List.of(), paused.assignments());
    assertEquals(
        "its turn: the limit of 1 running tasks of the connection 'eu' is reached", reason);
    assertEquals(EngineRig.instance(paused), EngineRig.only(resumed).instance());
    assertEquals(List.of(), afterTwo.assignments());
    assertEquals(0, rig.engine.gauges().readyTasks());
    assertEquals(rig.now + 1000, rig.engine.gauges().nextTimer());
    assertEquals(List.of("t"), EngineRig.steps(rig.advance(1000)));
  }

  @Test
  void shouldRefuseMorePausesThanTheLimit() {
    // given
    EngineRig rig = new EngineRig();
    rig.apply(
        IntStream.range(0, PauseProcessor.NAMED_MAX)
            .mapToObj(i -> pause(new Pause.Target(Pause.Kind.TASK_TYPE, "t" + i)))
            .toArray(Command[]::new));

    // when
    Applied refused = rig.apply(pause(MAIL));

    // then
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(refused));
  }

  private static Command pause(Pause.Target target) {
    return new Command.PauseWork(target, "repair", "ann");
  }

  private static Command signal(TestWorld world, String name) {
    return new Command.SendSignal(world.instance(), name, EngineRig.bytes("{}"), "ann");
  }
}
