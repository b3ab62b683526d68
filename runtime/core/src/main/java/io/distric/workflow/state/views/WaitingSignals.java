package io.distric.workflow.state.views;

import io.distric.api.InstanceRecord;
import io.distric.codec.JsonText;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import java.util.List;
import java.util.UUID;

/** Describes the signals that an instance and those around it hold, and that no step has taken. */
final class WaitingSignals {

  /** Each list of instances contains the signals, so it has only the first ones. */
  private static final int LISTED_MAX = 20;

  private static final int PAYLOAD_BYTES_MAX = 1 << 10;

  private WaitingSignals() {}

  static InstanceRecord addTo(InstanceRecord record, Lineage lineage) {
    int count = lineage.instances().stream().mapToInt(it -> it.signals.size()).sum();
    if (count == 0) {
      return record;
    }
    JsonText out = new JsonText(256).list();
    UUID own = lineage.instance().header.workflowInstance();
    int room = LISTED_MAX;
    for (InstanceState holder : lineage.instances()) {
      List<Signal> listed = holder.signals.subList(0, Math.min(room, holder.signals.size()));
      listed.forEach(it -> write(out, it, holder.header.workflowInstance().equals(own)));
      room -= listed.size();
    }
    return record.with(
        record
            .fields()
            .with(Field.WAITING_SIGNALS, out.endList().toString())
            .with(Field.WAITING_SIGNAL_COUNT, Integer.toString(count)));
  }

  /** The reader of a child workflow may lack the right to read the data of its parent. */
  private static void write(JsonText out, Signal signal, boolean isOwn) {
    out.object().name("name").text(signal.name());
    out.name("sender").text(signal.sender());
    SignalOrigin origin = signal.origin();
    if (origin != null) {
      out.name("received_at").time(origin.time());
    }
    if (isOwn && origin != null && !origin.ruleId().isEmpty()) {
      out.name("message_id").text(origin.messageId());
      out.name("rule_id").text(origin.ruleId());
    }
    if (isOwn && signal.payload().length <= PAYLOAD_BYTES_MAX) {
      out.name("payload").raw(signal.payload());
    }
    out.endObject();
  }
}
