package io.distric.verticle.requests;

import io.distric.access.Client;
import io.distric.access.EndpointClients;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.endpoint.EndpointMessage;
import io.distric.endpoint.EndpointRefusal;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.catalog.CatalogSubject;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.sources.SourceSubject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Passes input from the dead letters to the current rules, as a message of its source or endpoint.
 * Thread-safe; it blocks.
 */
public record InputDelivery(
    RunningNamespace namespace, SourceSubject sources, CatalogSubject catalog) {

  private static final TaggedFields MARK =
      TaggedFields.NONE.with(TaggedFields.Field.DELIVERED_AGAIN, "");

  /**
   * Returns when the message is accepted.
   *
   * @throws RefusedException if it is still invalid
   */
  void deliver(UUID id, InvalidInput input) {
    byte[] content = content(id, input);
    if (input.client().startsWith(Sender.ENDPOINT_PREFIX)) {
      var _ =
          namespace.gateway.accept(
              ofEndpoint(id, input, content), namespace.gateway.clock().millis());
    } else if (sources.takeAgain(input, content, MARK) instanceof Problem problem) {
      throw new RefusedException(problem);
    }
  }

  /** Throws the refusal that an input would get. It reads no record of a source. */
  void check(UUID id, InvalidInput input) {
    byte[] content = content(id, input);
    if (input.client().startsWith(Sender.ENDPOINT_PREFIX)) {
      Endpoint endpoint = endpoint(input.client());
      var _ = message(endpoint, input, content);
      catalog.requireAcceptable(content, new AssumedSender(endpoint.name(), List.of(), false));
    }
  }

  private static byte[] content(UUID id, InvalidInput input) {
    byte[] content = input.content();
    if (content == null) {
      throw impossible("dead letter " + id + " has no content; discard it");
    }
    return content;
  }

  private InboundMessage ofEndpoint(UUID id, InvalidInput input, byte[] content) {
    Endpoint endpoint = endpoint(input.client());
    EndpointMessage message = message(endpoint, input, content);
    return new InboundMessage(
        0,
        input.client(),
        Objects.requireNonNullElse(message.id(), "dead-letter-" + id),
        null,
        message.key(),
        null,
        content,
        0,
        content.length,
        null,
        MARK,
        InboundMessage.Format.JSON,
        input.context(),
        true,
        null,
        Client.named(input.client(), endpoint.roles()),
        false,
        InboundMessage.ALONE,
        false,
        null);
  }

  private Endpoint endpoint(String client) {
    var active = namespace.activeCatalog();
    Endpoint endpoint =
        active.model().endpoints().stream()
            .filter(it -> EndpointClients.name(it.name()).equals(client))
            .map(EndpointSettings::of)
            .findFirst()
            .orElseThrow(
                () -> impossible("the catalog has no endpoint " + client + "; apply it again"));
    for (String role : endpoint.roles()) {
      if (!namespace.config.ingest().allowsEndpointRole(role, active.upgraded())) {
        throw impossible(
            "endpoint '%s' has the role '%s', which ingest.endpointRoles does not list"
                .formatted(endpoint.name(), role));
      }
    }
    return endpoint;
  }

  /** An element that lacked its id or key gets them by the current settings of its endpoint. */
  private static EndpointMessage message(Endpoint endpoint, InvalidInput input, byte[] content) {
    if (!input.origin().code().equals(ProblemCode.BAD_ENDPOINT_PAYLOAD.code())) {
      return new EndpointMessage(content, input.id(), input.key());
    }
    MessageContext context = input.context();
    Map<String, String> headers = context == null ? Map.of() : context.headers();
    try {
      return EndpointMessage.ofElement(endpoint, headers::get, content);
    } catch (EndpointRefusal refusal) {
      throw new RefusedException(refusal.problem());
    }
  }

  private static RefusedException impossible(String why) {
    return new RefusedException(ProblemCode.NOT_POSSIBLE.problem(why));
  }
}
