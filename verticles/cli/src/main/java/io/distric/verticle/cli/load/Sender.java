package io.distric.verticle.cli.load;

import io.distric.client.model.Namespace;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client as which a load test sends.
 *
 * @param key API key, or null
 * @param namespace null if the key decides
 */
record Sender(@Nullable String key, @Nullable String namespace) {

  static final Sender ANONYMOUS = new Sender(null, null);
  static final String NAMESPACE = "namespace";

  /** Returns the headers for gRPC and TCP. */
  Map<String, String> headers() {
    Map<String, String> headers = new LinkedHashMap<>();
    if (key != null) {
      headers.put("x-api-key", key);
    }
    if (namespace != null) {
      headers.put(NAMESPACE, namespace);
    }
    return headers;
  }

  /** Whether a node must repeat the namespace. A proxy can drop it from the request. */
  boolean needsConfirmation() {
    return namespace != null && !namespace.equals(Namespace.DEFAULT);
  }

  IOException notConfirmed() {
    return new IOException(
        "the node does not confirm the namespace '%s'; let the proxy pass it".formatted(namespace));
  }

  /** Leaves out the key, so that logs do not get it. */
  @Override
  public String toString() {
    return "Sender[" + namespace + "]";
  }
}
