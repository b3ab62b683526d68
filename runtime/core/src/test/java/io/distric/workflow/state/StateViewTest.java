package io.distric.workflow.state;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import org.junit.jupiter.api.Test;

final class StateViewTest {

  private final EngineRig rig =
      new EngineRig(
          flow(
                  "three",
                  task("a").param("id", path("input.id")),
                  task("b").after("a").param("from", path("a.result.value")),
                  task("c").after("b").param("who", path("message.id")))
              .output("sum", path("b.result.value"))
              .output("nothing", path("b.result.none")));

  @Test
  void shouldKeepAViewUnchangedByLaterEntries() {
    // given
    Applied first = rig.start("three", "{}");
    Applied second = rig.start("three", "{}");
    rig.start("three", "{}");
    StateView view = rig.engine.view();

    // when
    rig.complete(only(first), "{\"value\":1}");

    // then
    InstanceRecord before = view.find(EngineRig.instance(first)).orElseThrow();
    assertEquals(Status.RUNNING, before.tasks().getFirst().status());
    assertEquals(3, view.gauges.openInstances());
    assertEquals(3, view.gauges.index());
    InstanceRecord found = view.find(EngineRig.instance(second)).orElseThrow();
    assertEquals(Status.RUNNING, found.status());
    assertEquals(Status.RUNNING, found.tasks().getFirst().status());
    assertEquals(Status.PENDING, found.tasks().getLast().status());
    assertTrue(view.find(new java.util.UUID(1, 2)).isEmpty());
  }
}
