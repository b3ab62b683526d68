package io.distric.verticle.instances;

import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.codec.JsonText;
import io.distric.command.TaggedFields;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adds to an instance what its record lacks: its reason, and facts of the catalog. Thread-safe.
 *
 * @param catalog returns the latest version of a workflow, if the catalog has it
 */
record InstanceNotes(InstanceQueries queries, Function<String, Optional<WorkflowHeading>> catalog) {

  /** Returns a function that writes the fields into the open object of an instance. */
  Consumer<JsonText> of(InstanceRecord instance, Reasons reasons, boolean withState)
      throws IOException {
    Optional<Reason> reason = reasons.of(instance);
    Optional<WorkflowHeading> latest = catalog.apply(instance.workflow());
    Optional<InstanceRecord> owner = ownerOfWaitingPart(instance);
    Optional<ShownState> state =
        withState && owner.isPresent() ? queries.state(owner.get()) : Optional.empty();
    return out -> {
      latest.ifPresent(
          workflow -> {
            out.name("latest_workflow_version").number(workflow.version());
            out.optional("workflow_title", workflow.title().isEmpty() ? null : workflow.title());
          });
      reason.ifPresent(it -> write(out, it));
      owner.ifPresent(it -> out.name("parent_input").raw(it.input()));
      byte[] json = state.isPresent() ? state.get().json() : null;
      if (json != null) {
        out.name("parent_state").raw(json);
      }
    };
  }

  /** The input of a loop's element is only the element, which says too little to an approver. */
  private Optional<InstanceRecord> ownerOfWaitingPart(InstanceRecord instance) throws IOException {
    InstanceRecord.Parent parent = instance.parent();
    boolean waits = instance.fields().text(TaggedFields.Field.AWAITED_SIGNALS) != null;
    return parent != null && parent.part() && waits
        ? queries.find(parent.instance())
        : Optional.empty();
  }

  private static void write(JsonText out, Reason reason) {
    out.name("reason").object();
    out.name("kind").text(reason.kind().word());
    out.name("message").text(reason.message());
    out.name("needs_attention").bool(reason.attention());
    out.name("workflow_instance_id").id(reason.instance());
    out.optional("task_definition_id", reason.step());
    out.endObject();
  }
}
