package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.command.Room;
import io.distric.dsl.value.ValueBudget;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the memory that the instances of loops take when a failure stops all of them. */
final class StoppedLoopsTest {

  private static final int ROOM = 16 << 20;
  private static final String LIST = "[" + String.join(",", Collections.nCopies(1000, "0")) + "]";

  @Test
  void shouldKeepTheDeadLetterOfNestedLoopsSmallerThanTheRoom() {
    // given
    String steps = "wait s: signal(\"go\")";
    for (int i = 0; i < 5; i++) {
      steps = "foreach a%d: x%d in input.l with { parallel: 1000 } { %s }".formatted(i, i, steps);
    }
    EngineRig rig = new EngineRig();
    rig.diskLanguage = null;
    rig.workflows.put(
        "main", TestWorld.read("workflow main { task t: t.t  " + steps + " }").getFirst());
    rig.apply(new Room(ROOM, ValueBudget.BYTES_MIN).toCommand());
    Assignment task = EngineRig.only(rig.start("main", "{\"l\":" + LIST + "}"));
    IntStream.range(0, 5).forEach(_ -> rig.advance(100));

    // when
    Applied applied = rig.fail(task, "down", false);

    // then: an element has 2 bytes in a snapshot, and 20 in the heap
    assertEquals(Status.FAILED, applied.finished().getLast().status());
    int stored = EngineRig.snapshot(rig.engine).length;
    assertTrue(stored < ROOM / 10, "stored: " + stored);
  }

  @Test
  void shouldRunEachTaskOnceAfterAFailureHasDroppedElementsWithoutProgress() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: n in [1, 2, 3, 4, 5, 6] with { parallel: 6 } {
                workflow pay: payment { n: n, s: input.s }
              }
              wait soon: 1m
              task check: t.check after soon
            }
            workflow payment {
              task hold: t.hold { n: input.n } if input.n == 6
              wait later: 1h after hold
              task charge: t.charge { n: input.n } after later
            }
            """);
    world.rig.diskLanguage = null;
    world.run(new Room(ROOM, ValueBudget.BYTES_MIN).toCommand());
    world.failing.put("check", "down");
    world.start("{'s':'" + "x".repeat(900_000) + "'}");
    world.advance(60_000);
    int stored = EngineRig.snapshot(world.rig.engine).length;

    // when
    world.repairAndRetry(null);
    world.advance(MoveRig.HOUR);

    // then
    assertTrue(stored < 7 * 900_000, "stored: " + stored);
    assertEquals("completed", world.status());
    assertEquals(
        List.of("charge 1", "charge 2", "charge 3", "charge 4", "charge 5", "charge 6", "hold 6"),
        world.requests.stream().filter(it -> !it.equals("check")).sorted().toList());
  }

  @Test
  void shouldCountTheListsOfCompletedElementsInTheRecord() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: x in input.l {
                task a: t.a undo { task u: t.u }
                foreach inner: y in input.long with { optional: true } { task no: t.no }
              }
              on failure { compensate }
            }
            """);
    world.rig.diskLanguage = null;
    world.run(new Room(ROOM, ValueBudget.BYTES_MIN).toCommand());
    world.failing.put("no", "down");
    String zeros = String.join(",", Collections.nCopies(90_000, "0"));

    // when
    world.start("{'l':[1,2,3,4,5,6],'long':[" + zeros + "]}");

    // then
    assertEquals("compensated too_many_effects", world.status());
  }
}
