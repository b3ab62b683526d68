package io.distric.verticle.data;

import io.distric.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;

/** Determines the API key of a node. */
public final class ApiKey {

  private ApiKey() {}

  /** Returns the key that clients have to send; empty if they need none. */
  public static Optional<String> of(NodeConfig config, DataFolder folder) throws IOException {
    if (config.http().insecure()) {
      if (!InetAddress.getByName(config.http().host()).isLoopbackAddress()) {
        throw new IOException(
            "http.insecure allows access without a key, but http.host = "
                + config.http().host()
                + " is not a loopback address; remove one of the settings");
      }
      return Optional.empty();
    }
    if (config.http().exposesKeys() && !StoredData.awaitsUpgrade(config)) {
      throw new IOException(
          ("http.host = %s is not a loopback address, and clients would send their keys without"
                  + " TLS; set http.tls: true, or http.behindProxy: true"
                  + " (DISTRIC_HTTP_BEHIND_PROXY=true) if only a proxy that ends TLS, or only this"
                  + " machine, can reach the ports")
              .formatted(config.http().host()));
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
