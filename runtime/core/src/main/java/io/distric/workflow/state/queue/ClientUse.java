package io.distric.workflow.state.queue;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The tasks of one type that one client has started or wants to start. {@link ClientUses} compares
 * clients by them, so that all get a fair share of the worker slots. Confined to the apply thread.
 */
final class ClientUse {

  final String type;
  final String client;
  private final SequencedMap<TaskLane, PriorityQueue<WaitingTask>> queues = new LinkedHashMap<>(2);

  /** The lanes that keep their clients sorted. */
  private final Set<TaskLane> sorting = new LinkedHashSet<>(2);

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
  PriorityQueue<WaitingTask> queue(TaskLane lane) {
    PriorityQueue<WaitingTask> queue = queues.get(lane);
    if (queue == null) {
      queue = new PriorityQueue<>(4, WaitingTask.OLDEST_FIRST);
      queues.put(lane, queue);
      lane.enter(this);
    }
    return queue;
  }

  void sortedIn(TaskLane lane) {
    sorting.add(lane);
  }

  /** Leaves a lane. Returns the number of entries in its queue. */
  int leave(TaskLane lane) {
    lane.clients().remove(this);
    sorting.remove(lane);
    return Objects.requireNonNull(queues.remove(lane)).size();
  }

  /** Leaves all lanes. Returns the number of entries in their queues. */
  int leaveAll() {
    int left = 0;
    while (!queues.isEmpty()) {
      left += leave(queues.firstEntry().getKey());
    }
    return left;
  }

  /** Changes the number of running attempts and the used time, and so the place in all lanes. */
  void add(int attempts, long usedMillis) {
    if (sorting.isEmpty()) {
      running += attempts;
      millis += usedMillis;
      return;
    }
    for (TaskLane lane : sorting) {
      lane.clients().remove(this);
    }
    running += attempts;
    millis += usedMillis;
    for (TaskLane lane : sorting) {
      lane.clients().add(this);
    }
  }
}
