package io.distric.workflow.state;

import io.distric.workflow.state.queue.ConnectionUses;
import io.distric.workflow.state.queue.PartnerUses;
import io.distric.workflow.state.queue.ReadyQueue;
import io.distric.workflow.state.queue.TaskLane;
import io.distric.workflow.state.queue.TaskLimits;
import io.distric.workflow.state.queue.WaitingDemands;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The tasks in the lanes of the ready queue that cannot start because of a limit of their type or
 * connection, see {@link TaskLimits}, because of a {@code Retry-After}, or because their partner is
 * held, see {@link PartnerUses}.
 *
 * @param plain number of those that could run on every worker with their type
 * @param special number of the others
 * @param demands the tasks in the lanes, with the room of each limit
 * @param until engine time at which the first of the held tasks can start; {@link Long#MAX_VALUE}:
 *     when a running task ends
 */
record HeldTasks(int plain, int special, WaitingDemands demands, long until) {

  static HeldTasks of(EngineState state) {
    WaitingDemands demands = state.ready.demands();
    List<String> heldConnections = state.ready.holds.held(state.now);
    if (demands.held().isEmpty()
        && heldConnections.isEmpty()
        && state.taskLimits.all().isEmpty()
        && state.connectionLimits.all().isEmpty()) {
      return new HeldTasks(0, 0, demands, Long.MAX_VALUE);
    }
    Count count = new Count(state);
    state.connectionLimits.all().keySet().forEach(count::addConnection);
    heldConnections.stream()
        .filter(name -> !state.connectionLimits.all().containsKey(name))
        .forEach(count::addConnection);
    state.ready.heldLanes().forEach(count::addPartner);
    state.taskLimits.all().keySet().forEach(count::addType);
    return new HeldTasks(
        sum(count.plainByType),
        sum(count.specialByType),
        demands.within(count.typeRooms, count.connectionRooms),
        count.until);
  }

  private static final class Count {
    final EngineState state;
    final Map<String, Integer> plainByType = new TreeMap<>();
    final Map<String, Integer> specialByType = new TreeMap<>();
    final Map<String, Integer> typeRooms = new TreeMap<>();
    final Map<String, Integer> connectionRooms = new TreeMap<>();
    long until = Long.MAX_VALUE;

    Count(EngineState state) {
      this.state = state;
    }

    void addConnection(String name) {
      int room = state.ready.connectionRoom(name, state.now);
      connectionRooms.put(name, room);
      Map<ConnectionUses.Kind, Integer> waiting = state.ready.connections.waiting(name);
      if (room == 0 && !waiting.isEmpty()) {
        until = Math.min(until, opensAt(name));
        waiting.forEach(
            (kind, held) ->
                (kind.isPlain() ? plainByType : specialByType)
                    .merge(kind.type(), held, Integer::sum));
      }
    }

    private long opensAt(String name) {
      return state.ready.holds.holds(name, state.now)
          ? state.ready.holds.end(name)
          : state.connectionLimits.opensAt(name, state.ready.connections.running(name), state.now);
    }

    void addPartner(TaskLane.Id lane, int tasks) {
      // The tasks of a connection without room are counted already.
      if (connectionRooms.getOrDefault(lane.connection(), 1) > 0) {
        (lane.demand().isPlain() ? plainByType : specialByType)
            .merge(lane.demand().type(), tasks, Integer::sum);
      }
    }

    void addType(String type) {
      ReadyQueue ready = state.ready;
      int waiting = ready.clients.waiting(type) - ready.types.gated(type);
      int room = state.taskLimits.room(type, ready.attempts(type), state.now);
      int special = ready.types.special(type);
      typeRooms.put(type, room);
      plainByType.merge(type, Math.max(0, waiting - special - room), Math::max);
      // With room for at least one task, all tasks that need certain workers count as free.
      if (room == 0 && waiting > 0) {
        specialByType.put(type, special);
        until = Math.min(until, state.taskLimits.opensAt(type, ready.attempts(type), state.now));
      }
    }
  }

  private static int sum(Map<?, Integer> counts) {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }
}
