package io.distric.verticle.data;

import io.distric.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;

/** Determines the API key of a node. */
public final class ApiKey {

  private ApiKey() {}

  /** Returns why a coordinator must not listen at {@code http.host}; empty if it may. */
  public static Optional<String> hostRefusal(NodeConfig config) throws IOException {
    String host = config.http().host();
    if (config.http().insecure() && !InetAddress.getByName(host).isLoopbackAddress()) {
      return Optional.of(
          ("http.insecure allows access without a key, but http.host = %s is not a loopback"
                  + " address; remove one of the settings")
              .formatted(host));
    }
    if (!config.http().insecure()
        && config.http().exposesKeys()
        && !StoredData.awaitsUpgrade(config)) {
      return Optional.of(
          ("http.host = %s is not a loopback address, and clients would send their keys without"
                  + " TLS; set http.tls: true, or http.behindProxy: true"
                  + " (DISTRIC_HTTP_BEHIND_PROXY=true) if only a proxy that ends TLS, or only this"
                  + " machine, can reach the ports")
              .formatted(host));
    }
    return Optional.empty();
  }

  /** Returns the key that clients have to send; empty if they need none. */
  public static Optional<String> of(NodeConfig config, DataFolder folder) throws IOException {
    Optional<String> refusal = hostRefusal(config);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    if (config.http().insecure()) {
      return Optional.empty();
    }
    if (config.cluster().enabled() && config.http().key().isEmpty() && !folder.hasKey()) {
      throw new IOException(
          "http.key is not set, but all coordinators of a cluster need the same key; write one into"
              + " a file, for example with 'echo dk_$(openssl rand -hex 24) > http-key', and start"
              + " each coordinator with DISTRIC_HTTP_KEY_FILE=http-key");
    }
    return Optional.of(folder.key(config.http().key()));
  }
}
