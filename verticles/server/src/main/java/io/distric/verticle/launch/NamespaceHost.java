package io.distric.verticle.launch;

import io.distric.access.NamespaceList;
import io.distric.catalog.keys.AccessService;
import io.distric.config.MessageRate;
import io.distric.config.NamespaceSettings;
import io.distric.config.NodeConfig;
import io.distric.config.Scope;
import io.distric.storage.HistoryPackage;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node on which namespaces run. Thread-safe.
 *
 * @param node id of the node
 * @param cluster the cluster of the node
 * @param access has the list of namespaces
 */
record NamespaceHost(
    String node,
    NodeConfig config,
    SharedParts shared,
    NodePorts ports,
    Cluster cluster,
    AccessService access,
    NamespaceFolders folders) {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceHost.class);

  /** Begins to remove the instances of a deleted namespace from a database server. */
  void dropHistory(String name, String id) {
    if (list().byName().containsKey(name)) {
      // A restore has given the namespace another id, and its history may still be needed.
      return;
    }
    Thread.ofVirtual()
        .name("history-drop")
        .start(
            () -> {
              try {
                Scope scope = new Scope(name, id, () -> 0, MessageRate.NONE);
                HistoryPackage.drop(
                    NamespaceSettings.derive(config, scope, folders.of(id), List.of()));
              } catch (IOException failed) {
                LOG.warn(
                    "The history database may still have the tables of the deleted namespace '{}'"
                        + " (id {}): {}. Drop them by hand, see docs/history.md",
                    name,
                    id,
                    failed.getMessage());
              }
            });
  }

  NamespaceList list() {
    return access.state().namespaceList();
  }
}
