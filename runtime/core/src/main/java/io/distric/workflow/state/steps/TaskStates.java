package io.distric.workflow.state.steps;

import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The states of the steps of an instance by their ordinals; null for a step without one. Immutable.
 *
 * <p>A long list is a tree of shorter lists, each with its totals. So a command that changes one
 * step neither copies nor reads all other steps.
 */
public final class TaskStates extends AbstractList<@Nullable TaskState> implements RandomAccess {

  /** Selects the steps with open nested instances. */
  public static final int WITH_OPEN_RUNS = 1 << 30;

  /** Selects the steps whose stopped runs hold signals. */
  public static final int WITH_SIGNALS = 1 << 29;

  /** Selects the steps that have a state and have not ended. */
  public static final int OPEN = 1 << 28;

  /** Selects the steps with more than {@link #NESTED_MAX} nested instances. */
  public static final int WITH_MANY_RUNS = 1 << 27;

  /** An instance with more nested ones normally stays in the heap: the end of each changes it. */
  public static final int NESTED_MAX = 64;

  /** Binary logarithm of the maximum number of slots. */
  private static final int BITS = 3;

  /** The states if {@link #shift} is 0, else the shorter lists. */
  private final @Nullable Object[] slots;

  /** Binary logarithm of the number of steps in a slot. */
  private final int shift;

  private final int size;
  private final int kinds;
  private final long bytes;
  private final long elementBytes;
  private final long due;

  private TaskStates(@Nullable Object[] slots, int shift, int size) {
    int allKinds = 0;
    long allBytes = 0;
    long allElementBytes = 0;
    long firstDue = Long.MAX_VALUE;
    for (Object slot : slots) {
      if (slot instanceof TaskState task) {
        allKinds |= kindsOf(task);
        allBytes += task.bytes();
        allElementBytes += NestedRuns.elementBytes(task);
        firstDue = Math.min(firstDue, task.due());
      } else if (slot instanceof TaskStates part) {
        allKinds |= part.kinds;
        allBytes += part.bytes;
        allElementBytes += part.elementBytes;
        firstDue = Math.min(firstDue, part.due);
      }
    }
    this.slots = slots;
    this.shift = shift;
    this.size = size;
    this.kinds = allKinds;
    this.bytes = allBytes;
    this.elementBytes = allElementBytes;
    this.due = firstDue;
  }

  /** Returns a list in which no step has a state. */
  public static TaskStates none(int size) {
    return of(new TaskState[size]);
  }

  /** Copies an array. */
  public static TaskStates of(@Nullable TaskState[] tasks) {
    return of(tasks, 0, tasks.length);
  }

  private static TaskStates of(@Nullable TaskState[] tasks, int from, int size) {
    int shift = 0;
    while (size > 1 << (shift + BITS)) {
      shift += BITS;
    }
    @Nullable Object[] slots = new Object[Math.ceilDiv(size, 1 << shift)];
    for (int i = 0; i < slots.length; i++) {
      int first = i << shift;
      slots[i] =
          shift == 0
              ? tasks[from + i]
              : of(tasks, from + first, Math.min(1 << shift, size - first));
    }
    return new TaskStates(slots, shift, size);
  }

  /** Returns the bit that selects the steps in a stage. */
  @SuppressWarnings("EnumOrdinal") // a set of stages as bits
  public static int in(Stage stage) {
    return 1 << stage.ordinal();
  }

  private static int kindsOf(TaskState task) {
    int kinds = in(task.stage()) | (task.stage().ended() ? 0 : OPEN);
    NestedRuns runs = task.runs();
    if (runs == null) {
      return kinds;
    }
    boolean many =
        runs.open().size() + runs.held().size() > NESTED_MAX
            || (task.stage() == Stage.NESTED && runs.items().size() > NESTED_MAX);
    return kinds
        | (runs.open().isEmpty() ? 0 : WITH_OPEN_RUNS)
        | (many ? WITH_MANY_RUNS : 0)
        | (StoppedRuns.holdersIn(task).isEmpty() ? 0 : WITH_SIGNALS);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public @Nullable TaskState get(int ordinal) {
    TaskStates list = this;
    int index = ordinal;
    while (list.shift > 0) {
      int slot = index >> list.shift;
      index -= slot << list.shift;
      list = list.part(slot);
    }
    return (TaskState) list.slots[index];
  }

  /** Returns a copy with another state of one step. */
  public TaskStates with(int ordinal, @Nullable TaskState task) {
    int slot = ordinal >> shift;
    @Nullable Object[] changed = Arrays.copyOf(slots, slots.length);
    changed[slot] = shift == 0 ? task : part(slot).with(ordinal - (slot << shift), task);
    return new TaskStates(changed, shift, size);
  }

  /** Returns the states in a new array. */
  public @Nullable TaskState[] copy() {
    @Nullable TaskState[] tasks = new TaskState[size];
    for (int ordinal = 0; ordinal < size; ordinal++) {
      tasks[ordinal] = get(ordinal);
    }
    return tasks;
  }

  /** Returns the sum of {@link TaskState#bytes}. */
  public long bytes() {
    return bytes;
  }

  /** Returns the sum of {@link NestedRuns#elementBytes}. */
  public long elementBytes() {
    return elementBytes;
  }

  /** Returns the earliest {@link TaskState#due}. */
  public long due() {
    return due;
  }

  /** Returns whether one of some bits selects a step. */
  public boolean has(int selection) {
    return (kinds & selection) != 0;
  }

  /** Returns the first ordinal, from one on, that one of some bits selects; -1 if there is none. */
  public int next(int selection, int from) {
    for (int slot = from >> shift; has(selection) && slot < slots.length; slot++) {
      if (shift > 0) {
        int found = part(slot).next(selection, Math.max(0, from - (slot << shift)));
        if (found >= 0) {
          return (slot << shift) + found;
        }
      } else if (slots[slot] instanceof TaskState task && (kindsOf(task) & selection) != 0) {
        return slot;
      }
    }
    return -1;
  }

  /** Returns the first ordinal, from one on, whose timer is due at a time; -1 if there is none. */
  public int nextDue(long time, int from) {
    for (int slot = from >> shift; due <= time && slot < slots.length; slot++) {
      if (shift > 0) {
        int found = part(slot).nextDue(time, Math.max(0, from - (slot << shift)));
        if (found >= 0) {
          return (slot << shift) + found;
        }
      } else if (slots[slot] instanceof TaskState task && task.due() <= time) {
        return slot;
      }
    }
    return -1;
  }

  /**
   * Calls a function with the ordinals of the replaced states, in ascending order.
   *
   * @param before null: no step had a state
   */
  public void forEachChanged(@Nullable TaskStates before, IntConsumer action) {
    // Only lists of the same size have the same parts.
    boolean fits = before == null || before.size == size;
    forEachChanged(
        fits ? before : of(Arrays.copyOf(Objects.requireNonNull(before).copy(), size)), 0, action);
  }

  @SuppressWarnings("ReferenceEquality") // a change replaces the object
  private void forEachChanged(@Nullable TaskStates before, int first, IntConsumer action) {
    for (int slot = 0; slot < slots.length; slot++) {
      Object old = before == null ? null : before.slots[slot];
      if (slots[slot] == old) {
        continue;
      }
      if (shift == 0) {
        action.accept(first + slot);
      } else {
        part(slot).forEachChanged((TaskStates) old, first + (slot << shift), action);
      }
    }
  }

  private TaskStates part(int slot) {
    return (TaskStates) Objects.requireNonNull(slots[slot]);
  }
}
