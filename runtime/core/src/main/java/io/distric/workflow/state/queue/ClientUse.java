package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The tasks of one type that one client has started or wants to start. {@link ClientUses} compares
 * clients by them, so that all get a fair share of the worker slots. Confined to the apply thread.
 */
final class ClientUse {

  final String type;
  final String client;
  private final Map<Lane, PriorityQueue<ReadyQueue.Waiting>> queues = new LinkedHashMap<>(2);

  /** Number of waiting tasks. The queues can also contain withdrawn ones. */
  int waiting;

  private int running;

  /** Worker time of the ended attempts. New clients do not begin at 0, see {@link ClientUses}. */
  private long millis;

  /** If the client has no tasks: when it is forgotten, in engine time. Otherwise 0. */
  long forgetAt;

  ClientUse(String type, String client) {
    this.type = type;
    this.client = client;
  }

  /** The clients that have ready tasks with the same priority, demand and connection. */
  static final class Lane {
    final TaskDemand demand;
    final String key;

    /** Empty for tasks without a connection. */
    final String connection;

    private final TreeSet<ClientUse> clients = new TreeSet<>(ClientUse::compare);

    Lane(TaskDemand demand, String connection) {
      this.key = demand.key();
      this.connection = connection;
      this.demand = demand;
    }

    boolean isEmpty() {
      return clients.isEmpty();
    }

    ClientUse first() {
      return clients.first();
    }

    void removeIf(Predicate<ReadyQueue.Waiting> condition) {
      clients.forEach(client -> client.queue(this).removeIf(condition));
    }
  }

  long millis() {
    return millis;
  }

  boolean hasTasks() {
    return waiting > 0 || running > 0;
  }

  /** Compares two clients. The one that gets the next free slot comes first. */
  int compare(ClientUse other) {
    if (running != other.running) {
      return Integer.compare(running, other.running);
    }
    return millis == other.millis
        ? client.compareTo(other.client)
        : Long.compare(millis, other.millis);
  }

  /** Returns the waiting tasks in a lane, the oldest one first. Enters the lane if necessary. */
  PriorityQueue<ReadyQueue.Waiting> queue(Lane lane) {
    PriorityQueue<ReadyQueue.Waiting> queue = queues.get(lane);
    if (queue == null) {
      queue = new PriorityQueue<>(4, ReadyQueue.OLDEST_FIRST);
      queues.put(lane, queue);
      lane.clients.add(this);
    }
    return queue;
  }

  void leave(Lane lane) {
    lane.clients.remove(this);
    queues.remove(lane);
  }

  /** Leaves all lanes. Returns the number of entries in their queues. */
  int leaveAll() {
    int left = 0;
    for (Map.Entry<Lane, PriorityQueue<ReadyQueue.Waiting>> queue : queues.entrySet()) {
      queue.getKey().clients.remove(this);
      left += queue.getValue().size();
    }
    queues.clear();
    return left;
  }

  /** Changes the number of running attempts and the used time, and so the place in all lanes. */
  void add(int attempts, long usedMillis) {
    for (Lane lane : queues.keySet()) {
      // The only client of a lane keeps its place.
      if (lane.clients.size() > 1) {
        lane.clients.remove(this);
      }
    }
    running += attempts;
    millis += usedMillis;
    for (Lane lane : queues.keySet()) {
      lane.clients.add(this);
    }
  }
}
