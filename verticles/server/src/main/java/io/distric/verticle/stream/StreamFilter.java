package io.distric.verticle.stream;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.api.Event;
import io.distric.api.Event.ClusterChanged;
import io.distric.api.Event.InstanceChanged;
import io.distric.api.Event.MessageAccepted;
import io.distric.api.Event.RuleEmitted;
import io.distric.api.Event.TaskChanged;
import io.distric.api.EventJson;
import io.distric.api.EventTypes;
import io.distric.api.ProblemCode;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The events that a subscription selects. A component that is null selects all.
 *
 * @param messageId id of the message concerned
 * @param client client that sent the message; {@link EventClients} checks it
 * @param workflow workflow of the instance concerned
 * @param instance id of the instance concerned
 * @param children whether the events of its child workflows pass too; null: as the ticket says, or
 *     else not
 * @param topic topic of an event that a rule emits
 * @param types types of the events
 * @param allowed the workflows of the client's key; if they are limited, only their events pass
 * @param hidesData whether the client gets the events without their data
 */
record StreamFilter(
    @Nullable String messageId,
    @Nullable String client,
    @Nullable String workflow,
    @Nullable UUID instance,
    @Nullable Boolean children,
    @Nullable String topic,
    @Nullable EventTypes types,
    NamePatterns allowed,
    boolean hidesData) {

  /** Selects all events. */
  static final StreamFilter ALL =
      new StreamFilter(null, null, null, null, null, null, null, NamePatterns.ALL, false);

  /** Returns the filter that selects the events which a client may follow. */
  static StreamFilter of(Client follower) {
    StreamFilter ofTicket = StreamRequest.filter(new JsonObject(Map.copyOf(follower.events())));
    return ofTicket.within(
        new StreamFilter(
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            follower.scope().workflows(),
            follower.hidesData()));
  }

  /** Returns whether an event passes all parts that do not need {@link EventClients}. */
  boolean passes(Event event) {
    return !(event instanceof Event.Removed)
        && (messageId == null || messageId.equals(event.messageId()))
        && (workflow == null || workflow.equals(workflowOf(event)))
        && (topic == null || topic.equals(topicOf(event)))
        && (types == null || types.includes(EventJson.type(event)))
        && (instance == null || withChildren() || instance.equals(event.instance()))
        && (!allowed.isLimited() || isAllowed(workflowOf(event)));
  }

  private boolean isAllowed(@Nullable String workflowOfEvent) {
    return workflowOfEvent != null && allowed.allows(workflowOfEvent);
  }

  /** Returns whether events of a type can pass that describe the cluster, and are not stored. */
  boolean includes(String type) {
    return client == null && !allowed.isLimited() && (types == null || types.includes(type));
  }

  /**
   * Returns the filter for a client that may follow only some events.
   *
   * @throws RefusedException if this filter selects others
   */
  StreamFilter within(StreamFilter scope) {
    return new StreamFilter(
        both("message_id", messageId, scope.messageId),
        both("client", client, scope.client),
        both("workflow_id", workflow, scope.workflow),
        both("workflow_instance_id", instance, scope.instance),
        childrenWithin(scope),
        both("topic", topic, scope.topic),
        both("type", types, scope.types),
        scope.allowed,
        scope.hidesData);
  }

  boolean withChildren() {
    return children != null && children;
  }

  private @Nullable Boolean childrenWithin(StreamFilter scope) {
    if (withChildren() && scope.instance != null && !scope.withChildren()) {
      throw new RefusedException(
          ProblemCode.ROLE_MISSING.at(
              "the ticket shows no events of children; create it with \"children\": true",
              "/filter/children"));
    }
    return children == null ? scope.children : children;
  }

  private static <T> @Nullable T both(String key, @Nullable T wanted, @Nullable T allowed) {
    if (wanted != null && allowed != null && !wanted.equals(allowed)) {
      throw new RefusedException(
          ProblemCode.ROLE_MISSING.at(
              "the ticket shows only events with the %s '%s', not '%s'"
                  .formatted(key, allowed, wanted),
              "/filter/" + key));
    }
    return allowed == null ? wanted : allowed;
  }

  static @Nullable String topicOf(Event event) {
    return event instanceof RuleEmitted emitted ? emitted.topic() : null;
  }

  static @Nullable String workflowOf(Event event) {
    return switch (event) {
      case InstanceChanged changed -> changed.workflow();
      case TaskChanged changed -> changed.workflow();
      case Event.DeadLetterRemoved removed -> removed.failed().workflow();
      case Event.WaitTimedOut wait -> wait.step().workflow();
      case Event.SignalChanged signal -> signal.workflow();
      case MessageAccepted accepted -> null;
      case RuleEmitted emitted -> null;
      case ClusterChanged changed -> null;
      case Event.Removed _ -> null;
    };
  }
}
