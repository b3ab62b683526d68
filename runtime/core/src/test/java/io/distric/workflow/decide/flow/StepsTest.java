package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.TaskLimit;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StepsTest {

  @Test
  void shouldChooseTheConnectionBeforeTheTaskIsReady() {
    // given
    EngineRig rig =
        new TestWorld(
                """
                workflow main {
                  task t: http.get { connection: t.status == "pending" ? "eu" : "us", path: "/" }
                }
                """)
            .rig;
    rig.apply(new Command.LimitConnection("us", new TaskLimit(0, 1, 1), 1));

    // when
    List<String> first = EngineRig.steps(rig.start("main", "{}"));
    List<String> second = EngineRig.steps(rig.start("main", "{}"));

    // then
    assertEquals(List.of("t"), first);
    assertEquals(List.of(), second);
  }
}
