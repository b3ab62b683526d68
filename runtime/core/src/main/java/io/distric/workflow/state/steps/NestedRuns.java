package io.distric.workflow.state.steps;

import io.distric.api.Event;
import io.distric.workflow.state.collections.ChunkedList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a step that runs nested instances: {@code foreach}, {@code repeat} or a child
 * workflow. Immutable: fields are only set while {@link #change} creates a copy.
 */
public final class NestedRuns {

  /** Ends the part of a label that idempotency keys contain. */
  public static final char LABEL_SEPARATOR = ' ';

  /** Estimated memory of an element of a list without its JSON. */
  public static final long ELEMENT_BYTES = 20;

  private static final long OVERHEAD = 150;

  /** Estimated memory of a label or a key without its characters. */
  private static final long TEXT_OVERHEAD = 40;

  private final ChunkedList<byte[]> items;
  private final ChunkedList<String> labels;
  private final long itemBytes;
  private int next;
  private List<UUID> open = List.of();
  private ChunkedList<UUID> held = ChunkedList.empty();
  private ChunkedList<byte[]> results = ChunkedList.empty();
  private long resultBytes;
  private boolean reduced;
  private boolean droppedEffects;
  private Event.@Nullable Failure failure;
  private Event.@Nullable Failure undoFailure;
  private StoppedRuns stopped = StoppedRuns.NONE;
  private ChunkedList<String> undone = ChunkedList.empty();
  private long undoneBytes;
  private @Nullable Carried carried;
  private FailedElements failedElements = FailedElements.NONE;

  private NestedRuns(ChunkedList<byte[]> items, ChunkedList<String> labels, long itemBytes) {
    this.items = items;
    this.labels = labels;
    this.itemBytes = itemBytes;
  }

  /** Returns the progress of a step that has no list, and has not started an instance. */
  public static NestedRuns none() {
    return of(ChunkedList.empty(), ChunkedList.empty());
  }

  /** Returns the progress of a step that has not started an instance. */
  public static NestedRuns of(ChunkedList<byte[]> items, ChunkedList<String> labels) {
    long[] bytes = {0};
    items.forEach(item -> bytes[0] += item.length);
    labels.forEach(label -> bytes[0] += TEXT_OVERHEAD + label.length());
    return new NestedRuns(items, labels, bytes[0]);
  }

  /** Returns the progress of a step, or null if it has no state or no nested instances. */
  public static @Nullable NestedRuns of(@Nullable TaskState task) {
    return task == null ? null : task.runs();
  }

  /** For {@code foreach}: the elements of the list as JSON. */
  public ChunkedList<byte[]> items() {
    return items;
  }

  /** Names of elements in idempotency keys, where they differ from the number of the element. */
  public ChunkedList<String> labels() {
    return labels;
  }

  /** Returns the name of a nested instance in idempotency keys. */
  public String label(int number) {
    String label = labels.get(number);
    if (label == null) {
      return Integer.toString(number);
    }
    int end = label.indexOf(LABEL_SEPARATOR);
    return end < 0 ? label : label.substring(0, end);
  }

  /** Returns what a changed element was in the first run, as JSON; null for other elements. */
  public byte @Nullable [] firstElement(int number) {
    String label = labels.get(number);
    int end = label == null ? -1 : label.indexOf(LABEL_SEPARATOR);
    return label == null || end < 0
        ? null
        : label.substring(end + 1).getBytes(StandardCharsets.UTF_8);
  }

  /** Number of the next nested instance, from 0. */
  public int next() {
    return next;
  }

  /** Nested instances that have not ended. */
  public List<UUID> open() {
    return open;
  }

  /** Completed instances whose tasks may have to be undone, in the order of their end. */
  public ChunkedList<UUID> held() {
    return held;
  }

  public boolean hasHeld() {
    return held.size() > 0;
  }

  /**
   * Results of the completed instances by their number; an empty array if no expression reads them.
   * For {@code repeat}, see {@code LastRound}.
   */
  public ChunkedList<byte[]> results() {
    return results;
  }

  /** The values of a {@code repeat}; null if it carries none. */
  public @Nullable Carried carried() {
    return carried;
  }

  /** Whether a {@code repeat} has its first values, or has started a round. */
  public boolean hasBegunRounds() {
    return carried != null || next > 0 || stopped.get(0) != null;
  }

  public long resultBytes() {
    return resultBytes;
  }

  /** Whether the results have only the parts that expressions read. */
  public boolean isReduced() {
    return reduced;
  }

  /** Whether instances whose state was dropped may have had effects. */
  public boolean hasDroppedEffects() {
    return droppedEffects;
  }

  /** The first failure of a nested instance, or null. */
  public Event.@Nullable Failure failure() {
    return failure;
  }

  /** Why tasks of a nested instance could not be undone, if no retry can undo them; else null. */
  public Event.@Nullable Failure undoFailure() {
    return undoFailure;
  }

  /** The failures that {@code keep_going} has put off. They do not set {@link #failure}. */
  public FailedElements failedElements() {
    return failedElements;
  }

  /** Instances that a retry can continue. */
  public StoppedRuns stopped() {
    return stopped;
  }

  /** Idempotency keys of the instances and tasks, at any depth, undone since the last retry. */
  public ChunkedList<String> undone() {
    return undone;
  }

  /** Returns the memory that the elements of the list of a step take beyond {@link #bytes}. */
  public static long elementBytes(@Nullable TaskState task) {
    NestedRuns runs = of(task);
    return runs == null ? 0 : ELEMENT_BYTES * runs.items.size();
  }

  /** Returns the estimated memory. */
  long bytes() {
    long carriedBytes = carried == null ? 0 : TEXT_OVERHEAD + carried.bytes();
    return OVERHEAD
        + itemBytes
        + resultBytes
        + stopped.bytes()
        + undoneBytes
        + carriedBytes
        + failedElements.bytes();
  }

  /** Returns the progress with values from a snapshot. */
  public NestedRuns restored(
      int newNext,
      List<UUID> newOpen,
      ChunkedList<UUID> newHeld,
      Event.@Nullable Failure newFailure,
      Event.@Nullable Failure newUndoFailure) {
    return change(
        copy -> {
          copy.next = newNext;
          copy.open = newOpen;
          copy.held = newHeld;
          copy.failure = newFailure;
          copy.undoFailure = newUndoFailure;
        });
  }

  /** Returns the progress for a retry that continues at an instance. */
  public NestedRuns again(int number) {
    return restored(number, List.of(), ChunkedList.empty(), null, null)
        .with(failedElements.retried())
        .carrying(carried == null ? null : carried.withAfterFinish(null));
  }

  public NestedRuns started(int number, UUID instance) {
    List<UUID> more = new ArrayList<>(open);
    more.add(instance);
    return restored(number + 1, List.copyOf(more), held, failure, undoFailure);
  }

  /** Returns the progress as it was before an instance, and those after it, were started. */
  public NestedRuns before(int number, UUID instance) {
    List<UUID> earlier = List.copyOf(open.subList(0, open.indexOf(instance)));
    return restored(number, earlier, held, failure, undoFailure);
  }

  /** Returns the progress while a stopped instance repeats its undo tasks. */
  public NestedRuns reopened(UUID instance) {
    return change(copy -> copy.open = List.of(instance));
  }

  /** Returns the progress without starting the next instance, because its result is known. */
  public NestedRuns skipped() {
    return change(copy -> copy.next++);
  }

  /** Returns the progress after an instance has ended, whatever its result. */
  public NestedRuns ended(UUID instance) {
    return change(copy -> copy.open = open.stream().filter(id -> !id.equals(instance)).toList());
  }

  public NestedRuns completed(int number, byte[] result) {
    byte[] old = results.get(number);
    return change(
        copy -> {
          copy.results = results.with(number, result);
          copy.resultBytes += result.length - (old == null ? 0 : old.length);
        });
  }

  /** Returns the progress in which a completed instance has to run again. */
  public NestedRuns withoutResult(int number) {
    byte[] old = results.get(number);
    return change(
        copy -> {
          copy.results = results.with(number, null);
          copy.resultBytes -= old == null ? 0 : old.length;
        });
  }

  public NestedRuns withResults(ChunkedList<byte[]> all, boolean areReduced) {
    return change(
        copy -> {
          copy.results = all;
          copy.reduced = areReduced;
          copy.resultBytes = 0;
          all.forEach(result -> copy.resultBytes += result.length);
        });
  }

  public NestedRuns carrying(@Nullable Carried values) {
    return change(copy -> copy.carried = values);
  }

  public NestedRuns holding(UUID instance) {
    return change(copy -> copy.held = held.with(instance));
  }

  /** Returns the progress without the held instance that ended last, after it was undone. */
  public NestedRuns released() {
    return change(copy -> copy.held = held.withoutLast());
  }

  public NestedRuns withoutHeld() {
    return change(copy -> copy.held = ChunkedList.empty());
  }

  public NestedRuns failed(Event.@Nullable Failure cause) {
    return change(copy -> copy.failure = cause);
  }

  /** Returns the progress after an instance has ended with tasks that no retry can undo. */
  public NestedRuns leavingEffects(Event.Failure problem) {
    return undoFailure == null ? change(copy -> copy.undoFailure = problem) : this;
  }

  public NestedRuns withDroppedEffects() {
    return change(copy -> copy.droppedEffects = true);
  }

  public NestedRuns with(FailedElements elements) {
    return change(copy -> copy.failedElements = elements);
  }

  public NestedRuns with(StoppedRuns instances) {
    return change(copy -> copy.stopped = instances);
  }

  /** Returns the progress with more keys of instances or tasks that were undone. */
  public NestedRuns withUndone(List<String> keys) {
    return keys.isEmpty() ? this : change(copy -> keys.forEach(copy::addUndone));
  }

  private void addUndone(String key) {
    undone = undone.with(key);
    undoneBytes += TEXT_OVERHEAD + key.length();
  }

  public NestedRuns withoutUndone() {
    return change(
        copy -> {
          copy.undone = ChunkedList.empty();
          copy.undoneBytes = 0;
        });
  }

  /** Returns the same progress in another list. */
  public NestedRuns withItems(ChunkedList<byte[]> newItems, ChunkedList<String> newLabels) {
    return copyTo(of(newItems, newLabels));
  }

  private NestedRuns change(Consumer<NestedRuns> change) {
    NestedRuns copy = copyTo(new NestedRuns(items, labels, itemBytes));
    change.accept(copy);
    return copy;
  }

  private NestedRuns copyTo(NestedRuns copy) {
    copy.next = next;
    copy.open = open;
    copy.held = held;
    copy.results = results;
    copy.resultBytes = resultBytes;
    copy.reduced = reduced;
    copy.droppedEffects = droppedEffects;
    copy.failure = failure;
    copy.undoFailure = undoFailure;
    copy.stopped = stopped;
    copy.undone = undone;
    copy.undoneBytes = undoneBytes;
    copy.carried = carried;
    copy.failedElements = failedElements;
    return copy;
  }
}
