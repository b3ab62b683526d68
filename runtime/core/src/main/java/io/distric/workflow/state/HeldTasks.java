package io.distric.workflow.state;

import io.distric.api.TaskDemand;
import io.distric.workflow.state.queue.ReadyQueue;
import io.distric.workflow.state.queue.TaskLimits;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ready tasks that cannot start because of a limit of their type or connection, see {@link
 * TaskLimits}.
 *
 * @param size number of these tasks
 * @param plain number of those that could run on every worker with their type
 * @param free number of tasks that can start, for each demand that not every worker meets
 * @param until engine time at which the first of the held tasks can start; {@link Long#MAX_VALUE}:
 *     when a running task ends
 */
record HeldTasks(int size, int plain, SequencedMap<TaskDemand, Integer> free, long until) {

  static HeldTasks of(EngineState state) {
    ReadyQueue ready = state.ready;
    if (state.taskLimits.all().isEmpty() && state.connectionLimits.all().isEmpty()) {
      return new HeldTasks(0, 0, ready.special(), Long.MAX_VALUE);
    }
    SequencedMap<TaskDemand, Integer> free = new LinkedHashMap<>(ready.special());
    SortedMap<String, Integer> plainByType = new TreeMap<>();
    long until =
        Math.min(holdByConnection(state, free, plainByType), holdByType(state, free, plainByType));
    int plain = sum(plainByType);
    int special = sum(ready.special()) - sum(free);
    return new HeldTasks(plain + special, plain, Collections.unmodifiableSequencedMap(free), until);
  }

  /**
   * Holds the tasks of connections that have no room. Returns when the first one can start.
   *
   * @param free loses the held tasks that need certain workers
   * @param plainByType gets the numbers of the other held tasks
   */
  private static long holdByConnection(
      EngineState state, Map<TaskDemand, Integer> free, Map<String, Integer> plainByType) {
    long until = Long.MAX_VALUE;
    for (String name : state.connectionLimits.all().keySet()) {
      int running = state.ready.connections.running(name);
      Map<TaskDemand, Integer> waiting = state.ready.connections.waiting(name);
      if (!waiting.isEmpty() && state.connectionLimits.room(name, running, state.now) == 0) {
        until = Math.min(until, state.connectionLimits.opensAt(name, running, state.now));
        waiting.forEach(
            (demand, held) -> {
              if (demand.isPlain()) {
                plainByType.merge(demand.type(), held, Integer::sum);
              } else {
                free.computeIfPresent(demand, (_, all) -> all > held ? all - held : null);
              }
            });
      }
    }
    return until;
  }

  /** Does the same as {@link #holdByConnection} for the limits of task types. */
  private static long holdByType(
      EngineState state, Map<TaskDemand, Integer> free, Map<String, Integer> plainByType) {
    ReadyQueue ready = state.ready;
    long until = Long.MAX_VALUE;
    for (String type : state.taskLimits.all().keySet()) {
      int running = ready.clients.running(type);
      int waiting = ready.clients.waiting(type);
      int room = state.taskLimits.room(type, running, state.now);
      int special = 0;
      for (Map.Entry<TaskDemand, Integer> demand : ready.special().entrySet()) {
        special += demand.getKey().type().equals(type) ? demand.getValue() : 0;
      }
      plainByType.merge(type, Math.max(0, waiting - special - room), Math::max);
      // With room for at least one task, all tasks that need certain workers count as free.
      if (room == 0 && waiting > 0) {
        free.keySet().removeIf(demand -> demand.type().equals(type));
        until = Math.min(until, state.taskLimits.opensAt(type, running, state.now));
      }
    }
    return until;
  }

  private static int sum(Map<?, Integer> counts) {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }
}
