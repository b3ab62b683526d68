package io.distric.verticle.evaluate;

import io.distric.access.EndpointClients;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.protocol.InboundMessage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Treats the ids that providers give to their webhooks. Immutable. */
final class EndpointIds {

  private final Map<String, String> daysByClient;

  EndpointIds(Model model) {
    this.daysByClient =
        model.endpoints().stream()
            .map(EndpointSettings::of)
            .filter(endpoint -> endpoint.idDays() > 0)
            .collect(
                Collectors.toUnmodifiableMap(
                    endpoint -> EndpointClients.name(endpoint.name()),
                    endpoint -> Integer.toString(endpoint.idDays())));
  }

  /** Returns whether a message is from an endpoint, and has an id. */
  static boolean hasId(InboundMessage message) {
    return message.idempotencyKey() != null && message.client().startsWith(Sender.ENDPOINT_PREFIX);
  }

  /** Returns whether a message is from an endpoint, and its partition has accepted its id. */
  static boolean isKnown(InboundMessage message, PartitionChooser partitions) {
    String id = message.idempotencyKey();
    return id != null && hasId(message) && partitions.hasAccepted(message, id);
  }

  /**
   * Returns the command that asks for the first receipt of a known id. The log does not get the
   * body, because it still has the fields that rules remove.
   */
  static Command.AcceptMessage repetition(
      InboundMessage message, String id, long hash, long now, long catalogVersion) {
    return new Command.AcceptMessage(
        message.client(),
        id,
        hash,
        message.key(),
        message.type(),
        now,
        catalogVersion,
        List.of(),
        new byte[] {'{', '}'},
        FieldChanges.NONE,
        List.of(),
        List.of(),
        TaggedFields.NONE);
  }

  /** Returns the days for which the id of a message is remembered; null: as long as other ids. */
  @Nullable String days(InboundMessage message) {
    return hasId(message) ? daysByClient.get(message.client()) : null;
  }
}
