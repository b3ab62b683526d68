package io.distric.verticle.stream;

import io.distric.api.Event;
import io.distric.api.EventJson;
import io.distric.api.ends.EndReason;
import io.distric.codec.JsonText;
import io.distric.verticle.http.VisibleFields;
import io.distric.verticle.route.ApiDocuments;

/** Removes from events what a client may not read. */
final class VisibleEvents {

  private static final VisibleFields MESSAGE = ApiDocuments.visibleInEvent("MessageEvent");
  private static final VisibleFields EMITTED = ApiDocuments.visibleInEvent("EmittedEvent");
  private static final VisibleFields SIGNAL = ApiDocuments.visibleInEvent("SignalEvent");
  private static final VisibleFields INSTANCE = ApiDocuments.visibleInEvent("InstanceEvent");
  private static final VisibleFields TASK = ApiDocuments.visibleInEvent("TaskEvent");

  private VisibleEvents() {}

  /** Reads the documents, so that no event loop has to. */
  static void load() {}

  /** Returns an event for a key that is limited to some workflows. */
  static Event outsideChildren(Event event) {
    return switch (event) {
      case Event.InstanceChanged it -> outsideChildren(it);
      case Event.DeadLetterRemoved it ->
          new Event.DeadLetterRemoved(outsideChildren(it.failed()), it.key(), it.kind());
      default -> event;
    };
  }

  private static Event.InstanceChanged outsideChildren(Event.InstanceChanged it) {
    return new Event.InstanceChanged(
        it.time(),
        it.instance(),
        it.workflow(),
        it.version(),
        it.messageId(),
        it.ruleId(),
        it.status(),
        it.output(),
        it.error(),
        EndReason.outsideChildren(it.fields()));
  }

  /** Returns the object {@code data} of an event, with the fields that asyncapi.json lists. */
  static byte[] fields(Event event) {
    JsonText out = new JsonText(512);
    EventJson.data(out, event);
    byte[] all = out.toBytes();
    return switch (event) {
      case Event.Removed _ -> all;
      case Event.MessageAccepted _ -> MESSAGE.filter(all);
      case Event.RuleEmitted _ -> EMITTED.filter(all);
      case Event.SignalChanged _ -> SIGNAL.filter(all);
      case Event.InstanceChanged _, Event.DeadLetterRemoved _ -> INSTANCE.filter(all);
      case Event.TaskChanged _, Event.WaitTimedOut _ -> TASK.filter(all);
      // These describe only the nodes and the catalog.
      case Event.ClusterChanged _ -> all;
    };
  }
}
