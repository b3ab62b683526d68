package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import io.distric.workflow.state.collections.SortedTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of ready tasks by their demands, from which the leader reserves slots. Tasks that
 * wait for a key do not count. Immutable.
 *
 * <p>The demands form a tree: its first level has the task types, and each further one a required
 * label. So the leader never looks at tasks that need labels which no worker has.
 */
public final class WaitingDemands {

  public static final WaitingDemands NONE =
      new WaitingDemands(
          Node.EMPTY,
          new SortedTree<>(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          List.of());

  /** Number of demands with the same type and required labels that one entry can get slots for. */
  private static final int ROWS_MAX = 256;

  private final Node special;
  private final SortedTree<Row, Row> plain;

  /** How many more tasks can start, for each type and each connection with a limit. */
  private final Map<String, Integer> typeRooms;

  private final Map<String, Integer> connectionRooms;

  private final List<PartnerUses.Held> held;

  /** A lane, with the age and the place of its first task. The one that is next comes first. */
  record Row(TaskLane.Id lane, long age, long place, int tasks) implements Comparable<Row> {
    private static final Comparator<Row> ORDER =
        Comparator.<Row>comparingInt(row -> -row.lane.priority())
            .thenComparingLong(Row::age)
            .thenComparingLong(Row::place);

    @Override
    public int compareTo(Row other) {
      return ORDER.compare(this, other);
    }
  }

  /** The rows whose path ends at a type or a label, and the labels that follow it. */
  private record Node(
      String name, SortedTree<Row, Row> rows, SortedTree<String, Node> children, int width) {
    static final Node EMPTY = new Node("", new SortedTree<>(), new SortedTree<>(), 0);

    Node with(List<String> path, Row key, @Nullable Row row) {
      if (path.isEmpty()) {
        return new Node(name, rows.with(key, row), children, width);
      }
      Node old = children.get(path.getFirst());
      Node child =
          (old == null ? new Node(path.getFirst(), EMPTY.rows, EMPTY.children, 0) : old)
              .with(path.subList(1, path.size()), key, row);
      boolean isGone = child.rows.isEmpty() && child.width == 0;
      return new Node(
          name,
          rows,
          children.with(child.name, isGone ? null : child),
          width + (old == null ? 1 : 0) - (isGone ? 1 : 0));
    }

    /** Adds the rows whose paths have only some labels; with null, all rows. */
    void collect(
        @Nullable Set<String> labels,
        Function<SortedTree<Row, Row>, List<Row>> choice,
        List<Row> found) {
      found.addAll(choice.apply(rows));
      Stream<Node> next =
          labels == null || width <= labels.size()
              ? children.values().stream()
                  .filter(child -> labels == null || labels.contains(child.name))
              : labels.stream().map(children::get).filter(Objects::nonNull);
      next.forEach(child -> child.collect(labels, choice, found));
    }
  }

  private WaitingDemands(
      Node special,
      SortedTree<Row, Row> plain,
      Map<String, Integer> typeRooms,
      Map<String, Integer> connectionRooms,
      List<PartnerUses.Held> held) {
    this.held = held;
    this.special = special;
    this.plain = plain;
    this.typeRooms = typeRooms;
    this.connectionRooms = connectionRooms;
  }

  WaitingDemands with(Row row) {
    return with(row, row);
  }

  WaitingDemands without(Row row) {
    return with(row, null);
  }

  private WaitingDemands with(Row key, @Nullable Row row) {
    TaskDemand demand = key.lane.demand();
    if (demand.isPlain()) {
      return new WaitingDemands(special, plain.with(key, row), typeRooms, connectionRooms, held);
    }
    List<String> path = new ArrayList<>(List.of(demand.type()));
    path.addAll(demand.requiredLabels());
    return new WaitingDemands(
        special.with(path, key, row), plain, typeRooms, connectionRooms, held);
  }

  /** Returns the same demands with the room that each limit leaves. */
  public WaitingDemands within(Map<String, Integer> types, Map<String, Integer> connections) {
    return new WaitingDemands(special, plain, types, connections, held);
  }

  /** Returns the same demands, of which those of some partners get no slots. */
  WaitingDemands holding(List<PartnerUses.Held> partners) {
    return partners.equals(held)
        ? this
        : new WaitingDemands(special, plain, typeRooms, connectionRooms, List.copyOf(partners));
  }

  /** Returns the partners whose tasks wait because they do not answer, in any order. */
  public List<PartnerUses.Held> held() {
    return held;
  }

  /** Returns the demands that not every worker meets, in the order in which they get slots. */
  public SequencedMap<TaskDemand, Integer> special() {
    List<Row> rows = new ArrayList<>();
    special.collect(null, SortedTree::values, rows);
    return sums(rows, Collections.emptySortedSet());
  }

  /**
   * Returns those of the {@link #special} demands that the present workers may meet.
   *
   * @param labels all labels of the workers, see {@link TaskDemand#labels}
   * @param ignoresLabels whether a worker runs the tasks of a type with any labels
   * @param disputed the types whose workers differ in their parameters. All their demands count,
   *     and keep the parameters
   */
  public SequencedMap<TaskDemand, Integer> forWorkers(
      Set<String> labels, Predicate<String> ignoresLabels, Set<String> disputed) {
    List<Row> rows = new ArrayList<>();
    for (Node type : special.children.values()) {
      if (typeRooms.getOrDefault(type.name, 1) > 0) {
        type.collect(
            ignoresLabels.test(type.name) ? null : labels,
            all -> all.first(ROWS_MAX, this::hasRoom),
            rows);
      }
    }
    if (!disputed.isEmpty()) {
      plain.values().stream()
          .filter(row -> disputed.contains(row.lane.demand().type()))
          .forEach(rows::add);
    }
    return sums(rows, disputed);
  }

  private SequencedMap<TaskDemand, Integer> sums(List<Row> rows, Set<String> disputed) {
    Collections.sort(rows);
    SequencedMap<TaskDemand, Integer> sums = new LinkedHashMap<>();
    for (Row row : rows) {
      TaskDemand demand = row.lane.demand();
      if (hasRoom(row)) {
        sums.merge(
            disputed.contains(demand.type()) ? demand : demand.taking(null),
            row.tasks,
            Integer::sum);
      }
    }
    return sums;
  }

  private boolean hasRoom(Row row) {
    return typeRooms.getOrDefault(row.lane.demand().type(), 1) > 0
        && connectionRooms.getOrDefault(row.lane.connection(), 1) > 0
        && (row.lane.partner().isEmpty()
            || held.stream().noneMatch(it -> it.partner().equals(row.lane.onlyPartner())));
  }

  /** Returns how many tasks of each demand could start within all limits, if they had workers. */
  public Map<TaskDemand, Integer> startable() {
    List<Row> rows = plain.values();
    special.collect(null, SortedTree::values, rows);
    Collections.sort(rows);
    Map<String, Integer> types = new TreeMap<>(typeRooms);
    Map<String, Integer> connections = new TreeMap<>(connectionRooms);
    Map<TaskDemand, Integer> sums = new LinkedHashMap<>();
    for (Row row : rows) {
      String type = row.lane.demand().type();
      int tasks =
          Math.min(
              row.tasks,
              Math.min(
                  types.getOrDefault(type, row.tasks),
                  connections.getOrDefault(row.lane.connection(), row.tasks)));
      types.computeIfPresent(type, (_, room) -> room - tasks);
      connections.computeIfPresent(row.lane.connection(), (_, room) -> room - tasks);
      sums.merge(row.lane.demand().taking(null), tasks, Integer::sum);
    }
    return sums;
  }

  /** Ignores the order of the demands, which can differ between replicas. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof WaitingDemands demands && special().equals(demands.special());
  }

  @Override
  public int hashCode() {
    return special().hashCode();
  }
}
