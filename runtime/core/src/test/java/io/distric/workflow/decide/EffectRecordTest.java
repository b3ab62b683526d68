package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Retries read the record of effects. The package {@code ledger} has random cases. */
final class EffectRecordTest {

  private static final String BOOK =
      "task book: t.book { n: quote.result } undo { task cancel: t.cancel { n: quote.result, id:"
          + " book.result.id } }";

  @Test
  void shouldUndoEachRunOfAStepWithItsOwnValuesTheLastOneFirst() {
    // given
    String flow =
        "workflow main { task quote: t.quote  foreach each: n in [1] { %s }  task pay: t.pay after"
            + " each  %s }";
    TestWorld world = new TestWorld(flow.formatted(BOOK, ""));
    world.reads.put("quote", "5");
    world.failing.put("pay", "down");
    world.start("{}");
    world.reads.put("quote", "9");
    world.retry("quote");
    List<String> standing = standing(world.end());

    // when
    world.move(flow.formatted(BOOK, "on failure { compensate }"));
    world.retry(null);

    // then
    assertEquals(List.of("quote", "each[0].book", "each[0].book"), standing);
    assertEquals(List.of("book 5", "book 9", "cancel 9 2", "cancel 5 1"), world.effects);
    assertEquals(List.of("quote"), standing(world.end()));
    assertEquals("compensated down", world.status());
  }

  @Test
  void shouldLetAWaitUndoItsEarlierRun() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait work: signal("abort") with { undo_on: ["abort"], ends_with_steps: true } while {
                task a: t.a undo { task un_a: t.un }
                wait pause: 4s after a
                task b: t.b after pause undo { task un_b: t.un { why: work.signal } }
              }
              task c: t.c after work if work.signal is missing
            }
            """);
    world.failing.put("c", "declined");
    world.start("{}");
    world.advance(4000);

    // when
    world.retry("work");
    world.run(new Command.SendSignal(world.instance(), "abort", TestWorld.json("{}"), "ann"));

    // then
    assertEquals(Set.of("a", "b", "un_a", "un_b abort"), Set.copyOf(world.effects));
    assertEquals("completed", world.status());
  }

  @Test
  void shouldRefuseARetryFromAStepWhileTheUndoOfAWaitHasFailed() {
    // given
    MoveRig rig =
        MoveRig.failing(
            """
            workflow main {
              wait end: signal("paid") with { undo_on: ["paid"] } while {
                task suspend: t.suspend undo { task resume: t.resume }
              }
            }
            """,
            "{}",
            "resume");
    var _ = rig.signal("paid");

    // when
    String refusal = rig.apply(new Command.RetryInstance(rig.world.instance(), "end"));

    // then
    assertTrue(refusal.contains("the undo tasks of a wait have failed"), refusal);
    assertEquals("resume failed", effects(rig.open()).listed().getFirst().undoError());
  }

  @Test
  void shouldGiveEachFailureItsOwnKeys() {
    // given
    TestWorld world =
        new TestWorld("workflow main { task a: t.a  on failure { task alert: t.alert } }");
    world.failing.put("a", "down");
    world.start("{}");

    // when
    world.retry(null);

    // then
    assertEquals(List.of("alert", "alert"), world.effects);
  }

  @Test
  void shouldKeepTheKeyOfATaskThatRanAfterAChildHadCompensated() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              workflow extra: child with { optional: true }
              task pay: t.pay after extra
              task ship: t.ship after pay
            }
            workflow child {
              task book: t.book undo { task cancel: t.cancel }
              fail no: "full" after book
              on failure { compensate }
            }
            """);
    world.failing.put("ship", "down");
    world.start("{}");

    // when
    world.repairAndRetry("extra");

    // then
    assertEquals(List.of("book", "cancel", "pay", "book", "cancel", "ship"), world.effects);
  }

  @Test
  void shouldKeepTheKeyOfAnElementThatAMoveHasPutInAnotherPosition() {
    // given
    String flow = "workflow main { foreach each: n in %s { task pay: t.pay { n: n } } }";
    TestWorld world = new TestWorld(flow.formatted("[1, 2]"));
    world.failing.put("pay 2", "declined");
    world.start("{}");

    // when
    world.move(flow.formatted("[3, 1]"));
    world.repairAndRetry("each");

    // then
    assertEquals(List.of("pay 1", "pay 3"), world.effects);
  }

  @Test
  void shouldTellCountedRoundsApartByWhatTheyReadFromOutside() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task quote: t.quote
              repeat all: until all.round == 22 after quote with { every: 1s, max: 22 } {
                task same: t.same { round: all.round }
                task other: t.other { round: all.round, n: quote.result }
              }
              fail stop: "no" after all
            }
            """);
    world.reads.put("quote", "5");
    world.start("{}");
    IntStream.range(0, 22).forEach(_ -> world.advance(1000));
    StandingEffects effects = effects(world.end());

    // when
    world.reads.put("quote", "9");
    world.retry("quote");
    IntStream.range(0, 22).forEach(_ -> world.advance(1000));

    // then
    assertEquals("41 and 4", effects.listed().size() + " and " + effects.more());
    assertEquals(1, Collections.frequency(world.effects, "same 22"));
    assertNotEquals(world.keys.get("other 22 5"), world.keys.get("other 22 9"));
  }

  @Test
  void shouldNotGrowInALoopWithoutUndos() {
    // given
    EngineRig rig = rig("repeat all: until false with { every: 1s, max: 20000 } { task a: t.a }");
    Applied applied = rig.start("main", "{}");
    long early = 0;

    // when
    for (int round = 1; round <= 10_000; round++) {
      rig.complete(EngineRig.only(applied), "{}");
      early = round == 50 ? bytes(rig) : early;
      applied = rig.advance(1000);
    }
    rig.complete(EngineRig.only(applied), "{}");

    // then
    assertEquals(early, bytes(rig));
  }

  @Test
  void shouldStopALoopWhoseUndosFillTheRecord() {
    // given
    EngineRig rig =
        rig(
            "repeat all: until false with { every: 1s, max: 5000 } { task a: t.a undo { task u: t.u"
                + " } }");
    Applied applied = rig.start("main", "{}");
    UUID instance = EngineRig.instance(applied);
    byte[] result = EngineRig.bytes("\"" + "x".repeat(1 << 18) + "\"");
    int rounds = 0;

    // when
    for (; !applied.assignments().isEmpty(); rounds++) {
      Assignment task = EngineRig.only(applied);
      rig.apply(new Command.CompleteTask(task.task(), task.attempt(), result));
      rig.log.set(rig.log.size() - 1, new byte[0]);
      applied = rig.advance(1000);
    }

    // then
    assertEquals("too_many_effects", rig.engine.find(instance).orElseThrow().error().code());
    assertTrue(rounds > 1000 && rounds <= 1024, "rounds: " + rounds);
  }

  private static long bytes(EngineRig rig) {
    return rig.engine.gauges().openBytes();
  }

  private static EngineRig rig(String steps) {
    EngineRig rig = new EngineRig();
    rig.diskLanguage = null;
    rig.workflows.put("main", TestWorld.read("workflow main { " + steps + " }").getFirst());
    return rig;
  }

  private static StandingEffects effects(InstanceRecord instance) {
    return Objects.requireNonNull(StandingEffects.of(instance));
  }

  private static List<String> standing(InstanceRecord instance) {
    return effects(instance).listed().stream().map(StandingEffects.Listed::step).toList();
  }
}
