package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.views.OpenStep;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NestedWaitsTest {

  @Test
  void shouldListEachStepAlthoughALoopHasMoreWaitsThanFit() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait own: signal("own")
              foreach each: n in input.all with { parallel: 150 } { wait go: signal("go") }
              workflow sub: middle {}
            }
            workflow middle { foreach deep: n in [1] { wait rest: 1h } }
            """);

    // when
    world.start("{'all':" + IntStream.range(0, 120).boxed().toList() + "}");
    world.advance(1);

    // then
    NestedWaits waits = world.rig.engine.lists().nestedWaits(world.instance());
    assertEquals(
        List.of("each[0].go", "sub.deep[0].rest", "each[1].go"),
        waits.listed().stream().limit(3).map(OpenStep::place).toList());
    assertEquals(List.of(100, 21), List.of(waits.listed().size(), waits.more()));
  }

  @ParameterizedTest
  @CsvSource({"12, 41000", "11, 1000"})
  void shouldEndADeadLetterWhenItsLastNestedUndoEnds(int level, long millis) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main { steps {
              foreach each: n in [1] { task charge: x.make {} undo { task refund: x.back {} } }
              wait rest: 1s
              fail stop: "late"
            } }
            """,
            level);
    world.failing.put("refund", "refused");
    world.start("{}");
    world.rig.reservations = List.of();
    world.advance(1000);
    NestedWaits waits = world.rig.engine.lists().nestedWaits(world.instance());
    assertEquals("each[0].refund", waits.listed().getFirst().place());

    // when
    world.rig.reservations = List.of(EngineRig.WORKER);
    world.advance(40_000);

    // then
    assertEquals(
        EngineRig.START + millis,
        world.rig.restored().lists().deadLetter(world.instance()).orElseThrow().failedAt());
  }
}
