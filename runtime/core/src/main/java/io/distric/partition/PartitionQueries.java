package io.distric.partition;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.api.SignalReceipt;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.TaskLimit;
import io.distric.command.TaskOwners;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.storage.HistoryStore;
import io.distric.storage.HistoryStore.Page;
import io.distric.workflow.InstanceLists;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.StepGraph;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.NestedWaits;
import io.distric.workflow.state.PassedSignals;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.messages.PlannedTimes;
import io.distric.workflow.state.messages.SentSignal;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import io.distric.workflow.state.views.DeadLetterGroup;
import io.distric.workflow.state.views.InstanceCounts;
import io.distric.workflow.state.views.OpenStep;
import io.distric.workflow.state.views.OpenVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds workflow instances: open ones in the state of each partition, and finished ones in the
 * history. Thread-safe.
 *
 * <p>A list begins with the open and the recently finished instances, newest first. The older
 * finished ones can follow, the last finished one first.
 *
 * <p>No instance is missed between the two: {@link PartitionMachine} writes a finished instance to
 * the journal before it answers a query without that instance.
 */
public final class PartitionQueries implements InstanceQueries {

  private static final Comparator<InstanceRecord> STARTED_AND_OLDEST_FIRST =
      Comparator.comparing((InstanceRecord instance) -> instance.status() == Status.PENDING)
          .thenComparingLong(InstanceRecord::createdAt);

  private final List<PartitionMachine> machines;
  private final HistoryStore history;

  /**
   * Creates queries over all partitions of this node.
   *
   * @param machines the machines, in the order of the partitions
   * @param history finished instances of all partitions
   */
  public PartitionQueries(List<PartitionMachine> machines, HistoryStore history) {
    this.machines = List.copyOf(machines);
    this.history = history;
  }

  @Override
  public Optional<InstanceRecord> find(UUID instance) throws IOException {
    Optional<InstanceRecord> open = first(machine -> machine.find(instance));
    return open.isPresent() ? open : history.find(instance).map(this::withLateLogs);
  }

  private InstanceRecord withLateLogs(InstanceRecord finished) {
    InstanceRecord instance = finished;
    for (PartitionMachine machine : machines) {
      instance = machine.engine().withLateLogs(instance);
    }
    return instance;
  }

  @Override
  public OptionalInt partition(UUID instance) {
    return IntStream.range(0, machines.size())
        .filter(partition -> machines.get(partition).find(instance).isPresent())
        .findFirst();
  }

  @Override
  public Optional<UUID> withKey(String workflow, String businessKey) {
    return machines.stream()
        .flatMap(machine -> machine.withKey(workflow, businessKey).stream())
        .min(STARTED_AND_OLDEST_FIRST)
        .map(InstanceRecord::id);
  }

  @Override
  public Optional<SentSignal> sentSignal(SentSignal.Key key) {
    return machines.stream()
        .flatMap(machine -> machine.engine().ids().sentSignal(key).stream())
        // A restart can be in another partition.
        .max(Comparator.comparingLong(it -> InstanceIds.createdAt(it.instance())));
  }

  @Override
  public List<DeadLetter> deadLetters(
      DeadLetterFilter filter, DeadLetter.Position after, int limit) {
    return machines.stream()
        .flatMap(machine -> machine.read(lists -> lists.deadLetters(filter, after, limit)).stream())
        .sorted(DeadLetter.NEWEST_FIRST)
        .limit(limit)
        .toList();
  }

  @Override
  public List<DeadLetter> deadLettersBefore(UUID before, int limit) {
    return machines.stream()
        .flatMap(machine -> machine.read(lists -> lists.deadLettersBefore(before, limit)).stream())
        .sorted(Comparator.comparing(DeadLetter::instance).reversed())
        .limit(limit)
        .toList();
  }

  @Override
  public List<DeadLetter> oldestDeadLetters(DeadLetter.Creation after, int limit) {
    return machines.stream()
        .flatMap(machine -> machine.read(lists -> lists.oldestDeadLetters(after, limit)).stream())
        .sorted(Comparator.comparing(DeadLetter::creation))
        .limit(limit)
        .toList();
  }

  @Override
  public Optional<DeadLetter> deadLetter(UUID instance) {
    return first(machine -> machine.read(lists -> lists.deadLetter(instance)));
  }

  @Override
  public List<InstanceRecord> openBefore(InstanceFilter filter, UUID before, int limit) {
    return open(filter, before, limit).descendingMap().values().stream().limit(limit).toList();
  }

  @Override
  public List<UUID> troubledBefore(Predicate<TaskDemand> unserved, UUID before, int limit) {
    NavigableSet<UUID> found = new TreeSet<>();
    for (PartitionMachine machine : machines) {
      OpenSearch.addTrouble(machine, unserved, false, before, limit, found);
      // A nested instance of any age can belong to an old instance.
      OpenSearch.addTrouble(machine, unserved, true, LAST, Integer.MAX_VALUE, found);
    }
    return found.headSet(before, false).descendingSet().stream().limit(limit).toList();
  }

  @Override
  public boolean runsOnCoordinators(String type) {
    return TaskDescriptions.runsOnCoordinators(type)
        && machines.stream()
            .allMatch(
                it -> TaskOwners.allowsBuiltIn(type, it.gauges().level(), it.engine().values()));
  }

  @Override
  public List<OpenStep> openSteps(UUID instance) {
    return machines.stream()
        .flatMap(machine -> machine.read(lists -> lists.openSteps(instance)).stream())
        .toList();
  }

  @Override
  public NestedWaits nestedWaits(UUID instance) {
    return machines.stream()
        .map(machine -> machine.read(lists -> lists.nestedWaits(instance)))
        .filter(waits -> !waits.listed().isEmpty())
        .findFirst()
        .orElse(NestedWaits.NONE);
  }

  @Override
  public Optional<ShownState> state(InstanceRecord instance) throws IOException {
    if (instance.status().terminal() && instance.status() != Status.FAILED) {
      return ShownState.of(instance);
    }
    Optional<ShownState> open = first(it -> it.read(all -> it.engine().state(all, instance.id())));
    // The instance can have ended since its record was read.
    return open.isPresent() ? open : find(instance.id()).flatMap(ShownState::of);
  }

  @Override
  public Optional<SignalFate> fate(UUID instance, UUID outermost, long signal) throws IOException {
    Optional<SignalFate> open = first(it -> it.read(all -> all.fate(instance, outermost, signal)));
    return open.isPresent() ? open : history.find(instance).map(it -> SignalFate.of(it, signal));
  }

  @Override
  public Optional<SignalReply> reply(UUID instance, long signal) {
    return first(machine -> machine.read(lists -> lists.reply(instance, signal)));
  }

  private <T> Optional<T> first(Function<PartitionMachine, Optional<T>> query) {
    return machines.stream().map(query).flatMap(Optional::stream).findFirst();
  }

  @Override
  public Optional<UUID> restartOf(UUID ended) {
    return first(machine -> machine.engine().ids().restartOf(ended));
  }

  @Override
  public long restartsKnownSince(long now) {
    return machines.stream()
        .mapToLong(
            it ->
                Math.max(
                    now - it.gauges().limits().dedupWindowMillis(),
                    it.engine().ids().lastForgotten()))
        .max()
        .orElse(now);
  }

  @Override
  public SignalReceipt locate(int partition, SignalReceipt earlier, PassedSignals.Sought signal) {
    return machines.get(partition).read(lists -> lists.locate(earlier, signal));
  }

  @Override
  public boolean awaitsApproval(UUID instance) {
    return machines.stream().anyMatch(it -> it.read(lists -> lists.awaitsApproval(instance)));
  }

  @Override
  public List<DeadLetterGroup> deadLetterGroups(DeadLetterFilter filter) {
    SortedMap<DeadLetter.Cause, DeadLetterGroup> groups = new TreeMap<>(DeadLetter.Cause.ORDER);
    for (PartitionMachine machine : machines) {
      machine
          .read(lists -> lists.deadLetterGroups(filter))
          .forEach(
              group -> groups.merge(filter.groupOf(group.newest()), group, DeadLetterGroup::plus));
    }
    return groups.values().stream()
        .sorted(Comparator.comparing(DeadLetterGroup::newest, DeadLetter.NEWEST_FIRST))
        .toList();
  }

  @Override
  public SortedMap<String, InstanceCounts> counts() {
    SortedMap<String, InstanceCounts> counts = new TreeMap<>();
    for (PartitionMachine machine : machines) {
      machine
          .read(InstanceLists::counts)
          .forEach((workflow, some) -> counts.merge(workflow, some, InstanceCounts::plus));
    }
    return counts;
  }

  /** Returns the engines, of which the caller may use only the methods for any thread. */
  public List<PartitionEngine> engines() {
    return machines.stream().map(PartitionMachine::engine).toList();
  }

  /** See {@link InstanceLists#harmlessDeadLetters}. */
  public long harmlessDeadLetters(long until) {
    return machines.stream().mapToLong(it -> it.read(all -> all.harmlessDeadLetters(until))).sum();
  }

  /** See {@link InstanceLists#usedKeys}. */
  public long usedKeys(String workflow) {
    return machines.stream().mapToLong(it -> it.read(lists -> lists.usedKeys(workflow))).sum();
  }

  /** Returns the versions of workflows that have open instances or dead letters. */
  public List<OpenVersion> openVersions() {
    Map<List<DefinitionTable.Key>, OpenVersion> all = new HashMap<>();
    for (PartitionMachine machine : machines) {
      machine
          .read(InstanceLists::versions)
          .forEach((keys, some) -> all.merge(keys, some, OpenVersion::plus));
    }
    return all.values().stream()
        .sorted(
            Comparator.comparing((OpenVersion it) -> it.workflow().id())
                .thenComparingLong(OpenVersion::version))
        .toList();
  }

  @Override
  public Optional<StepGraph> graph(InstanceRecord instance, @Nullable String withInput) {
    OptionalInt own = partition(instance.id());
    List<PartitionMachine> asked =
        own.isPresent() ? List.of(machines.get(own.getAsInt())) : machines;
    return asked.stream()
        .flatMap(machine -> machine.graph(instance, withInput).stream())
        .filter(graph -> !graph.steps().isEmpty())
        .findFirst();
  }

  @Override
  public List<MovePreview> previewMoves(int partition, List<Command.MoveInstance> moves, long now) {
    return machines.get(partition).previewMoves(moves, now);
  }

  @Override
  public MovePreview previewRepair(int partition, Command repair, long now) {
    return machines.get(partition).previewRepair(repair, now);
  }

  @Override
  public Optional<InstanceRecord> forNewStart(UUID deadLetter) {
    return first(machine -> machine.forNewStart(deadLetter));
  }

  @Override
  public boolean replays() {
    return machines.stream().anyMatch(PartitionMachine::replays);
  }

  @Override
  public OptionalInt deadLetterPartition(UUID instance) {
    return IntStream.range(0, machines.size())
        .filter(
            partition ->
                machines.get(partition).find(instance).stream()
                    .anyMatch(it -> it.status() == Status.FAILED))
        .findFirst();
  }

  @Override
  public SortedMap<String, TaskLimit> taskLimits() {
    // All partitions have the same limits.
    return machines.getFirst().gauges().taskLimits();
  }

  @Override
  public boolean isAuditBehind() {
    return machines.stream().anyMatch(it -> PendingAuditEntry.isCrowded(it.engine().values()));
  }

  @Override
  public List<Pauses> pauses() {
    return machines.stream().map(machine -> machine.engine().pauses()).toList();
  }

  @Override
  public PlannedTimes.Runs runsOf(String schedule) {
    return machines.stream()
        .map(machine -> machine.engine().plannedTimes().runs(schedule))
        .reduce(new PlannedTimes.Runs(0, 0, 0), PlannedTimes.Runs::plus);
  }

  @Override
  public String missing() {
    return history.missing();
  }

  @Override
  public Page list(InstanceFilter filter, String cursor, int limit) throws IOException {
    Position position = Position.parse(cursor);
    if (position.history()) {
      return addFinished(filter, position.cursor(), limit, List.of(), List.of());
    }
    // All pages use the end of the history at the time of the first page.
    String since = position.cursor().isEmpty() ? history.end() : position.cursor();
    // Open instances first: if one ends between the two reads, the history has it.
    NavigableMap<UUID, InstanceRecord> all = open(filter, position.before(), limit + 1);
    HistoryStore.Newest recent = finished(filter, position.before(), since, limit + 1);
    for (InstanceRecord instance : recent.instances()) {
      if (!isOutdated(instance)) {
        all.putIfAbsent(instance.id(), instance);
      }
    }
    // Lower ids than this one are left for the next page; null: there is no such limit. If this
    // result is full, the history can have more instances with lower ids.
    boolean full = recent.instances().size() > limit;
    UUID reached = full ? recent.instances().getLast().id() : recent.reached();
    // If the search has ended early, the next page has the open instances with lower ids, too.
    NavigableMap<UUID, InstanceRecord> found = reached == null ? all : all.tailMap(reached, true);
    List<InstanceRecord> page = found.descendingMap().values().stream().limit(limit).toList();
    List<String> cursors =
        page.stream().map(instance -> new Position(false, instance.id(), since).text()).toList();
    if (found.size() > limit) {
      return new Page(page, cursors, cursors.getLast());
    }
    return reached == null
        ? addFinished(filter, recent.older(), limit, page, cursors)
        : new Page(page, cursors, new Position(false, reached, since).text());
  }

  /** Returns whether a record is about a failure after which the instance was retried. */
  private boolean isOutdated(InstanceRecord record) throws IOException {
    if (record.status() != Status.FAILED) {
      return false;
    }
    Optional<InstanceRecord> last = find(record.id());
    long endedAt = last.map(InstanceRecord::completedAt).orElse(record.completedAt());
    return endedAt == 0 || endedAt > record.completedAt();
  }

  /** Returns the newest open instances with ids lower than one: {@code limit} of each partition. */
  private NavigableMap<UUID, InstanceRecord> open(InstanceFilter filter, UUID before, int limit) {
    NavigableMap<UUID, InstanceRecord> found = new TreeMap<>();
    for (PartitionMachine machine : machines) {
      OpenSearch.find(machine, filter, before, limit).forEach(it -> found.put(it.id(), it));
    }
    return found;
  }

  /** Does not read the history if the filter selects only open instances. */
  private HistoryStore.Newest finished(InstanceFilter filter, UUID before, String since, int limit)
      throws IOException {
    boolean onlyOpen =
        filter.waitingFor() != null
            || filter.paused()
            || (!filter.statuses().isEmpty()
                && filter.statuses().stream().noneMatch(Status::terminal));
    return onlyOpen
        ? new HistoryStore.Newest(List.of(), null, "")
        : history.newest(filter, before, since, limit);
  }

  /** Fills the rest of a page with older finished instances. */
  private Page addFinished(
      InstanceFilter filter,
      String older,
      int limit,
      List<InstanceRecord> page,
      List<String> cursors)
      throws IOException {
    if (older.isEmpty()) {
      return new Page(page, cursors, "");
    }
    if (page.size() == limit) {
      return new Page(page, cursors, new Position(true, LAST, older).text());
    }
    HistoryStore.Page rest = history.list(filter, older, limit - page.size());
    List<InstanceRecord> all = new ArrayList<>(page);
    List<String> allCursors = new ArrayList<>(cursors);
    for (int i = 0; i < rest.instances().size(); i++) {
      if (!isOutdated(rest.instances().get(i))) {
        all.add(rest.instances().get(i));
        allCursors.add(new Position(true, LAST, rest.cursors().get(i)).text());
      }
    }
    String next = rest.next().isEmpty() ? "" : new Position(true, LAST, rest.next()).text();
    return new Page(all, allCursors, next);
  }

  /**
   * The position in the list at which a page begins.
   *
   * @param history false: in the list by id; true: in the older history, which is ordered by the
   *     end of the instances
   * @param before the page has only instances with lower ids
   * @param cursor cursor of the history: its end when the first page was read, or the position
   */
  private record Position(boolean history, UUID before, String cursor) {

    String text() {
      String plain = history ? "h.." + cursor : "n." + before + "." + cursor;
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(plain.getBytes(StandardCharsets.UTF_8));
    }

    static Position parse(String cursor) {
      if (cursor.isEmpty()) {
        return new Position(false, LAST, "");
      }
      String plain = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
      String[] parts = plain.split("\\.", 3);
      return switch (parts.length == 3 ? parts[0] : "") {
        case "n" -> new Position(false, UUID.fromString(parts[1]), parts[2]);
        case "h" -> new Position(true, LAST, parts[2]);
        default ->
            throw new IllegalArgumentException("'" + cursor + "' is not a cursor of this list");
      };
    }
  }
}
