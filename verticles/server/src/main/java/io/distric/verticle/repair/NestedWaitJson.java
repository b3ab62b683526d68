package io.distric.verticle.repair;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.codec.JsonText;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.NestedWaits;
import io.distric.workflow.state.views.OpenStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Writes the field {@code nested_waits} of an instance. */
public final class NestedWaitJson {

  private record Wait(OpenStep step, String task, String event) {}

  private NestedWaitJson() {}

  /**
   * Returns a function that writes the field into an open object, unless nothing waits.
   *
   * @param events returns the event for which a task of an instance waits, if it is known
   * @param allowed the workflows that the client may read. The waits of others are only counted
   */
  public static Consumer<JsonText> of(
      InstanceRecord instance,
      InstanceQueries queries,
      BiFunction<UUID, TaskRecord, Optional<String>> events,
      NamePatterns allowed)
      throws IOException {
    NestedWaits waits =
        instance.completedAt() == 0 ? queries.nestedWaits(instance.id()) : NestedWaits.NONE;
    List<Wait> listed = new ArrayList<>();
    int more = waits.more();
    for (OpenStep step : waits.listed()) {
      // The step can end between the two reads.
      InstanceRecord owner = queries.find(step.instance()).orElse(null);
      TaskRecord task = owner == null ? null : owner.task(step.task()).orElse(null);
      if (owner != null && !allowed.allows(owner.workflow())) {
        more++;
      } else if (task != null) {
        events
            .apply(step.instance(), task)
            .ifPresent(event -> listed.add(new Wait(step, task.step(), event)));
      }
    }
    int further = more;
    return listed.isEmpty() && further == 0 ? _ -> {} : out -> write(out, listed, further);
  }

  private static void write(JsonText out, List<Wait> listed, int more) {
    out.name("nested_waits").object().name("listed").list();
    for (Wait wait : listed) {
      out.object().name("step").text(wait.step.place());
      out.name("workflow_instance_id").id(wait.step.instance());
      out.name("task_definition_id").text(wait.task);
      out.name("waiting_for").text(wait.event).endObject();
    }
    out.endList().name("more").number(more).endObject();
  }
}
