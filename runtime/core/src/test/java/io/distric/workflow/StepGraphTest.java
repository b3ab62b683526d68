package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.distric.api.InstanceRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StepGraphTest {

  @Test
  void shouldComputeTheConditionsOnceAndOutsideOfTheEngine() {
    // given
    TestWorld world = new TestWorld("workflow main { wait w: 1d  task a: t.a after w if input.x }");
    world.start("{}");
    InstanceRecord instance = world.rig.engine.find(world.instance()).orElseThrow();

    // when
    StepGraph first = world.rig.engine.graph(instance, null).orElseThrow();
    StepGraph second = world.rig.engine.graph(instance, null).orElseThrow();

    // then
    assertEquals(List.of(), first.steps().getLast().conditions());
    List<String> lines = first.withConditions().getLast().conditions();
    assertEquals("if input.x", lines.getFirst());
    assertSame(lines, second.withConditions().getLast().conditions());
  }
}
