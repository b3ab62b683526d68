package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.workflow.InstanceLists;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import io.distric.workflow.state.views.OpenStep;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists name the step inside loops, blocks and children. */
final class InnermostStepTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task pay: t.pay                                                       | pay
          wait open: signal("x") while { task pay: t.pay }                      | open[while] pay
          foreach each: n in [1, 2] { workflow sub: inner {} }                  | each sub pay
          repeat again: until true with { max: 2, every: 1s } { task pay: t.pay } | again pay
          """)
  void shouldFindADeadLetterByEachStepAroundItsCause(String steps, String path) {
    // given
    TestWorld world =
        new TestWorld("workflow main { " + steps + " } workflow inner { task pay: t.pay }");
    world.failing.put("pay", "http_500");

    // when
    world.start("{}");

    // then
    InstanceLists lists = world.rig.restored().lists();
    List<DeadLetter> letters =
        lists.deadLetters(DeadLetterFilter.ALL, DeadLetter.Position.START, 9);
    assertEquals(
        path,
        String.join(" ", letters.stream().flatMap(it -> it.cause().steps().stream()).toList()));
    for (DeadLetter letter : letters) {
      assertEquals("pay", letter.innermostStep());
      for (String step : path.split(" ", -1)) {
        assertEquals(1, lists.deadLetterGroups(new DeadLetterFilter(null, step, null)).size());
      }
    }
  }

  @Test
  void shouldNameTheWaitInsideABlock() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { wait open: signal(\"withdrawn\") while { wait review: signal(\"ok\") }"
                + " }");

    // when
    world.start("{}");

    // then
    List<OpenStep> open = world.rig.engine.lists().openSteps(world.instance());
    assertEquals(List.of("open[while].review"), open.stream().map(OpenStep::place).toList());
  }
}
