package io.distric.verticle.namespace;

import io.distric.access.NamespaceList;
import io.distric.catalog.keys.AccessService;
import io.distric.config.MessageRate;
import io.distric.config.NamespaceSettings;
import io.distric.config.NodeConfig;
import io.distric.config.Scope;
import io.distric.storage.HistoryTables;
import io.distric.storage.database.HistoryPackage;
import io.distric.verticle.data.StoredData;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node on which namespaces run. Thread-safe.
 *
 * @param home the namespace {@code default}
 */
record NamespaceHost(
    RunningNamespace home,
    Budgets budgets,
    NamespaceMetrics metrics,
    ClientPorts ports,
    NamespaceSubject.Server server,
    NamespaceFolders folders) {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceHost.class);

  /** Begins to remove the instances of a deleted namespace from a database server. */
  void dropHistory(String name, String id) {
    if (list().replaced().contains(id)) {
      // A restore has given the namespace another id, and its history may still be needed.
      return;
    }
    Thread.ofVirtual()
        .name("history-drop")
        .start(
            () -> {
              try {
                NodeConfig settings = settings(name, id);
                HistoryPackage.drop(settings, StoredData.history(settings));
              } catch (IOException failed) {
                LOG.warn(
                    "The history database may still have the tables of the deleted namespace '{}'"
                        + " (id {}): {}. Drop them by hand, see docs/reference/history.md",
                    name,
                    id,
                    failed.getMessage());
              }
            });
  }

  /** Logs the tables that a namespace has used before a restore replaced its id. */
  void reportOldHistory(String name, String id) {
    try {
      NodeConfig old = settings(name, id);
      if (old.history().store().equals("postgresql")) {
        LOG.warn(
            "The restored namespace '{}' has new tables in the history database. Its earlier"
                + " history stays in the tables whose names begin with {}; drop them if you do not"
                + " need it, see docs/reference/history.md",
            name,
            HistoryTables.prefix(old.scope()));
      }
    } catch (IOException unreadable) {
      LOG.warn(
          "A history database may still have the tables of namespace '{}' with its old id {}. Its"
              + " settings cannot be read: {}",
          name,
          id,
          unreadable.getMessage());
    }
  }

  private NodeConfig settings(String name, String id) throws IOException {
    Scope scope = new Scope(name, id, () -> 0, MessageRate.NONE);
    return NamespaceSettings.derive(
        home.config, scope, folders.of(id), List.of(), List.of(), partitions());
  }

  /** Returns the number of partitions of {@code default}. */
  int partitions() {
    return home.config.coordinate().partitions();
  }

  String node() {
    return home.identity.nodeId();
  }

  /** Returns the service that has the list of namespaces. */
  AccessService access() {
    return home.clients.service();
  }

  NamespaceList list() {
    return access().state().namespaceList();
  }
}
