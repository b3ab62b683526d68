package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the waiting and running tasks of each connection. Confined to the apply thread. */
public final class ConnectionUses {

  private final TreeMap<String, Integer> running = new TreeMap<>();

  /** The order of the demands must not matter, because it can differ between replicas. */
  private final TreeMap<String, Map<TaskDemand, Integer>> waiting = new TreeMap<>();

  public int running(String connection) {
    return running.getOrDefault(connection, 0);
  }

  /** Returns the number of waiting tasks of a connection for each demand. */
  public Map<TaskDemand, Integer> waiting(String connection) {
    return waiting.getOrDefault(connection, Collections.emptySortedMap());
  }

  /** Ignores tasks without a connection, whose name is empty. */
  public void countRunning(String connection, int tasks) {
    if (!connection.isEmpty()) {
      running.merge(connection, tasks, ConnectionUses::sumOrNull);
    }
  }

  /** Ignores tasks without a connection, whose name is empty. */
  void countWaiting(String connection, TaskDemand demand, int tasks) {
    if (connection.isEmpty()) {
      return;
    }
    Map<TaskDemand, Integer> demands =
        waiting.computeIfAbsent(connection, _ -> new LinkedHashMap<>());
    demands.merge(demand, tasks, ConnectionUses::sumOrNull);
    if (demands.isEmpty()) {
      waiting.remove(connection);
    }
  }

  private static @Nullable Integer sumOrNull(Integer one, Integer other) {
    return one + other == 0 ? null : one + other;
  }
}
