package io.distric.workflow.decide.values;

import io.distric.command.TaggedFields;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import io.distric.protocol.WorkerHello;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.LinkedHashMap;

/**
 * Adds to the input of a task how many sent messages have led to its instance. A workflow can send
 * a message that starts itself again; {@code message.send} uses the number to end such a loop.
 */
public final class ChainDepth {

  private ChainDepth() {}

  /** Returns the input of a task for a worker. Inputs for other workers stay as they are. */
  public static byte[] addTo(byte[] input, InstanceDraft instance, WorkerRef worker) {
    WorkflowLanguage language = instance.language();
    if (!WorkerHello.isCoordinator(worker.worker())
        || !(language.parse(input) instanceof Value.Fields given)) {
      return input;
    }
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>(given.fields());
    String depth = instance.header().fields.text(TaggedFields.Field.CHAIN_DEPTH);
    fields.put(TaskDescriptions.DEPTH, new Value.Text(depth == null ? "0" : depth));
    return language.print(new Value.Fields(fields));
  }
}
