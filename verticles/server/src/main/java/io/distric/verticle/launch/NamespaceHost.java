package io.distric.verticle.launch;

import io.distric.access.NamespaceList;
import io.distric.catalog.keys.AccessService;
import io.distric.config.NodeConfig;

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

  NamespaceList list() {
    return access.state().namespaceList();
  }
}
