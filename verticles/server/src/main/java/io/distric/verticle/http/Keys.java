package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds clients by their access keys and access tokens. Never blocks. Thread-safe. */
@FunctionalInterface
public interface Keys {

  /**
   * Returns the client that has a key. Returns null if the key is invalid, and {@link
   * Client#UNCHECKED} if this is not known yet.
   */
  @Nullable Client client(String key);

  /** Returns why an access token is invalid. Returns no value for other keys. */
  default Optional<String> tokenFault(String key) {
    return Optional.empty();
  }

  /** Returns the namespaces other than {@code default} by their names. */
  default Map<String, NamespaceInfo> namespaces() {
    return Map.of();
  }
}
