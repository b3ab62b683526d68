package io.distric.workflow.state.messages;

import static io.distric.workflow.EngineRig.instance;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PlannedTimesTest {

  private final EngineRig rig = new EngineRig(flow("report", task("write")));

  @Test
  void shouldAcceptEachPlannedTimeOnce() {
    // given
    Applied first = rig.apply(planned("nightly", 1000, "m1"));
    rig.engine = rig.restored();

    // when
    Applied again = rig.apply(planned("nightly", 1000, "m2"));
    Applied earlier = rig.apply(planned("nightly", 999, "m3"));
    Applied other = rig.apply(planned("hourly", 999, "m4"));
    Applied next = rig.apply(planned("nightly", 1001, "m5"));

    // then
    assertEquals(instance(first), only(first).instance());
    assertEquals(List.of(Outcome.Done.DONE), again.outcomes());
    assertEquals(List.of(), again.assignments());
    assertEquals(List.of(), earlier.assignments());
    assertEquals(1, other.assignments().size());
    assertEquals(1, next.assignments().size());
    assertEquals(Map.of("nightly", 1001L, "hourly", 999L), rig.engine.plannedTimes().all());
  }

  @Test
  void shouldCountSkippedTimesAndKeepTheLastRun() {
    // given
    Applied first = rig.apply(skipping(1000));

    // when
    rig.apply(skipping(2000), skipping(3000));
    rig.engine = rig.restored();
    PlannedTimes.Runs during = rig.engine.plannedTimes().runs("nightly");
    rig.complete(only(first), "{}");
    rig.apply(planned("nightly", 3000, "again"), skipping(4000));

    // then
    assertEquals(new PlannedTimes.Runs(1000, 2, 3000), during);
    assertEquals(new PlannedTimes.Runs(4000, 2, 3000), rig.engine.plannedTimes().runs("nightly"));
    assertEquals(2, rig.engine.plannedTimes().skipped());
  }

  private static Command skipping(long at) {
    TaggedFields limit =
        TaggedFields.NONE
            .with(TaggedFields.Field.BUSINESS_KEY, "k")
            .with(TaggedFields.Field.KEY_LIMIT, "skip 1");
    Command.Run run =
        new Command.Run("rule", "report", 1, EngineRig.bytes("{}"), Options.NONE, limit);
    return planned("nightly", at, EngineRig.message("client", "m" + at, List.of(run), List.of()));
  }

  private static Command planned(String schedule, long at, String id) {
    return planned(schedule, at, EngineRig.message(id, "report", "{}", Options.NONE));
  }

  private static Command planned(String schedule, long at, Command.AcceptMessage message) {
    String planned = new PlannedTime(schedule, at).toText();
    return new Command.AcceptMessage(
        message.client(),
        message.messageId(),
        message.bodyHash(),
        message.key(),
        message.type(),
        message.receivedAt(),
        message.catalogVersion(),
        message.matched(),
        message.payload(),
        message.changes(),
        message.runs(),
        message.emits(),
        TaggedFields.NONE.with(TaggedFields.Field.PLANNED_TIME, planned));
  }
}
