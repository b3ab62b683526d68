package io.distric.verticle.stream;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.protocol.EventBatch;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.instance.Ancestors;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Finds the client whose message has caused an event, and the parents of its instance. Different
 * clients can use the same message id.
 *
 * @param stored fields of the instances whose events were read from the journal
 */
record EventClients(Map<UUID, TaggedFields> stored) {

  /** For events that come from the engine, which have the fields of their instance. */
  static final EventClients LIVE = new EventClients(Map.of());

  /** Looks up the instances of events from the journal, if a filter needs their fields. Blocks. */
  static EventClients read(List<EventBatch> page, StreamFilter filter, InstanceQueries queries)
      throws IOException {
    if (filter.client() == null && !filter.withChildren()) {
      return LIVE;
    }
    Map<UUID, TaggedFields> stored = new HashMap<>();
    // Children have the message id of their parent, which spares the lookup of most others.
    UUID parent = filter.withChildren() ? filter.instance() : null;
    String message =
        parent == null ? null : queries.find(parent).map(InstanceRecord::messageId).orElse(null);
    for (EventBatch batch : page) {
      for (Event event : batch.events()) {
        UUID id = event.instance();
        if (id != null
            && (message == null || message.equals(event.messageId()))
            && filter.passes(event)
            && !stored.containsKey(id)) {
          stored.put(
              id, queries.find(id).map(it -> it.listed().fields()).orElse(TaggedFields.NONE));
        }
      }
    }
    return new EventClients(stored);
  }

  /** Returns whether the event at a position of its batch belongs to a client. */
  boolean belongsTo(String client, List<Event> events, int position) {
    int cause = position;
    // The events that rules emit follow the event of their message.
    while (cause > 0 && events.get(cause) instanceof Event.RuleEmitted) {
      cause--;
    }
    return switch (events.get(cause)) {
      case Event.MessageAccepted accepted -> client.equals(accepted.client());
      case Event.SignalChanged signal -> client.equals(signal.client());
      case Event.InstanceChanged changed -> owns(client, changed.instance(), changed.fields());
      case Event.TaskChanged changed -> owns(client, changed.instance(), changed.fields());
      case Event.DeadLetterRemoved it -> owns(client, it.instance(), it.failed().fields());
      case Event.WaitTimedOut wait -> owns(client, wait.instance(), wait.step().fields());
      case Event.RuleEmitted _, Event.ClusterChanged _, Event.Removed _ -> false;
    };
  }

  /** Returns the instances that contain the child workflow whose status or step has changed. */
  List<UUID> ancestors(Event event) {
    return switch (event) {
      case Event.InstanceChanged it ->
          Ancestors.of(stored.getOrDefault(it.instance(), it.fields()));
      case Event.TaskChanged it -> Ancestors.of(stored.getOrDefault(it.instance(), it.fields()));
      case Event.WaitTimedOut wait -> ancestors(wait.step());
      default -> List.of();
    };
  }

  private boolean owns(String client, UUID instance, TaggedFields live) {
    return Starter.isOwner(client, stored.getOrDefault(instance, live));
  }
}
