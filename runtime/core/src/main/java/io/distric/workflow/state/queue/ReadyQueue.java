package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import io.distric.protocol.Partner;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.collections.SortedTree;
import io.distric.workflow.state.instance.KeyClaims;
import io.distric.workflow.state.tables.InstanceTable;
import io.distric.workflow.state.views.WaitingFor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that wait for a free worker slot. Each priority, connection and {@link TaskDemand} has its
 * own {@link TaskLane} with a queue for each client, so that tasks without a suitable worker do not
 * block others. Tasks that need a key wait at the {@link ClaimGate} first. Confined to the apply
 * thread.
 *
 * <p>From engine level 3 on (see {@code EngineState}), tasks of the oldest instance start first, so
 * that instances end and free their memory. Up to level 2, tasks start in the order of arrival.
 * From engine level 5 on, this order applies to the tasks of each client, and clients share the
 * slots ({@link ClientUses}).
 *
 * <p>The tasks of a partner get lanes of their own only when {@link PartnerUses} holds it, because
 * each start visits all lanes. The lanes can differ between replicas, but the order cannot.
 */
public final class ReadyQueue {

  private static final int WITHDRAWN_MAX = 1024;

  /** With more keys than this, it is faster to look only at those that have reserved slots. */
  private static final int FEW_KEYS = 32;

  /** Counts the waiting and running tasks of each client. */
  public final ClientUses clients = new ClientUses();

  public final ConnectionUses connections = new ConnectionUses();

  public final ConnectionHolds holds = new ConnectionHolds();

  public final TypeCounts types = new TypeCounts();

  public final ReadyPositions positions = new ReadyPositions();

  public final PartnerUses partners;

  private final InstanceTable instances;
  private final TaskLimits limits;
  private final TaskLimits connectionLimits;
  private final ClaimGate gate = new ClaimGate(new GatedLanes());
  private final SequencedMap<TaskLane.Id, TaskLane> lanes = new LinkedHashMap<>();

  /** For each priority: the lanes by each of their {@link TaskLane#keys}. */
  private final List<Map<String, Set<TaskLane>>> byPriority = new ArrayList<>();

  /** The lanes whose rows in {@link #demands} are outdated. */
  private final List<TaskLane> changed = new ArrayList<>();

  /** The partners whose tasks have lanes of their own. */
  private final Set<Partner> separated = new LinkedHashSet<>();

  private WaitingDemands demands = WaitingDemands.NONE;
  private int size;

  /** Number of entries in the queues whose tasks do not wait any longer. */
  private int withdrawn;

  /** Where a task waits. */
  public record Place(
      TaskLane.Id lane, String client, List<KeyClaims.Need> needs, Partner partner) {
    String type() {
      return lane.demand().type();
    }
  }

  /** The free slots of a log entry. */
  public interface Slots {

    /** Returns whether a slot is free for the tasks with a {@linkplain TaskDemand#key key}. */
    boolean accepts(String key);

    /** Returns all keys that it may accept; null: any. */
    @Nullable Collection<String> keys();
  }

  public ReadyQueue(
      InstanceTable instances,
      TaskLimits limits,
      TaskLimits connectionLimits,
      PartnerUses partners) {
    this.partners = partners;
    this.connectionLimits = connectionLimits;
    this.instances = instances;
    this.limits = limits;
    for (int i = 0; i < TaskPolicy.PRIORITIES; i++) {
      byPriority.add(new LinkedHashMap<>());
    }
  }

  /** Returns the number of waiting tasks, without withdrawn ones. */
  public int size() {
    return size;
  }

  /** Returns the number of attempts that count for the limit of a type. */
  public int attempts(String type) {
    return clients.running(type) + types.unended(type);
  }

  /** Returns the number of {@link KeyClaims} of each key that has any. */
  public SortedTree<Long, Integer> claims() {
    return gate.claims();
  }

  /** Adds a claim to each key, or with -1 removes one. */
  public void claim(List<Long> keys, int change) {
    gate.claim(keys, change);
  }

  public void add(Place place, WaitingTask task) {
    clients.ready(place.type(), place.client);
    positions.add(place, task.place);
    size++;
    if (place.needs.isEmpty()) {
      enter(place, task);
    } else {
      types.countGated(place.type(), 1);
      gate.add(place, task);
    }
  }

  /**
   * Withdraws a task that has started or ended. Its entry stays in the queue until it is the first
   * one, or until there are too many withdrawn entries.
   */
  public void withdraw(Place place, WaitingTask task) {
    if (place.needs.isEmpty()) {
      leave(place);
    } else {
      gate.remove(place, task);
      types.countGated(place.type(), -1);
    }
    clients.withdrawn(place.type(), place.client);
    positions.remove(place, task.place);
    size--;
  }

  /** Disables the entries of withdrawn tasks that keep their positions, but get other lanes. */
  public void retract(Set<Long> places) {
    for (TaskLane lane : lanes.values()) {
      for (ClientUse client : lane.clients()) {
        client.queue(lane).forEach(task -> task.isRetracted |= places.contains(task.place));
      }
    }
  }

  private final class GatedLanes implements ClaimGate.Lanes {
    @Override
    public void enter(Place place, WaitingTask task) {
      types.countGated(place.type(), -1);
      ReadyQueue.this.enter(place, task);
    }

    @Override
    public void leave(Place place) {
      types.countGated(place.type(), 1);
      ReadyQueue.this.leave(place);
    }
  }

  private void enter(Place place, WaitingTask task) {
    TaskLane lane = lanes.computeIfAbsent(laneOf(place), this::open);
    partners.countWaiting(place.partner, 1);
    clients.of(place.type(), place.client).queue(lane).add(task);
    count(lane, 1);
  }

  private void leave(Place place) {
    count(Objects.requireNonNull(lanes.get(laneOf(place))), -1);
    partners.countWaiting(place.partner, -1);
    withdrawn++;
  }

  private TaskLane.Id laneOf(Place place) {
    return !separated.isEmpty() && separated.contains(place.partner)
        ? place.lane.onlyFor(place.partner)
        : place.lane;
  }

  /** Moves the tasks of a partner to lanes of their own, unless they are there. */
  private void separate(Partner partner) {
    if (!separated.add(partner)) {
      return;
    }
    for (TaskLane lane : List.copyOf(lanes.values())) {
      if (lane.id.partner().isEmpty() && lane.id.demand().type().equals(partner.type())) {
        List.copyOf(lane.clients()).forEach(client -> separate(partner, lane, client));
      }
    }
  }

  private void separate(Partner partner, TaskLane from, ClientUse client) {
    Predicate<WaitingTask> isOfPartner = task -> task.partner.equals(partner.name());
    List<WaitingTask> entries = client.queue(from).stream().filter(isOfPartner).toList();
    client.queue(from).removeIf(isOfPartner);
    // A task that was withdrawn and added again has two entries.
    Set<Long> places = new LinkedHashSet<>();
    for (WaitingTask task : entries) {
      if (task.waits(instances) && places.add(task.place)) {
        TaskLane to = lanes.computeIfAbsent(from.id.onlyFor(partner), this::open);
        client.queue(to).add(task);
        count(from, -1);
        count(to, 1);
      } else {
        withdrawn--;
      }
    }
  }

  private void count(TaskLane lane, int tasks) {
    lane.tasks += tasks;
    if (!lane.isChanged) {
      lane.isChanged = true;
      changed.add(lane);
    }
    connections.countWaiting(lane.id.connection(), lane.id.demand(), tasks);
    if (!lane.id.demand().isPlain()) {
      types.countSpecial(lane.id.demand().type(), tasks);
    }
  }

  private TaskLane open(TaskLane.Id id) {
    TaskLane lane = new TaskLane(id);
    for (String key : lane.keys) {
      byPriority.get(id.priority()).computeIfAbsent(key, _ -> new LinkedHashSet<>(2)).add(lane);
    }
    return lane;
  }

  private void close(TaskLane lane) {
    lanes.remove(lane.id);
    for (String key : lane.keys) {
      byPriority
          .get(lane.id.priority())
          .computeIfPresent(key, (_, all) -> all.remove(lane) && all.isEmpty() ? null : all);
    }
    for (ClientUse client : List.copyOf(lane.clients())) {
      withdrawn -= client.leave(lane);
    }
  }

  /** Forgets idle clients and withdrawn entries. Call it after each entry. */
  public void tidy(long now) {
    withdrawn -= clients.forget(now);
    if (withdrawn > WITHDRAWN_MAX && withdrawn > size) {
      for (TaskLane lane : lanes.values()) {
        lane.clients()
            .forEach(client -> client.queue(lane).removeIf(task -> !task.waits(instances)));
      }
      withdrawn = 0;
    }
  }

  /** Returns the numbers of the tasks in the lanes. Call it between entries. */
  public WaitingDemands demands() {
    List<PartnerUses.Held> held = partners.held();
    held.forEach(it -> separate(it.partner()));
    separated.removeIf(partner -> !partners.waits(partner));
    for (TaskLane lane : changed) {
      demands = lane.row == null ? demands : demands.without(lane.row);
    }
    for (TaskLane lane : changed) {
      lane.isChanged = false;
      Head head = lane.tasks == 0 ? null : head(lane);
      lane.row =
          head == null
              ? null
              : new WaitingDemands.Row(lane.id, head.task().age, head.task().place, lane.tasks);
      demands = lane.row == null ? demands : demands.with(lane.row);
      if (lane.tasks == 0) {
        close(lane);
      }
    }
    changed.clear();
    demands = demands.holding(held);
    return demands;
  }

  /** Returns the number of tasks in each lane of a held partner. Call it after {@link #demands}. */
  public Map<TaskLane.Id, Integer> heldLanes() {
    Map<TaskLane.Id, Integer> held = new LinkedHashMap<>();
    if (!demands.held().isEmpty()) {
      lanes.values().stream()
          .filter(lane -> isHeld(lane.id))
          .forEach(lane -> held.put(lane.id, lane.tasks));
    }
    return held;
  }

  private boolean isHeld(TaskLane.Id lane) {
    return !lane.partner().isEmpty() && partners.isHeld(lane.onlyPartner());
  }

  private boolean isHeld(Head head) {
    return !head.task().partner.isEmpty() && partners.isHeld(head.partner());
  }

  /**
   * Removes and returns the first task of the highest priority that has tasks with a free slot, and
   * whose type and connection are within their limits. {@link #size} still counts the task until
   * {@link #withdraw} is called.
   *
   * @param now engine time
   */
  public @Nullable WaitingTask poll(Slots slots, long now) {
    for (int priority = TaskPolicy.PRIORITIES - 1; priority >= 0; priority--) {
      Map<String, Set<TaskLane>> byKey = byPriority.get(priority);
      Head first = byKey.isEmpty() ? null : first(byKey, slots, now);
      while (first != null && isHeld(first)) {
        separate(first.partner());
        first = first(byKey, slots, now);
      }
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
  private record Head(ClientUse client, PriorityQueue<WaitingTask> queue) {
    WaitingTask task() {
      return queue.element();
    }

    Partner partner() {
      return new Partner(client.type, task().partner);
    }

    boolean isOlderThan(Head other) {
      return WaitingTask.OLDEST_FIRST.compare(task(), other.task()) < 0;
    }

    /** Compares two lanes for the same task type. */
    boolean precedes(Head other) {
      return client.equals(other.client) ? isOlderThan(other) : client.compare(other.client) < 0;
    }
  }

  /**
   * Finds the next task of each type, and returns the oldest of them. Clients share the slots of a
   * type, but types do not compete, because each has its own slots. The order of the keys does not
   * matter. Returns a task of a held partner if one hides the next task of its type.
   */
  private @Nullable Head first(Map<String, Set<TaskLane>> byKey, Slots slots, long now) {
    if (lanes.size() == 1) {
      TaskLane only = lanes.firstEntry().getValue();
      boolean hasSlot = slots.accepts(only.keys.getFirst()) || slots.accepts(only.keys.getLast());
      return hasSlot ? startable(only, now) : null;
    }
    Map<String, Head> nextOfType = new LinkedHashMap<>(2);
    Collection<String> reserved = byKey.size() > FEW_KEYS ? slots.keys() : null;
    for (String key : reserved == null ? byKey.keySet() : reserved) {
      Set<TaskLane> candidates = byKey.get(key);
      if (candidates == null || !slots.accepts(key)) {
        continue;
      }
      for (TaskLane lane : candidates) {
        Head head = startable(lane, now);
        if (head != null) {
          nextOfType.merge(
              head.client.type, head, (one, other) -> other.precedes(one) ? other : one);
        }
      }
    }
    Head oldest = null;
    for (Head head : nextOfType.values()) {
      if (isHeld(head)) {
        return head;
      }
      oldest = oldest == null || head.isOlderThan(oldest) ? head : oldest;
    }
    return oldest;
  }

  private @Nullable Head startable(TaskLane lane, long now) {
    return lane.tasks > 0 && isWithinLimits(lane.id, now) ? head(lane) : null;
  }

  private boolean isWithinLimits(TaskLane.Id lane, long now) {
    String type = lane.demand().type();
    return !isHeld(lane)
        && limits.room(type, attempts(type), now) > 0
        && connectionRoom(lane.connection(), now) > 0;
  }

  /** Returns how many more tasks of a connection can start. */
  public int connectionRoom(String connection, long now) {
    return holds.holds(connection, now)
        ? 0
        : connectionLimits.room(connection, connections.running(connection), now);
  }

  /** Returns the connections without room, each with the event for which its tasks wait. */
  public Map<String, String> connectionReasons(long now) {
    Map<String, String> reasons = connectionLimits.reasons(connections::running, now);
    for (String name : holds.held(now)) {
      String end = WaitingFor.time(holds.end(name));
      reasons.put(
          name,
          "its turn: after a Retry-After, the connection '"
              + name
              + "' starts no task until "
              + end);
    }
    return reasons;
  }

  /** Returns the next task of a lane, or null. Removes withdrawn tasks before it. */
  private @Nullable Head head(TaskLane lane) {
    for (ClientUse client = lane.first(); client != null; client = lane.first()) {
      PriorityQueue<WaitingTask> queue = client.queue(lane);
      while (!queue.isEmpty() && !queue.element().waits(instances)) {
        queue.remove();
        withdrawn--;
      }
      if (!queue.isEmpty()) {
        return new Head(client, queue);
      }
      var _ = client.leave(lane);
    }
    return null;
  }
}
