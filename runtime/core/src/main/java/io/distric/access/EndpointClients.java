package io.distric.access;

import io.distric.dsl.ast.Sender;
import org.jspecify.annotations.Nullable;

/**
 * The client names of endpoints: {@code /hooks/NAME}. The name alone decides whether a message is
 * from an endpoint, so no other client may have such a name. Names of keys and sources begin with a
 * letter or digit. A node ignores such a name in a certificate.
 */
public final class EndpointClients {

  private EndpointClients() {}

  /** Returns the client name of an endpoint. */
  public static String name(String endpoint) {
    return Sender.ENDPOINT_PREFIX + endpoint;
  }

  /** Returns the path at which the endpoint of a namespace takes requests. */
  public static String path(String namespace, String endpoint) {
    return name(namespace.equals(NamespaceInfo.DEFAULT) ? endpoint : namespace + "/" + endpoint);
  }

  /** Returns the endpoint that has a client name, or null for other clients. */
  public static @Nullable String endpoint(String client) {
    return client.startsWith(Sender.ENDPOINT_PREFIX)
        ? client.substring(Sender.ENDPOINT_PREFIX.length())
        : null;
  }
}
