package io.distric.verticle.members;

import io.distric.api.ClusterStatus.Coordinator;
import io.distric.api.ClusterStatus.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Completes the list of nodes with the reports of the coordinators. */
final class ConnectedCoordinators {

  private ConnectedCoordinators() {}

  /**
   * Adds CPU and memory to the coordinators in a list, and adds those that gossip does not know.
   *
   * @param millis current time in milliseconds since the epoch
   */
  static List<Node> addTo(List<Node> nodes, List<Coordinator> coordinators, long millis) {
    Map<String, Node> byId = new LinkedHashMap<>();
    nodes.forEach(node -> byId.put(node.id(), node));
    for (Coordinator coordinator : coordinators) {
      Node node = byId.getOrDefault(coordinator.id(), withoutWorker(coordinator.id(), millis));
      byId.put(node.id(), node.with(coordinator));
    }
    return List.copyOf(byId.values());
  }

  private static Node withoutWorker(String id, long seen) {
    return new Node(id, "coordinator", "", "active", seen, 0, -1, "", "", 0, Map.of(), null);
  }
}
