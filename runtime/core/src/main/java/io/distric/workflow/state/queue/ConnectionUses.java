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

  /** The order of the kinds must not matter, because it can differ between replicas. */
  private final TreeMap<String, Map<Kind, Integer>> waiting = new TreeMap<>();

  /** A task type, and whether every worker of that type can run the tasks. */
  public record Kind(String type, boolean isPlain) {}

  public int running(String connection) {
    return running.getOrDefault(connection, 0);
  }

  /** Returns the number of waiting tasks of a connection for each kind. */
  public Map<Kind, Integer> waiting(String connection) {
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
    Map<Kind, Integer> kinds = waiting.computeIfAbsent(connection, _ -> new LinkedHashMap<>());
    kinds.merge(new Kind(demand.type(), demand.isPlain()), tasks, ConnectionUses::sumOrNull);
    if (kinds.isEmpty()) {
      waiting.remove(connection);
    }
  }

  private static @Nullable Integer sumOrNull(Integer one, Integer other) {
    return one + other == 0 ? null : one + other;
  }
}
