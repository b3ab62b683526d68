package io.distric.workflow;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.api.SignalReceipt;
import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.TaskLimit;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.state.NestedWaits;
import io.distric.workflow.state.PassedSignals;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.messages.PlannedTimes;
import io.distric.workflow.state.messages.SentSignal;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import io.distric.workflow.state.views.DeadLetterGroup;
import io.distric.workflow.state.views.InstanceCounts;
import io.distric.workflow.state.views.OpenStep;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads instances, dead letters, limits and pauses from all partitions of this node. It finds open
 * and finished instances. The methods block, so event loops must not call them.
 */
public interface InstanceQueries {

  /** The greatest id, because {@link UUID#compareTo} compares signed halves. */
  UUID LAST = new UUID(Long.MAX_VALUE, Long.MAX_VALUE);

  /** Returns the instance with an id, if it exists. */
  Optional<InstanceRecord> find(UUID instance) throws IOException;

  /**
   * Lists the failed instances that can be retried, the last failure first.
   *
   * @param after position of the last dead letter on the previous page, or {@link
   *     DeadLetter.Position#START}
   */
  default List<DeadLetter> deadLetters(
      DeadLetterFilter filter, DeadLetter.Position after, int limit) {
    return List.of();
  }

  /** Returns the dead letters with the highest ids below {@code before}, the highest first. */
  default List<DeadLetter> deadLettersBefore(UUID before, int limit) {
    return List.of();
  }

  /** Returns the dead letters that were created next after a position, the oldest first. */
  default List<DeadLetter> oldestDeadLetters(DeadLetter.Creation after, int limit) {
    return List.of();
  }

  /** Returns the dead letter with an id, if there is one. */
  default Optional<DeadLetter> deadLetter(UUID instance) {
    return Optional.empty();
  }

  /**
   * Returns the open instances with the highest ids below {@code before} that match, the highest
   * first.
   */
  default List<InstanceRecord> openBefore(InstanceFilter filter, UUID before, int limit) {
    return List.of();
  }

  /**
   * Returns the highest ids below {@code before} of the open instances with a failed attempt, a
   * failed undo or a task without a worker, the highest first. Trouble in a nested instance also
   * counts for those that contain it.
   *
   * @param unserved says whether no worker can run a task
   */
  default List<UUID> troubledBefore(Predicate<TaskDemand> unserved, UUID before, int limit) {
    return List.of();
  }

  /** Returns whether coordinators run the tasks of a type, which no worker has replaced. */
  default boolean runsOnCoordinators(String type) {
    return false;
  }

  /** Returns the steps that keep an instance from ending, also those of its nested instances. */
  default List<OpenStep> openSteps(UUID instance) {
    return List.of();
  }

  /** Returns the steps that wait inside the loops, blocks and children of an instance. */
  default NestedWaits nestedWaits(UUID instance) {
    return NestedWaits.NONE;
  }

  /** Returns the current state of an instance; empty if its workflow declares none. */
  default Optional<ShownState> state(InstanceRecord instance) throws IOException {
    return ShownState.of(instance);
  }

  /**
   * Returns the fate of a signal that an instance has got; empty if the instance is unknown. This
   * node must have applied the entry with the signal.
   *
   * @param outermost the instance itself, or the outermost one that contains it
   */
  default Optional<SignalFate> fate(UUID instance, UUID outermost, long signal) throws IOException {
    return Optional.empty();
  }

  /** Returns the reply of a round to a signal, for as long as the key of the signal is known. */
  default Optional<SignalReply> reply(UUID instance, long signal) {
    return Optional.empty();
  }

  /** Returns the restart of an instance, for as long as the keys of its signals are known. */
  default Optional<UUID> restartOf(UUID ended) {
    return Optional.empty();
  }

  /** Returns the time after which the engine knows all restarts, and does not repeat them. */
  default long restartsKnownSince(long now) {
    return now;
  }

  /** Returns whether an open instance, or one that it contains, waits for an approval. */
  default boolean awaitsApproval(UUID instance) {
    return false;
  }

  /** Returns one group of dead letters for each cause, the group with the last failure first. */
  default List<DeadLetterGroup> deadLetterGroups(DeadLetterFilter filter) {
    return List.of();
  }

  /**
   * Returns the counts of each workflow that has open instances or dead letters. The elements and
   * rounds of loops do not count.
   */
  default SortedMap<String, InstanceCounts> counts() {
    return Collections.emptySortedMap();
  }

  /**
   * Returns the steps of an instance; empty if no partition has its definition.
   *
   * @param withInput id of the step whose input is wanted, or null
   */
  default Optional<StepGraph> graph(InstanceRecord instance, @Nullable String withInput) {
    return Optional.empty();
  }

  /**
   * Returns the result that each move would have in a partition, and changes nothing.
   *
   * @param now current time in milliseconds since the epoch
   */
  default List<MovePreview> previewMoves(
      int partition, List<Command.MoveInstance> moves, long now) {
    throw new IndexOutOfBoundsException("there is no partition " + partition);
  }

  /**
   * Returns the result that a cancellation, a repair or a discard would have, like {@link
   * #previewMoves}.
   */
  default MovePreview previewRepair(int partition, Command repair, long now) {
    throw new IndexOutOfBoundsException("there is no partition " + partition);
  }

  /** Returns a dead letter with the fields that a new start needs; empty if there is none. */
  default Optional<InstanceRecord> forNewStart(UUID deadLetter) {
    return Optional.empty();
  }

  /** Returns the partition of a dead letter; empty if no dead letter has this id. */
  default OptionalInt deadLetterPartition(UUID instance) {
    return OptionalInt.empty();
  }

  /** Returns the partition of an open instance; empty if no open instance has this id. */
  default OptionalInt partition(UUID instance) {
    return OptionalInt.empty();
  }

  /**
   * Returns the open instance of a workflow with a business key: if there are several, the oldest
   * one that has started.
   */
  default Optional<UUID> withKey(String workflow, String businessKey) {
    return Optional.empty();
  }

  /** Returns the signal that was sent with an idempotency key, if it is still known. */
  default Optional<SentSignal> sentSignal(SentSignal.Key key) {
    return Optional.empty();
  }

  /** Returns the limits that operators have set, by task type. */
  default SortedMap<String, TaskLimit> taskLimits() {
    return Collections.emptySortedMap();
  }

  /** Returns whether so many records wait for the audit log that work on many instances waits. */
  default boolean isAuditBehind() {
    return false;
  }

  /** Returns the pauses of each partition. */
  default List<Pauses> pauses() {
    return List.of();
  }

  /** Returns the past runs of a schedule. */
  default PlannedTimes.Runs runsOf(String schedule) {
    return new PlannedTimes.Runs(0, 0, 0);
  }

  /** Describes the finished instances that this node does not have; empty if it has all. */
  default String missing() {
    return "";
  }

  /**
   * Lists instances, newest first. An instance that ends between two pages is listed only once. If
   * very many instances have finished, the older ones are sorted by the time at which they ended.
   *
   * @param cursor empty for the first page, else {@link Page#next} of the previous page
   * @param limit maximum number of instances
   * @throws IllegalArgumentException if the cursor is invalid
   */
  Page list(InstanceFilter filter, String cursor, int limit) throws IOException;

  /**
   * A page of a list.
   *
   * @param cursors for each instance, the cursor of a page that starts after it
   * @param next cursor of the next page; empty if this is the last one
   */
  record Page(List<InstanceRecord> instances, List<String> cursors, String next) {

    public Page {
      instances = List.copyOf(instances);
      cursors = List.copyOf(cursors);
    }
  }

  /** Returns the current result of a rule's signal, see {@link PassedSignals#locate}. */
  default SignalReceipt locate(int partition, SignalReceipt earlier, PassedSignals.Sought signal) {
    return earlier;
  }

  /** Returns whether a partition replays its log, and so has old states. Never blocks. */
  default boolean replays() {
    return false;
  }
}
