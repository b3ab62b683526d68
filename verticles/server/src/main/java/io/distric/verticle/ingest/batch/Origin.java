package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.http.ClientAddress;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/**
 * Where messages come from.
 *
 * @param client their client, with its roles
 * @param address its IP address, or null if it is unknown
 * @param connection see {@link InboundMessage#connection}
 */
public record Origin(Client client, @Nullable String address, int connection) {

  /** Returns the origin of the messages in an HTTP request. */
  public static Origin of(Client client, HttpServerRequest request) {
    return new Origin(
        client, ClientAddress.of(request), InboundMessage.numberOf(request.connection()));
  }
}
