package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that wait for a free worker slot. Each priority, connection and {@link TaskDemand} has its
 * own lane with a queue for each client, so that tasks without a suitable worker do not block
 * others. Confined to the apply thread.
 *
 * <p>From engine level 3 on (see {@code EngineState}), tasks of the oldest instance start first, so
 * that instances end and free their memory. Up to level 2, tasks start in the order of arrival.
 * From engine level 5 on, this order applies to the tasks of each client, and clients share the
 * slots ({@link ClientUses}).
 */
public final class ReadyQueue {

  private static final int WITHDRAWN_MAX = 1024;

  private static final SequencedMap<TaskDemand, Integer> NONE =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  static final Comparator<Waiting> OLDEST_FIRST =
      (one, other) ->
          one.instance == other.instance
              ? Long.compare(one.place, other.place)
              : Long.compare(one.instance, other.instance);

  private final InstanceTable instances;
  private final TaskLimits limits;
  private final TaskLimits connectionLimits;
  private final List<TreeMap<String, ClientUse.Lane>> byPriority = new ArrayList<>();

  /** Counts the waiting and running tasks of each client. */
  public final ClientUses clients = new ClientUses();

  public final ConnectionUses connections = new ConnectionUses();

  /** Number of waiting tasks for each demand that not every worker meets. */
  private final Map<TaskDemand, Integer> special = new LinkedHashMap<>();

  /** The result of {@link #special()}; empty: it must be computed again. */
  private SequencedMap<TaskDemand, Integer> specialView = NONE;

  private int size;

  /** Number of entries in the queues whose tasks do not wait any longer. */
  private int withdrawn;

  /**
   * A waiting task.
   *
   * @param high upper half of the instance id
   * @param low lower half of the instance id
   * @param ordinal ordinal of the task's node
   * @param instance position of the instance in the order of creation; 0 up to engine level 2
   * @param place position of the task in the order of arrival
   */
  public record Waiting(long high, long low, int ordinal, long instance, long place) {}

  public ReadyQueue(InstanceTable instances, TaskLimits limits, TaskLimits connectionLimits) {
    this.connectionLimits = connectionLimits;
    this.instances = instances;
    this.limits = limits;
    for (int i = 0; i < TaskPolicy.PRIORITIES; i++) {
      byPriority.add(new TreeMap<>());
    }
  }

  /** Returns the number of waiting tasks, without withdrawn ones. */
  public int size() {
    return size;
  }

  /**
   * Returns the number of waiting tasks for each demand that not every worker meets. The demand
   * with the highest priority comes first, then the one with the oldest task. The map is replaced,
   * not changed.
   */
  public SequencedMap<TaskDemand, Integer> special() {
    if (specialView.isEmpty() && !special.isEmpty()) {
      SequencedMap<TaskDemand, Integer> ordered = new LinkedHashMap<>();
      for (TreeMap<String, ClientUse.Lane> lanes : byPriority.reversed()) {
        lanes.values().stream()
            .filter(lane -> !lane.demand.isPlain())
            .flatMap(lane -> Stream.ofNullable(head(lane)))
            .sorted(Head.OLDEST_FIRST)
            .forEach(
                head -> ordered.putIfAbsent(head.demand, special.getOrDefault(head.demand, 0)));
      }
      specialView = Collections.unmodifiableSequencedMap(ordered);
    }
    return specialView;
  }

  public void add(int priority, TaskDemand demand, String connection, String client, Waiting task) {
    String key = connection.isEmpty() ? demand.key() : demand.key() + " via " + connection;
    ClientUse.Lane lane =
        byPriority
            .get(priority)
            .computeIfAbsent(key, any -> new ClientUse.Lane(demand, connection));
    connections.countWaiting(connection, demand, 1);
    clients.ready(demand.type(), client).queue(lane).add(task);
    count(demand, 1);
    size++;
  }

  private void count(TaskDemand demand, int tasks) {
    if (!demand.isPlain()) {
      special.merge(demand, tasks, (old, more) -> old + more == 0 ? null : old + more);
      specialView = NONE;
    }
  }

  /**
   * Withdraws a task that has started or ended. Its entry stays in the queue until it is the first
   * one, or until there are too many withdrawn entries.
   */
  public void withdraw(TaskDemand demand, String connection, String client) {
    connections.countWaiting(connection, demand, -1);
    clients.withdrawn(demand.type(), client);
    count(demand, -1);
    size--;
    withdrawn++;
    if (withdrawn > WITHDRAWN_MAX && withdrawn > size) {
      byPriority.forEach(
          lanes -> lanes.values().forEach(lane -> lane.removeIf(task -> !waits(task))));
      withdrawn = 0;
    }
  }

  /** Forgets clients that have had no tasks for some time. Call it after each entry. */
  public void forgetClients(long now) {
    withdrawn -= clients.forget(now);
  }

  /**
   * Removes and returns the first task of the highest priority that has tasks with an accepted
   * demand, and whose type and connection are within their limits. {@link #size} still counts the
   * task until {@link #withdraw} is called.
   *
   * @param accepted accepts the {@linkplain TaskDemand#key keys} for which there are free slots
   * @param now engine time
   */
  public @Nullable Waiting poll(Predicate<String> accepted, long now) {
    for (int priority = TaskPolicy.PRIORITIES - 1; priority >= 0; priority--) {
      TreeMap<String, ClientUse.Lane> lanes = byPriority.get(priority);
      Head first = lanes.isEmpty() ? null : first(lanes, accepted, now);
      if (first != null) {
        // withdraw() will count the entry, although it is removed here.
        withdrawn--;
        clients.served(first.client);
        return first.queue.remove();
      }
    }
    return null;
  }

  /** The next task of a lane. */
  private record Head(TaskDemand demand, ClientUse client, PriorityQueue<Waiting> queue) {

    static final Comparator<Head> OLDEST_FIRST =
        Comparator.comparing(head -> head.queue.element(), ReadyQueue.OLDEST_FIRST);

    boolean isOlderThan(Head other) {
      return OLDEST_FIRST.compare(this, other) < 0;
    }

    /** Compares two lanes for the same task type. */
    boolean precedes(Head other) {
      return client.equals(other.client) ? isOlderThan(other) : client.compare(other.client) < 0;
    }
  }

  /**
   * Finds the next task of each type, and returns the oldest of them. Clients share the slots of a
   * type, but types do not compete, because each has its own slots. The lanes of a type are
   * adjacent, because their keys begin with the type.
   */
  private @Nullable Head first(
      SortedMap<String, ClientUse.Lane> lanes, Predicate<String> accepted, long now) {
    Head oldest = null;
    Head nextOfType = null;
    var entries = lanes.entrySet().iterator();
    while (entries.hasNext()) {
      var entry = entries.next();
      if (!accepted.test(entry.getValue().key) || !isWithinLimits(entry.getValue(), now)) {
        continue;
      }
      Head head = head(entry.getValue());
      if (head == null) {
        entries.remove();
      } else if (nextOfType == null || !nextOfType.client.type.equals(head.client.type)) {
        oldest = older(oldest, nextOfType);
        nextOfType = head;
      } else if (head.precedes(nextOfType)) {
        nextOfType = head;
      }
    }
    return older(oldest, nextOfType);
  }

  private boolean isWithinLimits(ClientUse.Lane lane, long now) {
    String type = lane.demand.type();
    return limits.room(type, clients.running(type), now) > 0
        && connectionLimits.room(lane.connection, connections.running(lane.connection), now) > 0;
  }

  private static @Nullable Head older(@Nullable Head one, @Nullable Head other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return other.isOlderThan(one) ? other : one;
  }

  /** Returns the next task of a lane, or null. Removes withdrawn tasks before it. */
  private @Nullable Head head(ClientUse.Lane lane) {
    while (!lane.isEmpty()) {
      ClientUse client = lane.first();
      PriorityQueue<Waiting> queue = client.queue(lane);
      while (!queue.isEmpty() && !waits(queue.element())) {
        queue.remove();
        withdrawn--;
      }
      if (!queue.isEmpty()) {
        return new Head(lane.demand, client, queue);
      }
      client.leave(lane);
    }
    return null;
  }

  private boolean waits(Waiting entry) {
    return switch (instances.slot(entry.high(), entry.low())) {
      case null -> false;
      case StoredInstance stored -> stored.isReady(entry.ordinal(), entry.place());
      case InstanceState instance -> {
        // A move can have given the instance fewer steps.
        TaskState task =
            entry.ordinal() >= instance.tasks.length ? null : instance.tasks[entry.ordinal()];
        yield task != null && task.stage() == TaskState.Stage.READY && task.mark() == entry.place();
      }
    };
  }
}
