package io.distric.verticle.running;

import io.distric.catalog.change.UpgradeEntry;
import io.distric.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of a coordinator that need an exception at engine level 13. */
final class UpgradeSettings {

  private UpgradeSettings() {}

  /** Only {@code default} has the entries for the settings of the whole node. */
  static List<UpgradeEntry> of(NodeConfig config) {
    List<UpgradeEntry> entries = new ArrayList<>();
    if (config.scope().isDefault() && config.http().exposesKeys()) {
      entries.add(
          entry(
              "http.host",
              "a coordinator will not start while it takes keys from other machines without TLS",
              "write 'http.tls: true', or 'http.behindProxy: true', on each coordinator"));
    }
    if (config.scope().isDefault() && config.history().verifiesByDefault()) {
      entries.add(
          entry(
              "history.url",
              "from its next start, a coordinator will demand TLS and check the server's name",
              "write sslmode=verify-full into it and set history.authoritiesFile, or write"
                  + " sslmode=prefer to connect as before"));
    }
    if (config.scope().isDefault() && config.oidc().lacksTokenScope()) {
      entries.add(
          entry(
              "oidc.tokenScope",
              "access tokens will be refused while this setting is empty",
              "set it to the scope of the API, or to \"*\" for each token with its audience"));
    }
    if (config.kafka().enabled() && config.kafka().headerIds().isEmpty()) {
      entries.add(
          entry(
              "kafka.headerIds",
              "an id will count within its topic, so a copy in another topic is a new message",
              "write 'kafka.headerIds: global' to keep the ids as they are"));
    }
    if (config.kafka().enabled() && config.kafka().startTime().isEmpty()) {
      entries.add(
          entry(
              "kafka.startTime",
              "a topic from which no record was read yet will wait for this setting",
              "write 'kafka.startTime: 1970-01-01T00:00:00Z' to read all its records"));
    }
    return List.copyOf(entries);
  }

  private static UpgradeEntry entry(String key, String change, String remedy) {
    return new UpgradeEntry("setting", key, "", change, remedy);
  }
}
