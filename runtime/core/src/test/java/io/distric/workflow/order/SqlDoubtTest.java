package io.distric.workflow.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.upgrade.BehaviourChanges;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the SQL task {@code P}, whose commit may be under way. Its undo is {@code V}. */
final class SqlDoubtTest {

  private static final String UNDONE = "P undo { V }";
  private static final Command LOSS = new Command.LoseWorkers(List.of("s1"), 0);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        RefusalBlockTest.LOOP,
        "workflow c: c {} } } workflow c { steps { %s",
        "%s } on failure { compensate"
      })
  void shouldLeaveTheUndoToAnOperatorAfterATimeOut(String around) {
    // given
    TestWorld world = unanswered(TestWorld.upgraded(source(around.formatted(UNDONE))));

    // when
    world.advance(MoveRig.DAY);
    world.advance(MoveRig.DAY);

    // then
    assertEquals("failed compensation_failed", world.status());
    assertTrue(world.error().contains("may still commit the changes of task 'P'"), world.error());
    assertEquals(List.of(), world.requests);

    // when
    world.retry(null);

    // then
    assertEquals("compensated timeout", world.status());
    assertEquals(List.of("V"), world.requests);
  }

  @ParameterizedTest
  @CsvSource({
    "connection_lost, failed compensation_failed, APU",
    "effect_unknown, failed compensation_failed, APU",
    "timeout sql_23505, failed compensation_failed, APPU",
    "sql_timeout, compensated sql_timeout, APU",
    "sql_23505, compensated sql_23505, APU",
    "result_too_large, compensated result_too_large, APVU",
  })
  void shouldCompensateOnlyIfTheCommitHasEnded(String codes, String status, String requests) {
    // given
    String retry = "with { retry: { attempts: 2, backoff: 0s, on: ['timeout'] } }";
    TestWorld world = TestWorld.upgraded(source("A undo { U } P " + retry + " undo { V }"));
    world.failingInTurn.put("P", new ArrayDeque<>(List.of(codes.split(" "))));

    // when
    world.start("{}");
    world.advance(MoveRig.DAY);

    // then
    assertEquals(status, world.status());
    assertEquals(requests, String.join("", world.requests));
  }

  @Test
  void shouldUndoInAPlanOfTheLevelBefore() {
    // given
    TestWorld world = unanswered(new TestWorld(source(UNDONE), 12));

    // when
    world.advance(MoveRig.DAY);

    // then
    assertEquals("compensated timeout", world.status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          timeout: 1m                               | false
          retry: 0                                  | false
          retry: { attempts: 3, on: ['sql_40001'] } | false
          retry: { attempts: 3, on: ['timeout'] }   | true
          retry: 3                                  | true
          read_only: true                           | true
          at_most_once: false                       | true
          """)
  void shouldRepeatAfterACrashOnlyIfTheAuthorAllowsIt(String option, boolean repeats) {
    // given
    String source = source("P with { " + option + " }");
    TestWorld upgraded = unanswered(TestWorld.upgraded(source));
    TestWorld earlier = unanswered(new TestWorld(source, 12));

    // then
    assertEquals(repeats, !upgraded.run(LOSS).assignments().isEmpty());
    assertEquals(1, earlier.run(LOSS).assignments().size());
    var model = new SourceReader().read(new SourceText("test.distric", source)).model();
    assertEquals(!repeats, BehaviourChanges.in(model).toString().contains("'P' fails if"));
    assertTrue(BehaviourChanges.in(model).toString().contains("its SQL runs in UTC"));
  }

  @Test
  void shouldNotRepeatAnAttemptThatItsWorkerHasInterrupted() {
    // given
    TestWorld world = TestWorld.upgraded(source("P"));
    Assignment attempt = EngineRig.only(world.rig.start("main", "{}"));

    // when
    var applied =
        world.rig.apply(
            new Command.ReleaseTask(attempt.task(), attempt.attempt(), AttemptProgress.BEGUN));

    // then
    assertEquals(List.of(), applied.assignments());
    String error = String.valueOf(EngineRig.finished(applied).error());
    assertTrue(error.contains("it may have changed rows"), error);
  }

  @Test
  void shouldRepeatATaskThatHasGotNoConnection() {
    // given
    TestWorld world = TestWorld.upgraded(source("P"));
    world.failingInTurn.put("P", new ArrayDeque<>(List.of("connect_failed")));

    // when
    world.start("{}");
    world.advance(MoveRig.HOUR);

    // then
    assertEquals("completed", world.status());
  }

  private static TestWorld unanswered(TestWorld world) {
    world.unanswered = "P";
    world.start("{}");
    return world;
  }

  private static String source(String steps) {
    return RefusalBlockTest.tasks(steps).replace("P: x.y", "P: sql.query");
  }
}
