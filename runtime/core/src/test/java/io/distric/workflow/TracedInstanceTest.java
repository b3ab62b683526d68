package io.distric.workflow;

import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.TraceParent;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.RunningQuery;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests to which span the tasks of a traced message refer. */
final class TracedInstanceTest {

  private static final String MESSAGE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private final EngineRig rig = new EngineRig(flow("f", task("a")));

  @Test
  void shouldGiveEachRunOfAnInstanceItsOwnSpan() {
    // given
    TaggedFields fields = TaggedFields.NONE.with(Field.TRACE, MESSAGE);
    Command.Run run = new Command.Run("rule", "f", 1, EngineRig.bytes("{}"), Options.NONE, fields);
    Applied started = rig.apply(EngineRig.message("client", "m", List.of(run), List.of()));
    UUID instance = EngineRig.instance(started);
    Assignment first = only(started);

    // when
    List<Assignment> afterFailover =
        rig.restored().running(RunningQuery.all(Set.of(first.session())));
    String failed = finished(rig.fail(first, "no_luck", false)).fields().text(Field.TRACE);
    Assignment second = only(rig.apply(new Command.RetryInstance(instance, new Retry.Continue())));
    String completed = finished(rig.complete(second, "1")).fields().text(Field.TRACE);

    // then
    assertEquals(TraceParent.ofInstance(MESSAGE, instance), first.trace());
    assertEquals(first.trace(), afterFailover.getFirst().trace());
    assertEquals(MESSAGE, failed);
    assertEquals(TraceParent.ofInstance(String.valueOf(first.trace()), instance), second.trace());
    assertEquals(first.trace(), completed);
    assertEquals(TraceParent.trace(MESSAGE), TraceParent.trace(String.valueOf(second.trace())));
  }

  @Test
  void shouldNotTraceTheTasksOfOtherMessages() {
    assertNull(only(rig.start("f", "{}")).trace());
  }
}
